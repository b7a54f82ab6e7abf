package io.biplane.scenario.expect;

import java.util.Optional;

/** What a threshold measures. */
public sealed interface Metric {
    /** As written: {@code kv.p99}. */
    String text();

    /** Unit its bound has to have. */
    Unit unit();

    /** Units of metrics; values of bounds are doubles in the unit named here. */
    enum Unit {
        /** Nanoseconds. */
        DURATION,
        /** A number without unit. */
        COUNT,
        /** Operations per second. */
        RATE,
        /** 0 to 100. */
        PERCENT;

        /** For messages: {@code a duration}. */
        public String words() {
            return switch (this) {
                case DURATION -> "a duration";
                case COUNT -> "a count";
                case RATE -> "a rate";
                case PERCENT -> "a percentage";
            };
        }

        /** A bound in this unit, for messages. */
        public String example() {
            return switch (this) {
                case DURATION -> "< 400ms";
                case COUNT -> "0 or < 10";
                case RATE -> "at least 450/s";
                case PERCENT -> "at least 99%";
            };
        }
    }

    /**
     * Of one load: {@code kv.p99}, {@code kv.read.p99}.
     *
     * @param operation its name, a region, or both as {@code us-east1.read}; empty: all operations
     *     of the load
     */
    record OfLoad(String load, Optional<String> operation, LoadMetric metric) implements Metric {
        @Override
        public String text() {
            return load + operation.map(name -> "." + name).orElse("") + "." + metric.word();
        }

        @Override
        public Unit unit() {
            return metric.unit();
        }
    }

    /** Of one replication stream, or of a restore step that moves clients: {@code dr.rpo}. */
    record OfStream(String stream, StreamMetric metric) implements Metric {
        @Override
        public String text() {
            return stream + "." + metric.word();
        }

        @Override
        public Unit unit() {
            return metric.unit();
        }
    }

    /**
     * Of the jobs of changefeeds: {@code changefeed.lag}, {@code changefeed.orders.lag}.
     *
     * @param table that a job must have; empty for all jobs
     */
    record OfFeeds(Optional<String> table, FeedMetric metric) implements Metric {
        public static final String WORD = "changefeed";

        @Override
        public String text() {
            return WORD + table.map(name -> "." + name).orElse("") + "." + metric.word();
        }

        @Override
        public Unit unit() {
            return metric.unit();
        }
    }

    /**
     * How often a state change was traced in the window: {@code lease_transferred},
     * {@code count(kv.redirect)}.
     */
    record OfEvents(String label, String stateChange) implements Metric {
        @Override
        public String text() {
            return label;
        }

        @Override
        public Unit unit() {
            return Unit.COUNT;
        }
    }

    /** The most ranges that had no quorum at the same time: {@code ranges_without_quorum}. */
    record RangesWithoutQuorum() implements Metric {
        public static final String WORD = "ranges_without_quorum";

        @Override
        public String text() {
            return WORD;
        }

        @Override
        public Unit unit() {
            return Unit.COUNT;
        }
    }

    /** The ranges that were lost for good by the end of the window: {@code ranges_lost}. */
    record RangesLost() implements Metric {
        public static final String WORD = "ranges_lost";

        @Override
        public String text() {
            return WORD;
        }

        @Override
        public Unit unit() {
            return Unit.COUNT;
        }
    }

    /** For how long some range had a voter on a node that is not live. */
    record UnderreplicatedTime() implements Metric {
        public static final String WORD = "underreplicated_time";

        @Override
        public String text() {
            return WORD;
        }

        @Override
        public Unit unit() {
            return Unit.DURATION;
        }
    }

    /**
     * How long the scope's step took from firing to complete: {@code duration}; only with
     * {@code during}.
     */
    record StepDuration() implements Metric {
        @Override
        public String text() {
            return "duration";
        }

        @Override
        public Unit unit() {
            return Unit.DURATION;
        }
    }
}
