package io.biplane.report.swarm;

import io.biplane.runner.swarm.CanaryRun;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.runner.sweep.FailureClass;
import io.biplane.runner.sweep.SeedRun;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/** Describes a class of failures without its template, which has {@code #} in place of values. */
@NullMarked
final class FailureWords {
    private FailureWords() {}

    /** A template is replaced by the message of the first of some runs that has one. */
    static String of(FailureClass failure, List<SwarmRun> runs) {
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

    /** A canary keeps no message, so its failure is only named. */
    static String of(CanaryRun canary) {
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
