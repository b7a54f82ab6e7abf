package io.biplane.sql.change;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.sql.change.ForeignKeyLink.Removal;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.operator.ExecContext;
import io.biplane.sql.plan.PhysicalPlan;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Enforces the foreign keys that one change can violate, after the statement has buffered its own
 * writes: first the cascades, level by level, then the checks.
 *
 * <p>A SERIALIZABLE writer of a child row, or remover of a parent row, refreshes its check like any
 * read. A READ COMMITTED writer takes a shared lock on the parent, for which the remover waits. As
 * in CockroachDB, nothing orders a READ COMMITTED remover with a writer that takes no lock.
 */
@NullMarked
final class ForeignKeyRun {
    /**
     * Our choice. Deletions end by themselves, but updates can go round a cycle of keys for ever.
     */
    private static final int UPDATE_ROUNDS_MAX = 10_000;

    private record Cascade(ForeignKeyLink link, TreeMap<Key, Removal> removals) {}

    private final PhysicalPlan.Change change;
    private final ExecContext context;
    private final List<ForeignKeyLink> links = new ArrayList<>();
    private boolean hasCascaded;
    private int updateRounds;

    ForeignKeyRun(PhysicalPlan.Change change, ExecContext context) {
        this.change = change;
        this.context = context;
        change.rules()
                .foreignKeys()
                .forEach(key -> links.add(new ForeignKeyLink(key, change.rules(), context)));
    }

    /** A row was {@code old} and is {@code row} now; absent where there is none. */
    void changed(long tableId, Optional<Object[]> old, Optional<Object[]> row) {
        for (ForeignKeyLink link : links) {
            link.changed(tableId, old, row);
        }
    }

    /** Ends a statement, which has one run for each of its changes. */
    static Promise<Unit> finish(List<ForeignKeyRun> runs) {
        return Async.each(runs, run -> run.cascade(new ArrayDeque<>()))
                .andThen(() -> Async.each(
                        runs, run -> run.check(runs.stream().anyMatch(any -> any.hasCascaded))));
    }

    /** Cascades run in the order of the writes that caused them, since a key may change twice. */
    private Promise<Unit> cascade(ArrayDeque<Cascade> queue) {
        for (ForeignKeyLink link : links) {
            TreeMap<Key, Removal> removals = link.takePending();
            if (!removals.isEmpty()) {
                queue.add(new Cascade(link, removals));
            }
        }
        if (queue.isEmpty()) {
            return Promise.done();
        }
        Cascade next = queue.remove();
        hasCascaded = true;
        if (next.removals().values().stream().anyMatch(removal -> removal.row().isPresent())
                && ++updateRounds > UPDATE_ROUNDS_MAX) {
            return Promise.failed(SqlError.of(
                            SqlState.STATEMENT_TOO_COMPLEX,
                            "updates cascade more than " + UPDATE_ROUNDS_MAX
                                    + " times, last through foreign key constraint \""
                                    + next.link().reference().key().name() + "\"")
                    .hint("Change the keys to values that no row has, one step at a time."));
        }
        TableWriter writer = new TableWriter(
                next.link().child(), change.rules().checks(), this, context.transaction(), context);
        return shownFor(
                        next.link().reference().child().id(),
                        next.link().cascade(next.removals(), writer))
                .flatMap(done -> cascade(queue));
    }

    private Promise<Unit> check(boolean hasAnyCascaded) {
        return Async.each(
                        links,
                        link -> shownFor(link.reference().parent().id(), link.checkRemoved()))
                .andThen(() -> Async.each(
                        links,
                        link -> shownFor(
                                link.reference().child().id(), link.checkRequired(hasAnyCascaded))))
                .andThen(this::holdSearched);
    }

    private Promise<Unit> holdSearched() {
        List<Span> searched = links.stream()
                .flatMap(link -> link.searched().stream())
                .distinct()
                .toList();
        return searched.isEmpty() ? Promise.done() : context.transaction().holdReads(searched);
    }

    /**
     * An error's detail has a row's values, and the user may have no right to read another table.
     */
    private Promise<Unit> shownFor(long tableId, Promise<Unit> step) {
        return tableId == change.table().descriptor().id()
                ? step
                : step.recover(
                        SqlError.class,
                        error -> Promise.failed(
                                error.subject().equals(SqlError.Subject.NONE)
                                        ? error
                                        : error.detail("")));
    }
}
