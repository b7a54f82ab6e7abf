package io.biplane.sql.operator;

import io.biplane.base.async.Promise;
import io.biplane.base.key.Span;
import io.biplane.sql.exec.CountingTransaction;
import io.biplane.sql.exec.LeafTransaction;
import io.biplane.sql.exec.StatementResources;
import io.biplane.sql.flow.FlowBatch;
import io.biplane.sql.flow.FlowPlans;
import io.biplane.sql.flow.FlowSpec;
import io.biplane.sql.flow.FlowStream;
import io.biplane.sql.plan.Distribution;
import io.biplane.sql.plan.PlanNode;
import io.biplane.sql.scalar.EvalContext;

import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The working end of a flow: runs a fragment over its spans, in their order. State: the span being
 * read and its operators.
 */
public final class FlowSource implements FlowStream {
    private final Distribution.Fragment fragment;
    private final List<Span> spans;
    private final ExecContext context;
    private Optional<Operator> current = Optional.empty();
    private int nextSpan;

    /**
     * A source that has not begun.
     *
     * @param spans in the order the rows are wanted
     * @param eval with the evaluators of the plan that {@code fragment} is a part of
     * @param resources of the flow, or of the statement if it is here
     */
    public FlowSource(
            Distribution.Fragment fragment,
            List<Span> spans,
            EvalContext eval,
            LeafTransaction reads,
            StatementResources resources) {
        this.fragment = fragment;
        this.spans = spans;
        this.context = new ExecContext(
                new CountingTransaction(reads, resources),
                eval,
                resources,
                true,
                new ExecContext.Only(spans));
    }

    /** A source for what another instance asks for. */
    public static FlowSource of(
            FlowSpec spec,
            FlowPlans.Ready plan,
            LeafTransaction reads,
            LongSupplier rowIds,
            StatementResources resources) {
        EvalContext eval =
                new EvalContext(spec.parameters(), spec.nowMicros(), rowIds, plan.evaluators());
        return new FlowSource(plan.fragment(), spec.spans(), eval, reads, resources);
    }

    @Override
    public Promise<FlowBatch> next() {
        return fragment.partial().isPresent() ? partial(fragment.partial().get()) : rows();
    }

    /** The whole share of an aggregation, as one batch. */
    private Promise<FlowBatch> partial(PlanNode.Group group) {
        Operator input = PlanOperators.of(fragment.input(), context);
        return new GroupOperator(input, group, context, GroupOperator.Stage.PARTIAL)
                .next()
                .map(batch -> new FlowBatch(batch.rows(), true, true));
    }

    private Promise<FlowBatch> rows() {
        Operator reading = current.orElseGet(this::beginSpan);
        current = Optional.of(reading);
        return reading.next().map(batch -> {
            if (batch.isLast()) {
                current = Optional.empty();
            }
            boolean isEnd = batch.isLast() && nextSpan == spans.size();
            return new FlowBatch(batch.rows(), batch.isLast(), isEnd);
        });
    }

    private Operator beginSpan() {
        Span span = spans.get(nextSpan++);
        ExecContext only = context.with(context.transaction(), new ExecContext.Only(List.of(span)));
        return PlanOperators.of(fragment.input(), only);
    }

    @Override
    public void close() {
        // Nothing runs but on demand.
    }
}
