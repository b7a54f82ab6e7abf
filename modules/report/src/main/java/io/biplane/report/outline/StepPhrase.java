package io.biplane.report.outline;

import io.biplane.testbed.result.FaultWindow;

import java.util.Optional;

/** Describes a step of the timeline and its duration. */
public final class StepPhrase {
    private StepPhrase() {}

    /**
     * The start of a sentence, such as {@code Drained n3 in 2.2 s}.
     *
     * @param isAsWritten whether the step did all that the scenario asked for
     */
    static String of(FaultWindow step, boolean isAsWritten) {
        String at = " at " + Durations.seconds(step.fromNanos());
        if (!step.takesTime()) {
            return done(step, isAsWritten) + at;
        }
        if (isHealed(step)) {
            return done(step, isAsWritten)
                    + faultNanos(step)
                            .map(nanos -> " for " + Durations.rounded(nanos))
                            .orElse(at + " for the rest of the run");
        }
        return wholeNanos(step)
                .map(nanos -> done(step, isAsWritten) + " in " + Durations.rounded(nanos))
                .orElse("Started \"" + step.label() + "\"" + at + ", which did not finish,");
    }

    /** The duration alone, such as {@code took 2.2 s}; empty for an instantaneous step. */
    public static String duration(FaultWindow step) {
        if (!step.takesTime()) {
            return "";
        }
        if (isHealed(step)) {
            return faultNanos(step)
                    .map(nanos -> "healed after " + Durations.rounded(nanos))
                    .orElse("never healed");
        }
        return wholeNanos(step)
                .map(nanos -> "took " + Durations.rounded(nanos))
                .orElse("did not finish");
    }

    private static boolean isHealed(FaultWindow step) {
        return step.lasting() && step.action().heals();
    }

    /** Until the fault was lifted, without the time that its nodes needed to serve again. */
    private static Optional<Long> faultNanos(FaultWindow step) {
        return step.healedNanos().isPresent()
                ? Optional.of(step.healedNanos().getAsLong() - step.fromNanos())
                : wholeNanos(step);
    }

    private static Optional<Long> wholeNanos(FaultWindow step) {
        return step.untilNanos().stream()
                .mapToObj(until -> until - step.fromNanos())
                .findFirst();
    }

    /** Statements are quoted, because the cluster may have refused them. */
    private static String done(FaultWindow step, boolean isAsWritten) {
        String verb = step.action().verb();
        return pastTense(verb)
                .filter(past -> isAsWritten && step.label().startsWith(verb + " "))
                .map(past -> past + step.label().substring(verb.length()))
                .orElse((step.action().isFault() && isAsWritten ? "Injected \"" : "Ran \"")
                        + step.label() + "\"");
    }

    private static Optional<String> pastTense(String verb) {
        return Optional.ofNullable(
                switch (verb) {
                    case "drain" -> "Drained";
                    case "restart" -> "Restarted";
                    case "stop" -> "Stopped";
                    case "kill" -> "Killed";
                    case "power_off" -> "Powered off";
                    case "pause" -> "Paused";
                    case "wipe" -> "Wiped";
                    case "isolate" -> "Isolated";
                    case "partition" -> "Partitioned";
                    case "upgrade_binary" -> "Upgraded";
                    default -> null;
                });
    }
}
