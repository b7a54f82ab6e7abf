package io.biplane.sql.ddl;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.random.SimRandom;
import io.biplane.sql.ast.Query;
import io.biplane.sql.bind.TableNames;
import io.biplane.sql.catalog.ElementState;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.SearchPath;
import io.biplane.sql.catalog.SequenceNames;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.Unsupported;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.TxnPriority;
import io.biplane.sql.scalar.EvalContext;
import io.biplane.sql.scalar.SequenceFunctions;
import io.biplane.sql.scalar.SessionInfo;
import io.biplane.sql.types.style.TextStyle;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Answers {@code nextval} in the defaults that a backfill computes. The values for a chunk are
 * reserved before it, in a transaction of their own, so no chunk holds a sequence's lock while it
 * waits for a row.
 */
@NullMarked
final class BackfillSequences implements SessionInfo {
    private final ChangeHost host;
    private final CatalogStore store;
    private final EvalContext outer;

    /** Once for each call in the defaults of new columns. */
    private final List<QualifiedName> called;

    private final LinkedHashMap<QualifiedName, ArrayDeque<Long>> reserved = new LinkedHashMap<>();

    BackfillSequences(ChangeHost host, CatalogStore store, TableDescriptor table) {
        this.host = host;
        this.store = store;
        this.outer = host.eval();
        this.called = table.columns().stream()
                .filter(column -> column.state() == ElementState.WRITE_ONLY)
                .flatMap(column -> column.defaultSql().stream())
                .flatMap(sql -> SequenceNames.in(sql).stream())
                .toList();
        called.forEach(name -> reserved.put(name, new ArrayDeque<>()));
    }

    EvalContext eval() {
        return new EvalContext(
                outer.parameters(), outer.nowMicros(), outer.rowIds(), outer.evaluators(), this);
    }

    /** Completes when there are values for so many rows. */
    Promise<Unit> reserve(int rows) {
        for (Map.Entry<QualifiedName, ArrayDeque<Long>> values : reserved.entrySet()) {
            int lacking = rows * Collections.frequency(called, values.getKey())
                    - values.getValue().size();
            if (lacking > 0) {
                return host.write(
                                TxnPriority.NORMAL,
                                transaction -> take(transaction, values.getKey(), lacking))
                        .then(taken -> values.getValue().addAll(taken.values()))
                        .flatMap(taken -> reserve(rows));
            }
        }
        return Promise.done();
    }

    private Promise<SequenceRows.Reserved> take(
            KvTransaction transaction, QualifiedName name, int count) {
        return store.load(transaction).flatMap(catalog -> {
            StoredTable sequence = store.stored(catalog.table(name)
                    .filter(found -> found.info().sequence().isPresent())
                    .orElseThrow(() ->
                            TableNames.undefined(new Query.TableName(List.of(name.table()), 0))));
            return SequenceRows.reserve(
                    sequence, count, change -> SequenceRows.change(transaction, sequence, change));
        });
    }

    @Override
    public Object call(String function, Object[] arguments) {
        if (!SequenceFunctions.NAMES.contains(function)) {
            return outer.session().call(function, arguments);
        }
        return Optional.of(function)
                .filter("nextval"::equals)
                .map(any -> SearchPath.identifiers((String) arguments[0]))
                .filter(parts -> parts.size() == 3)
                .map(parts ->
                        reserved.get(new QualifiedName(parts.get(0), parts.get(1), parts.get(2))))
                .map(ArrayDeque::poll)
                .orElseThrow(() -> Unsupported.SEQUENCE_HERE.at(0, function).toException());
    }

    @Override
    public TextStyle style() {
        return outer.session().style();
    }

    @Override
    public List<Object[]> rows(TableDescriptor table) {
        return outer.session().rows(table);
    }

    @Override
    public SimRandom random() {
        return outer.session().random();
    }

    @Override
    public void sleep(long nanos) {
        outer.session().sleep(nanos);
    }
}
