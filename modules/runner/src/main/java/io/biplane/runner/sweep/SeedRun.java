package io.biplane.runner.sweep;

import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.Measure;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.ScenarioEngine;
import io.biplane.runner.api.ScenarioEngine.RunCrashed;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.runner.api.VariantResult;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What one seed's run came to, without what only its own report needs.
 *
 * @param variants in file order, without those that have stopped before their end
 * @param crash where and why one has, else empty
 * @param stoppedVariants the labels of all that have stopped, of that one first
 * @param failures what kinds of failure there were, each once, the worst first
 */
public record SeedRun(
        long seed,
        Ending ending,
        List<Variant> variants,
        String crash,
        List<String> stoppedVariants,
        List<FailureClass> failures) {
    /** How a run ended; later ones are worse. */
    public enum Ending {
        /** Everything held. */
        PASSED,
        /** Nothing was broken, and something could not be decided. */
        INCONCLUSIVE,
        /** Something was broken, be it an invariant. */
        FAILED,
        /** The simulator itself failed. */
        CRASHED;

        static Ending of(RunVerdict verdict) {
            return switch (verdict) {
                case PASSED -> PASSED;
                case INCONCLUSIVE -> INCONCLUSIVE;
                case FAILED -> FAILED;
                case INTERRUPTED -> throw new IllegalArgumentException("an interrupted run");
            };
        }
    }

    /** {@code kv.unavailable}, and not {@code kv.write.unavailable}. */
    private static final Pattern OF_A_LOAD = Pattern.compile("[^.]+\\.unavailable");

    /**
     * One variant of the run.
     *
     * @param label empty when nothing is compared
     */
    public record Variant(
            String label,
            Ending ending,
            String digest,
            long eventCount,
            List<Measure> measures,
            List<CheckResult> checks,
            List<ThresholdResult> thresholds) {
        public Variant {
            measures = List.copyOf(measures);
            checks = List.copyOf(checks);
            thresholds = List.copyOf(thresholds);
        }

        /** Whether it has a failure of that kind. */
        public boolean has(FailureClass failure) {
            return FailureClass.of(checks, thresholds).anyMatch(failure::equals);
        }

        /**
         * The longest time any of its loads was unavailable: all its operations, not one kind, of
         * which there may have been none for a while.
         */
        public double outageNanos() {
            return measures.stream()
                    .filter(measure -> OF_A_LOAD.matcher(measure.name()).matches())
                    .mapToDouble(measure -> measure.value().orElse(0))
                    .max()
                    .orElse(0);
        }
    }

    public SeedRun {
        variants = List.copyOf(variants);
        stoppedVariants = List.copyOf(stoppedVariants);
        failures = failures.stream().distinct().sorted().toList();
    }

    /** Of a run that came to its end. */
    public static SeedRun of(RunResult result) {
        List<Variant> variants =
                result.variants().stream().map(SeedRun::variant).toList();
        return new SeedRun(
                result.header().first().seed(),
                Ending.of(result.verdict()),
                variants,
                "",
                List.of(),
                failures(variants).toList());
    }

    private static Stream<FailureClass> failures(List<Variant> variants) {
        return variants.stream().flatMap(one -> FailureClass.of(one.checks(), one.thresholds()));
    }

    /** Of a run of which the simulator did not finish a variant. */
    public static SeedRun of(long seed, RunCrashed first) {
        // A failure of the simulator is worse than a broken invariant, in whichever variant.
        List<RunCrashed> stops = Stream.concat(Stream.of(first), Stream.of(first.getSuppressed()))
                .filter(RunCrashed.class::isInstance)
                .map(RunCrashed.class::cast)
                .sorted(Comparator.comparing(stop -> stop.kind() != CheckResult.Kind.CRASH))
                .toList();
        RunCrashed crash = stops.get(0);
        String label = crash.variant().label();
        List<Variant> others = first.results().stream()
                .filter(result -> result.verdict() != RunVerdict.INTERRUPTED)
                .map(SeedRun::variant)
                .filter(one ->
                        one.checks().stream().noneMatch(check -> check.kind().endsRun()))
                .toList();
        return new SeedRun(
                seed,
                crash.kind() == CheckResult.Kind.CRASH ? Ending.CRASHED : Ending.FAILED,
                others,
                (label.isEmpty() ? "" : label + " ") + crash.place() + ": " + crash.getMessage(),
                stops.stream().map(stop -> stop.variant().label()).distinct().toList(),
                Stream.concat(Stream.of(FailureClass.of(crash)), failures(others))
                        .toList());
    }

    /** Labels of the variants that have one of its failures; of a stop, all that have stopped. */
    public Stream<String> variantsWith(FailureClass failure) {
        List<String> ended = variants.stream()
                .filter(variant -> variant.has(failure))
                .map(Variant::label)
                .toList();
        // What none has that came to its end is the stop.
        return ended.isEmpty() && isStopped() ? stoppedVariants.stream() : ended.stream();
    }

    /** Whether an invariant, or code that threw, has stopped it. */
    public boolean isStopped() {
        return !crash.isEmpty();
    }

    /**
     * Makes a run for its verdicts and measures.
     *
     * @param interrupted polled between events
     * @return empty when it was interrupted
     */
    public static Optional<SeedRun> measure(
            ScenarioEngine engine,
            RunHeader header,
            BooleanSupplier interrupted,
            RunObserver observer) {
        return measure(engine, RunRequest.measuring(header, interrupted), observer);
    }

    /** Makes the run of a request, see there; empty when it was interrupted. */
    public static Optional<SeedRun> measure(
            ScenarioEngine engine, RunRequest request, RunObserver observer) {
        RunHeader header = request.header();
        try {
            RunResult result = engine.run(request, observer);
            return result.verdict() == RunVerdict.INTERRUPTED
                            || request.interrupted().getAsBoolean()
                    ? Optional.empty()
                    : Optional.of(of(result));
        } catch (RunCrashed crash) {
            return Optional.of(of(header.first().seed(), crash));
        } catch (RuntimeException failure) {
            // Outside any event: setting a variant up, or judging it.
            RunCrashed crash = new RunCrashed(header.first().variant(), 0, 0, failure);
            return Optional.of(of(header.first().seed(), crash));
        }
    }

    private static Variant variant(VariantResult result) {
        return new Variant(
                result.variant().label(),
                Ending.of(result.verdict()),
                result.trace().digest(),
                result.trace().eventCount(),
                result.findings().measures(),
                result.findings().checks(),
                result.findings().thresholds());
    }

    /** The longest time any load of any variant was unavailable. */
    public double outageNanos() {
        return variants.stream().mapToDouble(Variant::outageNanos).max().orElse(0);
    }
}
