package io.biplane.search.shrink;

import io.biplane.base.random.Decision;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.trace.StateChange;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.ScenarioEngine.RunCrashed;
import io.biplane.runner.api.VariantResult;
import io.biplane.runner.cone.CauseLog;
import io.biplane.runner.cone.Cone;
import io.biplane.runner.cone.ConeReader;
import io.biplane.runner.cone.Violations;
import io.biplane.scenario.expect.Check;
import io.biplane.scenario.model.Scenario;
import io.biplane.search.explain.Narrator;
import io.biplane.search.shrink.Sentences.Sentence;
import io.biplane.search.store.Aside;
import io.biplane.testbed.change.TestbedChange;
import io.biplane.testbed.client.Loads;
import io.biplane.testbed.detail.Following;
import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.result.Decided;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.Inspection;
import io.biplane.testbed.result.Outcome;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells a small failing run: what was done to the cluster, what led from there to the failure, and
 * what broke. What led there is the causal cone that {@code explain} draws, so the run is made
 * twice.
 */
final class Chronology implements RunObserver, Decided.Reader {
    /** Of the state changes, the last so many where there is no cone. Our choice: a screen. */
    private static final int CHANGES_MAX = 12;
    /** Likewise of operations that no checker names. */
    private static final int OPERATIONS_MAX = 12;

    /** Why clients waited, in so many lines. */
    private static final int REASONS_MAX = 8;

    private final Scenario scenario;
    private final Judge judge;
    private final CauseLog log = new CauseLog();
    /** What the file does: its steps, and its decisions. */
    private final List<Sentence> steps = new ArrayList<>();

    private final List<Sentence> changes = new ArrayList<>();

    private Chronology(Scenario scenario, Judge judge) {
        this.scenario = scenario;
        this.judge = judge;
    }

    /** Lines about a scenario's run, which is made for them. */
    static List<String> of(Scenario scenario, Judge judge) throws IOException {
        Chronology told = new Chronology(scenario, judge);
        try (Aside aside = Aside.create()) {
            RunRequest request = new RunRequest(
                            judge.header(scenario), aside.path(), 1_000_000_000L, () -> false)
                    .inspecting(Inspection.ofDecisions(told))
                    .following(Following.SLOWEST.tellingCauses(told.log));
            return told.ofEnded(judge.engine().run(request, told).variants().get(0));
        } catch (RunCrashed crash) {
            return told.ofCrashed(crash);
        }
    }

    private List<String> ofEnded(VariantResult variant) {
        List<String> reasons = new Narrator(variant)
                .tell(Optional.empty(), OptionalLong.empty()).stream()
                        .takeWhile(line -> !line.startsWith("slowest "))
                        .limit(REASONS_MAX)
                        .toList();
        List<String> lines = withSteps(new Violations(log)
                .of(scenario, variant)
                .map(cone -> told(cone, variant))
                // Where clients waited, the reasons say more than the changes.
                .orElseGet(() -> Stream.concat(
                                reasons.isEmpty() ? lastChanges(variant).stream() : Stream.empty(),
                                ownOperations(variant).stream())
                        .toList()));
        lines.addAll(reasons);
        variant.findings().checks().stream()
                .filter(check -> check.outcome() == Outcome.BROKEN)
                .forEach(check -> lines.add(check.name() + ": " + check.detail() + when(check)));
        variant.findings().thresholds().stream()
                .filter(threshold -> threshold.outcome() == Outcome.BROKEN)
                .forEach(threshold ->
                        lines.add(threshold.threshold().text() + ": " + threshold.measured()));
        return lines;
    }

    /** Each operation that shrinking has left is needed, so a few are all told. */
    private List<Sentence> told(Cone cone, VariantResult variant) {
        String verdicts = variant.findings().checks().stream()
                .filter(check -> check.outcome() == Outcome.BROKEN)
                .map(check -> check.name() + ": " + check.detail())
                .collect(Collectors.joining("\n"));
        List<Sentence> all = new ArrayList<>(Sentences.of(read(cone).picture()));
        all.addAll(new OperationWords(variant.details().history(), verdicts)
                .of(cone.operations(OPERATIONS_MAX)));
        return all;
    }

    private static String when(CheckResult check) {
        return check.atNanos().stream()
                .mapToObj(at -> String.format(Locale.ROOT, ", first at %.3fs", at / 1e9))
                .findFirst()
                .orElse("");
    }

    /**
     * Of a load in which a checker of the user's has found something and names no witness: those
     * that did not end well before others, later ones before earlier ones.
     */
    private List<Sentence> ownOperations(VariantResult variant) {
        List<String> loads = scenario.expectations().always().stream()
                .filter(check -> check.ownClass().isPresent() && isBroken(check, variant))
                .flatMap(check -> check.load().stream())
                .toList();
        return variant.details().history().stream()
                .filter(event ->
                        loads.contains(event.load()) && event.type() != HistoryEvent.Type.INVOKE)
                .sorted(Comparator.comparing(
                                (HistoryEvent event) -> event.type() != HistoryEvent.Type.OK)
                        .thenComparingLong(HistoryEvent::atNanos)
                        .reversed())
                .limit(OPERATIONS_MAX)
                .map(OperationWords::of)
                .toList();
    }

    private static boolean isBroken(Check check, VariantResult variant) {
        return variant.findings().checks().stream()
                .anyMatch(found ->
                        found.name().equals(check.label()) && found.outcome() == Outcome.BROKEN);
    }

    private List<String> ofCrashed(RunCrashed crash) {
        ConeReader cone = read(new Violations(log).of(crash));
        List<String> ranges = cone.rangesConcerned();
        String where = crash.host().isEmpty() ? "" : " on " + crash.host();
        String about = ranges.isEmpty() ? "" : ", over " + String.join(" and ", ranges);
        List<String> lines = withSteps(Sentences.of(cone.picture()));
        // Last, though a task's own time may have gone further.
        lines.add(new Sentence(
                        crash.virtualNanos() - log.zeroNanos(),
                        "the run ends" + where + about + ":")
                .line());
        lines.add(crash.getMessage());
        return lines;
    }

    /** Makes the run again, as far as the cone reaches. */
    private ConeReader read(Cone cone) {
        ConeReader reader = cone.reader();
        RunRequest request = RunRequest.measuring(judge.header(scenario), reader::isOver)
                .following(Following.SLOWEST.tellingCauses(reader));
        try {
            judge.engine().run(request, reader);
        } catch (RunCrashed again) {
            // It did the first time, too: the cone leads there.
        }
        return reader;
    }

    /** What comes behind the last check that broke has led to none. */
    private List<Sentence> lastChanges(VariantResult variant) {
        long until = variant.findings().checks().stream()
                .filter(check -> check.outcome() == Outcome.BROKEN)
                .mapToLong(check -> check.atNanos().orElse(Long.MAX_VALUE))
                .max()
                .orElse(Long.MAX_VALUE);
        List<Sentence> before =
                changes.stream().filter(change -> change.atNanos() <= until).toList();
        return before.subList(Math.max(0, before.size() - CHANGES_MAX), before.size());
    }

    /** In order of time. Each step that shrinking has left is needed, in the cone or not. */
    private List<String> withSteps(List<Sentence> causes) {
        List<Sentence> all = new ArrayList<>(steps);
        all.addAll(causes);
        return Stream.concat(
                        RareDecisions.unsettled(scenario).stream(),
                        all.stream()
                                .sorted(Comparator.comparingLong(Sentence::atNanos))
                                .map(Sentence::line))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    @Override
    public void simulationMade(Scenario made, Simulation simulation) {
        log.simulationMade(made, simulation);
    }

    @Override
    public boolean wants(Decision decision) {
        return RareDecisions.makesSomethingHappen(decision);
    }

    @Override
    public void decided(Decided decided) {
        RareDecisions.sentence(decided).ifPresent(steps::add);
    }

    @Override
    public void stepFired(FaultWindow window) {
        log.stepFired(window);
        steps.add(new Sentence(
                window.fromNanos(), window.step() + ": " + Sentences.step(window.label())));
    }

    @Override
    public void stepCompleted(FaultWindow window) {
        log.stepCompleted(window);
        if (window.lasting()) {
            window.untilNanos()
                    .ifPresent(at -> steps.add(new Sentence(at, window.step() + " is over")));
        }
    }

    @Override
    public void change(long atNanos, String host, StateChange change) {
        if (atNanos > scenario.horizonNanos()) {
            return; // what the recovery behind the horizon does has led to nothing
        }
        // Its step is over only when it serves, which a short run does not live to see.
        if (change instanceof TestbedChange.FaultHappened fault
                && fault.fault().equals("host.boot")
                && !Loads.isOfClients(host)
                && atNanos >= 0) {
            steps.add(new Sentence(atNanos, host + " is started"));
        }
        NotableChange.text(change)
                .ifPresent(
                        text -> changes.add(new Sentence(atNanos, Sentences.change(host, text))));
    }
}
