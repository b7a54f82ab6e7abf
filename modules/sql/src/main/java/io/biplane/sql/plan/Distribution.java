package io.biplane.sql.plan;

import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * How far a read plan gains from other instances' help, and with which parts. Pure; made with the
 * plan.
 *
 * @param advice whether to distribute
 * @param fragments the parts that can run near the rows, in the order they stand in the plan
 */
public record Distribution(Advice advice, List<Fragment> fragments) {
    /** Reads that nobody else could help with. */
    public static final Distribution NONE = new Distribution(Advice.CANNOT, List.of());

    /** Source: CockroachDB {@code distRecommendation}. */
    public enum Advice {
        CANNOT,
        /** Possible, and not worth a flow's set-up: a scan of few rows. */
        CAN,
        /** A full scan, or something that makes many rows few. */
        SHOULD
    }

    /** What a session wants; the words of variable {@code distsql}. */
    public enum Mode {
        OFF,
        /** Where it is recommended. */
        AUTO,
        /** Wherever it is possible. */
        ON,
        ALWAYS
    }

    /**
     * A part of a plan over one scan of spans.
     *
     * @param root the node of the plan that its rows stand for
     * @param input what runs elsewhere, row by row
     * @param partial an aggregation of which each flow does its share, and the gateway the rest
     */
    public record Fragment(PlanNode root, PlanNode input, Optional<PlanNode.Group> partial) {
        /** The one scan below {@link #input}. */
        public PlanNode.Scan scan() {
            PlanNode node = input;
            while (!(node instanceof PlanNode.Scan)) {
                node = node instanceof PlanNode.Filter filter
                        ? filter.input()
                        : ((PlanNode.Project) node).input();
            }
            return (PlanNode.Scan) node;
        }

        /** The part whose rows stand for {@code root}; empty if that cannot run elsewhere. */
        public static Optional<Fragment> of(PlanNode root) {
            if (isPipeline(root)) {
                return Optional.of(new Fragment(root, root, Optional.empty()));
            }
            return root instanceof PlanNode.Group group
                            && isPipeline(group.input())
                            && group.aggregates().stream()
                                    .noneMatch(call -> call.isDistinct() || call.isOrdered())
                    ? Optional.of(new Fragment(group, group.input(), Optional.of(group)))
                    : Optional.empty();
        }

        /** Nodes and scalars, the measure of the work to get it ready. */
        public int size() {
            int size = partial.map(group -> 1 + group.aggregates().size() + size(group.keys()))
                    .orElse(0);
            PlanNode node = input;
            while (!(node instanceof PlanNode.Scan scan)) {
                if (node instanceof PlanNode.Project project) {
                    size += 1 + size(project.columns());
                    node = project.input();
                } else {
                    PlanNode.Filter filter = (PlanNode.Filter) node;
                    size += 1 + Scalars.size(filter.condition());
                    node = filter.input();
                }
            }
            return size + 1 + scan.filter().map(Scalars::size).orElse(0);
        }

        private static int size(List<Scalar> scalars) {
            return scalars.stream().mapToInt(Scalars::size).sum();
        }
    }

    /** What can be said of a plan. */
    static Distribution of(PlanNode root) {
        List<Fragment> fragments = new ArrayList<>();
        collect(root, fragments);
        // Only the transaction itself can take locks.
        return fragments.isEmpty() || !PlanNodes.locked(root).isEmpty()
                ? NONE
                : new Distribution(advice(root), List.copyOf(fragments));
    }

    /** Whether a session with that mode distributes. */
    public boolean applies(Mode mode) {
        return switch (mode) {
            case OFF -> false;
            case AUTO -> advice == Advice.SHOULD;
            case ON, ALWAYS -> advice != Advice.CANNOT;
        };
    }

    private static void collect(PlanNode node, List<Fragment> fragments) {
        Optional<Fragment> whole = Fragment.of(node);
        if (whole.isPresent()) {
            fragments.add(whole.get());
        } else {
            inputs(node).forEach(input -> collect(input, fragments));
        }
    }

    /** Without what runs again and again, with arguments that no flow knows. */
    private static List<PlanNode> inputs(PlanNode node) {
        if (node instanceof PlanNode.Recursion recursion) {
            return List.of(recursion.initial());
        }
        return node instanceof PlanNode.Apply apply
                ? List.of(apply.left())
                : PlanNodes.inputs(node);
    }

    /**
     * Rows of one scan, each for itself. A scan that stops early is better read by who knows when
     * to stop.
     */
    private static boolean isPipeline(PlanNode node) {
        if (node instanceof PlanNode.Scan scan) {
            return scan.limit().isEmpty()
                    && !scan.isMerged()
                    && !scan.constraint().isPoints(scan.index().keyLength());
        }
        if (node instanceof PlanNode.Filter filter) {
            return isPipeline(filter.input());
        }
        return node instanceof PlanNode.Project project && isPipeline(project.input());
    }

    private static Advice advice(PlanNode node) {
        if (node instanceof PlanNode.Scan scan) {
            return scan.constraint().isAll() && scan.limit().isEmpty() ? Advice.SHOULD : Advice.CAN;
        }
        boolean makesFewer = node instanceof PlanNode.Group
                || node instanceof PlanNode.Distinct
                || node instanceof PlanNode.Match
                || node instanceof PlanNode.Sort
                || node instanceof PlanNode.Join;
        if (makesFewer) {
            return Advice.SHOULD;
        }
        Advice best = Advice.CAN;
        for (PlanNode input : inputs(node)) {
            best = advice(input) == Advice.SHOULD ? Advice.SHOULD : best;
        }
        return best;
    }
}
