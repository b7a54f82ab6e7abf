package io.biplane.sql.operator;

import io.biplane.base.key.Span;
import io.biplane.sql.exec.HeldRows;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.RowLock;
import io.biplane.sql.exec.StatementResources;
import io.biplane.sql.exec.WorkCounters;
import io.biplane.sql.flow.FlowPort;
import io.biplane.sql.plan.Distribution;
import io.biplane.sql.plan.PlanNode;
import io.biplane.sql.plan.PlanStatistics;
import io.biplane.sql.scalar.EvalContext;

import java.util.List;
import java.util.Optional;

/**
 * One run of one plan.
 *
 * @param reach how far the run may go
 * @param commonRows what WITH has defined around here
 * @param kept the rows that the run computes once
 */
public record ExecContext(
        KvTransaction transaction,
        EvalContext eval,
        Run run,
        Reach reach,
        CommonRows commonRows,
        KeptRows kept) {
    /**
     * What is the same for all parts of a run.
     *
     * @param isImplicit the statement is a transaction of its own, committed right behind it
     * @param statistics what each node did, if somebody wants to know
     */
    public record Run(
            StatementResources resources,
            boolean isImplicit,
            Optional<PlanStatistics> statistics) {}

    /** A run outside any WITH. */
    public ExecContext(KvTransaction transaction, EvalContext eval, Run run, Reach reach) {
        this(
                transaction,
                eval.metered(run.resources().slice()),
                run,
                reach,
                CommonRows.NONE,
                new KeptRows());
    }

    /** A run that nobody looks into. */
    public ExecContext(
            KvTransaction transaction,
            EvalContext eval,
            StatementResources resources,
            boolean isImplicit,
            Reach reach) {
        this(transaction, eval, new Run(resources, isImplicit, Optional.empty()), reach);
    }

    StatementResources resources() {
        return run.resources();
    }

    WorkCounters work() {
        return resources().work();
    }

    public boolean isImplicit() {
        return run.isImplicit();
    }

    /** The account of an operator that keeps rows. */
    public HeldRows heldRows() {
        return new HeldRows(resources().memory());
    }

    /** Where rows come from. */
    public sealed interface Reach {}

    /** Other instances may help, if the session wants it so. */
    public record Anywhere(FlowPort flows, Distribution.Mode mode) implements Reach {}

    /** All rows are read here. */
    public enum Here implements Reach {
        INSTANCE
    }

    /** All rows are read here, by one scan that locks them. */
    record Locking(RowLock lock) implements Reach {}

    /** The one scan of a lookup join reads what its constraint gives for each of these rows. */
    record Lookup(List<Object[]> rows) implements Reach {}

    /** The one scan of a fragment reads no more than these spans. */
    record Only(List<Span> spans) implements Reach {}

    /** Some nodes of the plan are worked on elsewhere too; their rows are gathered. */
    record Gathered(List<Gathering> gatherings) implements Reach {
        /** The rows that stand for a node; the very node, not an equal one. */
        Optional<Gathering> find(PlanNode node) {
            for (Gathering gathering : gatherings) {
                if (gathering.fragment().root() == node) {
                    return Optional.of(gathering);
                }
            }
            return Optional.empty();
        }
    }

    ExecContext with(KvTransaction reads, Reach how) {
        return new ExecContext(reads, eval, run, how, commonRows, kept);
    }

    /** For a second attempt, which must not see the rows or failures that the first one kept. */
    ExecContext withNothingKept() {
        return new ExecContext(transaction, eval, run, reach, commonRows, new KeptRows());
    }

    /** For the right side of an Apply. */
    ExecContext with(Object[] arguments) {
        return new ExecContext(transaction, eval.with(arguments), run, reach, commonRows, kept);
    }

    ExecContext with(CommonRows more) {
        return new ExecContext(transaction, eval, run, reach, more, kept);
    }
}
