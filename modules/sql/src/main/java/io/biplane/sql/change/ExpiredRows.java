package io.biplane.sql.change;

import io.biplane.base.async.Promise;
import io.biplane.base.key.Key;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.bind.Binder;
import io.biplane.sql.bind.TtlExpressions;
import io.biplane.sql.catalog.CatalogKeys;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.RowTtl;
import io.biplane.sql.catalog.SearchPath;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.exec.Cancellation;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.MemoryMonitor;
import io.biplane.sql.exec.ScanPage;
import io.biplane.sql.exec.StatementResources;
import io.biplane.sql.exec.WorkCounters;
import io.biplane.sql.operator.ExecContext;
import io.biplane.sql.parse.SqlParser;
import io.biplane.sql.parse.Unparser;
import io.biplane.sql.plan.PhysicalPlan;
import io.biplane.sql.plan.Planner;
import io.biplane.sql.scalar.EvalContext;
import io.biplane.sql.scalar.Evaluator;
import io.biplane.sql.typing.Parameters;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.stream.IntStream;

/**
 * Finds and deletes the rows of a table that have expired by its row-level TTL. A deletion does all
 * that DELETE does: it maintains indexes, and enforces foreign keys and their actions.
 */
@NullMarked
public final class ExpiredRows {
    private final Key prefix;
    private final PhysicalPlan plan;
    private final PhysicalPlan.Delete delete;
    private final Evaluator expiration;
    private final EvalContext eval;

    /** @param eval rows count as expired at its {@code now()} */
    public ExpiredRows(Key tenantPrefix, CatalogSnapshot catalog, RowTtl ttl, EvalContext eval) {
        QualifiedName name = catalog.qualifiedName(ttl.table());
        String sql = "DELETE FROM " + Unparser.name(name.database()) + "."
                + Unparser.name(name.schema()) + "." + Unparser.name(name.table());
        this.plan = Planner.plan(
                Binder.bind(
                        (Statement.Plannable) SqlParser.parse(sql).statement(),
                        catalog,
                        SearchPath.of(name.database()),
                        new Parameters(0, List.of())),
                tenantPrefix);
        this.prefix = tenantPrefix;
        this.delete = (PhysicalPlan.Delete) plan.action();
        this.expiration = Evaluator.of(TtlExpressions.bind(ttl));
        this.eval = eval;
    }

    public StoredIndex primary() {
        return delete.table().primary();
    }

    /** The keys of the expired rows in a page of the primary index. */
    public List<Key> among(ScanPage page) {
        return page.rows().stream()
                .filter(pair -> isExpired(primary().row(pair.key(), pair.value())))
                .map(ScanPage.Pair::key)
                .toList();
    }

    private boolean isExpired(Object[] row) {
        return expiration.evaluate(row, eval) instanceof Long micros && micros <= eval.nowMicros();
    }

    /**
     * Deletes those of the rows that are still expired, and returns their number. The commit fails
     * if a table has changed since the catalog was read.
     */
    public Promise<Integer> delete(List<Key> keys, KvTransaction transaction) {
        plan.tables()
                .forEach(table -> transaction.guard(
                        CatalogKeys.descriptor(prefix, table.id()), table.version()));
        StatementResources resources = new StatementResources(
                new WorkCounters(),
                MemoryMonitor.root("row-level TTL", StatementResources.MEMORY_BYTES),
                new Cancellation(),
                StatementResources.BATCH_ROWS);
        ChangeRun run = ChangeRun.of(
                delete,
                transaction,
                new ExecContext(transaction, eval, resources, false, ExecContext.Here.INSTANCE));
        return transaction.get(keys).flatMap(values -> {
            List<Object[]> rows = IntStream.range(0, keys.size())
                    .filter(i -> values.get(i).isPresent())
                    .mapToObj(i -> primary().row(keys.get(i), values.get(i).orElseThrow()))
                    .filter(this::isExpired)
                    .toList();
            rows.forEach(run.writer()::delete);
            return run.writer()
                    .flush()
                    .andThen(() -> ForeignKeyRun.finish(List.of(run.foreignKeys())))
                    .map(_ -> rows.size());
        });
    }
}
