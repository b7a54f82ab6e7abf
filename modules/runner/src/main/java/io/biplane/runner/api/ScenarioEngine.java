package io.biplane.runner.api;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.kernel.sim.RunStopped;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.Variant;
import io.biplane.scenario.source.Note;
import io.biplane.scenario.source.Problem;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.ServiceLoader;

/**
 * Executes scenarios. Found as a service ({@code META-INF/services}), so that the command and the
 * reports do not depend on the runner's insides.
 */
public interface ScenarioEngine {
    /**
     * Runs every scenario of the request, in order, on the calling thread.
     *
     * @throws RunCrashed of the first in which an invariant broke or code threw, when the others
     *     are over
     */
    RunResult run(RunRequest request, RunObserver observer);

    /**
     * The same for who wants the result however the run ends; {@link RunResult#stops} says how.
     *
     * @throws RunCrashed when it has stopped and left no result
     */
    default RunResult runAsFarAsItGoes(RunRequest request, RunObserver observer) {
        try {
            return run(request, observer);
        } catch (RunCrashed crash) {
            return crash.result(request.header()).orElseThrow(() -> crash);
        }
    }

    /**
     * What may surprise about a scenario and can be told without a run, such as steps that its
     * topology does not survive. An engine that knows nothing of the kind has none.
     */
    default List<Note> notes(Scenario scenario) {
        return List.of();
    }

    /** Mistakes that only the engine can find without a run, such as SQL that does not parse. */
    default List<Problem> problems(Scenario scenario) {
        return List.of();
    }

    /** The engine on the class path. */
    static Optional<ScenarioEngine> installed() {
        return ServiceLoader.load(ScenarioEngine.class).findFirst();
    }

    /**
     * A run has stopped before its end: an invariant was broken, or code threw. Carries what is
     * needed to see it again, and what happened until then.
     */
    final class RunCrashed extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient Variant variant;
        private final long virtualNanos;
        private final long eventNumber;
        private final transient OptionalLong atNanos;
        private final transient List<VariantResult> results;

        /**
         * A crash before a variant's zero, or outside its run.
         *
         * @param virtualNanos virtual time of the event, from the simulation's own start
         * @param eventNumber how many events were executed before it
         */
        public RunCrashed(Variant variant, long virtualNanos, long eventNumber, Throwable cause) {
            this(variant, virtualNanos, eventNumber, cause, OptionalLong.empty(), List.of());
        }

        private RunCrashed(
                Variant variant,
                long virtualNanos,
                long eventNumber,
                Throwable cause,
                OptionalLong atNanos,
                List<VariantResult> results) {
            super(words(origin(cause)), cause);
            this.variant = variant;
            this.virtualNanos = virtualNanos;
            this.eventNumber = eventNumber;
            this.atNanos = atNanos;
            this.results = List.copyOf(results);
        }

        /** The same in a run that had its zero at that instant of the simulation. */
        public RunCrashed since(long zeroNanos) {
            OptionalLong at = OptionalLong.of(virtualNanos - zeroNanos);
            return new RunCrashed(variant, virtualNanos, eventNumber, getCause(), at, results);
        }

        /** The same with other {@link #results}. */
        public RunCrashed with(List<VariantResult> soFar) {
            return new RunCrashed(variant, virtualNanos, eventNumber, getCause(), atNanos, soFar);
        }

        /** Which variant ran. */
        public Variant variant() {
            return variant;
        }

        /** Virtual time of the failing event, from the simulation's start, as logs have it. */
        public long virtualNanos() {
            return virtualNanos;
        }

        /** The same since the run's zero, as timelines and reports have it; empty before that. */
        public OptionalLong atNanos() {
            return atNanos;
        }

        /** Number of the failing event. */
        public long eventNumber() {
            return eventNumber;
        }

        /** The machine whose event it was; empty when it was none's. */
        public String host() {
            return getCause() instanceof RunStopped stopped ? stopped.host() : "";
        }

        /** Where to look: {@code 31.812407s, event 141905, on n4}. */
        public String place() {
            return String.format(
                    Locale.ROOT,
                    "%.6fs%s, event %d%s",
                    atNanos.orElse(virtualNanos) / 1e9,
                    atNanos.isPresent() ? "" : " of the set-up",
                    eventNumber,
                    host().isEmpty() ? "" : ", on " + host());
        }

        /** What was thrown at first. */
        public Throwable origin() {
            return origin(this);
        }

        /** Who has failed: the simulated system, a user's workload, or the simulator. */
        public CheckResult.Kind kind() {
            if (origin() instanceof WorkloadFailed) {
                return CheckResult.Kind.EXCEPTION;
            }
            return InvariantViolation.isIn(origin())
                    ? CheckResult.Kind.INVARIANT
                    : CheckResult.Kind.CRASH;
        }

        /**
         * Of the variants that were run, this one as far as it came and with the crash as its one
         * check. Empty when it could not tell any more.
         */
        public List<VariantResult> results() {
            return results;
        }

        /** The same as the result of a run. */
        public Optional<RunResult> result(RunHeader header) {
            return results.isEmpty()
                    ? Optional.empty()
                    : Optional.of(RunResult.of(header, results));
        }

        /** The same of anything that a run throws: itself, unless it only carries another. */
        public static Throwable origin(Throwable thrown) {
            boolean isWrapper = thrown instanceof RunCrashed || thrown instanceof RunStopped;
            return isWrapper && thrown.getCause() != null ? origin(thrown.getCause()) : thrown;
        }

        private static String words(Throwable thrown) {
            return thrown.getMessage() == null ? thrown.toString() : thrown.getMessage();
        }
    }
}
