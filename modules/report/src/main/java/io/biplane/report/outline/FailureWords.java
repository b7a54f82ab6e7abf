package io.biplane.report.outline;

import io.biplane.runner.swarm.CanaryRun;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.runner.sweep.FailureClass;
import io.biplane.runner.sweep.SeedRun;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes a class of failures without its template, which has {@code #} in place of values. */
@NullMarked
public final class FailureWords {
    private FailureWords() {}

    /** A template is replaced by the message of the first of some runs that has one. */
    public static String of(FailureClass failure, List<SwarmRun> runs) {
        if (!isTemplate(failure)) {
            return failure.toString();
        }
        return runs.stream()
                .flatMap(run -> run.run().stream())
                .flatMap(run ->
                        message(failure, run)
                                .map(text -> text + " (seed " + run.seed() + ")")
                                .stream())
                .findFirst()
                .orElse(name(failure));
    }

    /** A template is replaced by the run's own message. */
    public static String of(FailureClass failure, SeedRun run) {
        return isTemplate(failure)
                ? message(failure, run).orElse(name(failure))
                : failure.toString();
    }

    /** The worst failure of a run, and the variants that have it. */
    public static Optional<String> worstOf(SwarmRun run) {
        String variants = run.brokenVariants().stream()
                .map(label -> " [" + label + "]")
                .collect(Collectors.joining());
        return run.failure().map(worst -> of(worst, run.run().orElseThrow()) + variants);
    }

    /** A canary keeps no message, so its failure is only named. */
    public static String of(CanaryRun canary) {
        return canary.words(failure -> isTemplate(failure) ? name(failure) : failure.toString());
    }

    private static boolean isTemplate(FailureClass failure) {
        return failure.witness().contains("#");
    }

    private static String name(FailureClass failure) {
        return failure.name().isEmpty() ? "an invariant of the cluster" : failure.name();
    }

    private static Optional<String> message(FailureClass failure, SeedRun run) {
        if (failure.kind().endsRun() && run.isStopped()) {
            return run.failures().getFirst().equals(failure)
                    ? Optional.of(run.crash().strip())
                    : Optional.empty();
        }
        return run.variants().stream()
                .flatMap(variant -> variant.checks().stream())
                .filter(failure::includes)
                .map(check -> check.name() + ": " + check.detail())
                .findFirst();
    }
}
