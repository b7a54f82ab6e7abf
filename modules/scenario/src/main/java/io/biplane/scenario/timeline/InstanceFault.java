package io.biplane.scenario.timeline;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Locale;

/**
 * A fault of the machine of an application's instance. Files cannot have this verb, since their
 * runs have no application.
 *
 * @param host the instance's machine
 * @param amount nanoseconds of a delay or of a jump, or parts per million of a skew; otherwise 0
 * @param detail follows the verb in its label, such as {@code a by 30s}
 */
@NullMarked
public record InstanceFault(Kind kind, String host, double amount, String detail) implements Verb {
    /** Each does to an instance what the verb of the same name does to a node. */
    public enum Kind {
        KILL,
        POWER_OFF,
        RESTART,
        PAUSE,
        ISOLATE,
        SLOW_NETWORK,
        CLOCK_JUMP,
        CLOCK_SKEW;

        /** Whether the instance's process ends. */
        public boolean ends() {
            return this == KILL || this == POWER_OFF || this == RESTART;
        }

        /** The word differs from that of a node's fault, so that reports do not mix the two. */
        public VerbFacts facts() {
            return new VerbFacts(
                    name().toLowerCase(Locale.ROOT) + "_instance",
                    this == RESTART ? VerbFacts.Course.MOMENT : VerbFacts.Course.LASTS,
                    true,
                    VerbFacts.Effect.NONE);
        }
    }

    @Override
    public VerbFacts facts() {
        return kind.facts();
    }

    @Override
    public String label(List<List<String>> names) {
        return name() + " " + detail;
    }
}
