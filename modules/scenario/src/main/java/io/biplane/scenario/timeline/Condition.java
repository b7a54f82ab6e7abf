package io.biplane.scenario.timeline;

import io.biplane.base.id.ClusterVersion;
import io.biplane.scenario.expect.Bound;
import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.source.SourcePosition;

import java.util.Locale;
import java.util.Optional;

/** A state of the cluster that a step waits for. */
public sealed interface Condition {
    /** Where the file says it. */
    SourcePosition position();

    /** A node is in a state: {@code dead(n3)}. */
    record Node(Target node, NodeState state, SourcePosition position) implements Condition {
        @Override
        public String toString() {
            return state.name().toLowerCase(Locale.ROOT) + "(" + node + ")";
        }
    }

    /**
     * A virtual cluster's active version is at least the given one, or any change of it happened:
     * {@code finalized(main)}.
     */
    record Finalized(
            String virtualCluster, Optional<ClusterVersion> version, SourcePosition position)
            implements Condition {
        @Override
        public String toString() {
            return "finalized(" + virtualCluster
                    + version.map(wanted -> " " + wanted).orElse("") + ")";
        }
    }

    /** Every running node has come up with at least this binary: {@code all_binaries(24.2)}. */
    record AllBinaries(ClusterVersion version, SourcePosition position) implements Condition {
        @Override
        public String toString() {
            return "all_binaries(" + version + ")";
        }
    }

    /** A state change of that kind was traced: {@code event(lease.acquired)}. */
    record Event(String kind, SourcePosition position) implements Condition {
        @Override
        public String toString() {
            return "event(" + kind + ")";
        }
    }

    /** A transaction whose record is in that table is being staged: {@code staged(main.bank)}. */
    record Staged(RangeRef.OfTable table, SourcePosition position) implements Condition {
        @Override
        public String toString() {
            return "staged(" + table.virtualCluster() + "." + table.table() + ")";
        }
    }

    /** A stream has entered a phase: {@code dr.initial_scan}. */
    record OfStream(String stream, StreamPhase phase, SourcePosition position)
            implements Condition {
        @Override
        public String toString() {
            return stream + "." + phase.word();
        }
    }

    /** A metric meets a bound: {@code app.unavailable > 60s}. */
    record OfMetric(Metric metric, Bound.Absolute bound, SourcePosition position)
            implements Condition {
        @Override
        public String toString() {
            return metric.text() + " " + bound.text();
        }
    }

    /** States a condition can name. Source of the words: docs/reference/operations.md §1. */
    enum NodeState {
        /** Its process runs and serves. */
        LIVE,
        /** Recently not live. */
        SUSPECT,
        /** A drain has begun and not ended. */
        DRAINING,
        /** A drain has ended. */
        DRAINED,
        /** Silent for {@code server.time_until_store_dead}. */
        DEAD,
        /** Its process does not run. */
        DOWN
    }
}
