package io.biplane.sql.operator;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.key.Key;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.exec.RowLock;
import io.biplane.sql.plan.PlanNode;
import io.biplane.sql.types.KeyWriter;
import io.biplane.sql.types.Null;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Locks the stored rows that its input's rows come from, by their primary keys. A row that was read
 * and has changed before it is locked fails the read with 40001, so the input's values are current.
 * State: the rows that are read and not yet locked, and how many more a LIMIT takes.
 */
@NullMarked
final class LockOperator implements Operator {
    private final Operator input;
    private final List<PlanNode.Locked> tables;
    private final ExecContext context;
    private RowBatch unlocked = new RowBatch(List.of(), false);
    private long wanted;

    private LockOperator(PlanNode.Lock node, ExecContext context) {
        this.input = PlanOperators.of(node.input(), context);
        this.tables = node.tables();
        this.context = context;
        this.wanted = node.limit()
                .map(limit -> TakeOperator.rowsNeeded(limit, context.eval()))
                .orElse(Long.MAX_VALUE);
    }

    /**
     * Where it can, the scan itself takes the locks: that saves a round trip, and a restart after a
     * wait.
     */
    static Operator of(PlanNode.Lock node, ExecContext context) {
        if (node.tables().size() > 1 || !readsNoOtherRows(node)) {
            return new LockOperator(node, context);
        }
        RowLock lock = node.tables().get(0).lock();
        return PlanOperators.of(
                node.input(), context.with(context.transaction(), new ExecContext.Locking(lock)));
    }

    /**
     * Whether the input is a scan of the primary index that reads the wanted rows, or named ones.
     */
    private static boolean readsNoOtherRows(PlanNode.Lock lock) {
        PlanNode node = lock.input();
        while (node instanceof PlanNode.Project project) {
            node = project.input();
        }
        if (!(node instanceof PlanNode.Scan scan)
                || !scan.index().equals(lock.tables().get(0).table().primary())) {
            return false;
        }
        int keyLength = scan.index().keyLength();
        return lock.limit().isPresent()
                ? scan.constraint().isOnePoint(keyLength)
                : scan.filter().isEmpty() || scan.constraint().isPoints(keyLength);
    }

    @Override
    public Promise<RowBatch> next() {
        return unlocked.rows().isEmpty()
                ? input.next().flatMap(this::lockFirst)
                : lockFirst(unlocked);
    }

    private Promise<RowBatch> lockFirst(RowBatch batch) {
        List<Object[]> rows = batch.rows();
        int count = (int) Math.min(wanted, Math.min(rows.size(), ScanOperator.KEYS_MAX));
        unlocked = new RowBatch(rows.subList(count, rows.size()), batch.isLast());
        return Async.fold(tables, rows.subList(0, count), (kept, table) -> lock(table, kept))
                .map(kept -> {
                    wanted -= kept.size();
                    return new RowBatch(
                            kept, wanted == 0 || (batch.isLast() && count == rows.size()));
                });
    }

    /** The rows without those that were skipped. */
    private Promise<List<Object[]>> lock(PlanNode.Locked table, List<Object[]> rows) {
        List<Key> keys = rows.stream()
                .flatMap(row -> key(table, row).stream())
                .distinct()
                .toList();
        if (keys.isEmpty()) {
            return Promise.ready(rows);
        }
        return context.transaction().get(keys, table.lock()).map(values -> {
            TreeSet<Key> skipped = new TreeSet<>();
            for (int i = 0; i < keys.size(); i++) {
                if (values.get(i).isEmpty()) {
                    skipped.add(keys.get(i));
                }
            }
            return skipped.isEmpty()
                    ? rows
                    : rows.stream()
                            .filter(row ->
                                    key(table, row).filter(skipped::contains).isEmpty())
                            .toList();
        });
    }

    /** Empty where an outer join has found no row. */
    private static Optional<Key> key(PlanNode.Locked table, Object[] row) {
        StoredIndex primary = table.table().primary();
        KeyWriter writer = new KeyWriter(primary.prefix());
        for (int i = 0; i < table.key().size(); i++) {
            Object value = row[table.key().get(i)];
            if (value == Null.NULL) {
                return Optional.empty();
            }
            primary.append(writer, i, value);
        }
        return Optional.of(writer.toKey());
    }
}
