package io.biplane.scenario.lesson;

import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.timeline.Condition;
import io.biplane.scenario.timeline.Target;

import java.util.List;
import java.util.Locale;

/** What a lesson can measure. */
public sealed interface Value {
    /** A metric of the scenario language, from the start of a step to its end. */
    record OfMetric(Metric metric) implements Value {}

    /** The nodes that have a role when the step ends, such as {@code leaseholder(main.kv)}. */
    record Nodes(List<Target> targets) implements Value {}

    /** Whether a state holds when the step ends. */
    record State(Condition condition) implements Value {
        public static final String YES = "yes";
        public static final String NO = "no";
    }

    /** A number of things in all clusters, when the step ends. */
    enum Count implements Value {
        /** Nodes whose process is not running. */
        NODES_DOWN,
        /** Ranges that the console shows as unavailable. */
        RANGES_UNAVAILABLE;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Whether the line with that id succeeded. */
    record Outcome(String line) implements Value {
        public static final String SUCCEEDED = "succeeded";
        public static final String FAILED = "failed";
        public static final String NO_ANSWER = "no answer";
    }

    /** The answer to the line with that id: its rows, its command tag or its error. */
    record Result(String line) implements Value {}
}
