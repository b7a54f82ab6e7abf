package io.biplane.junit.shrink;

import io.biplane.junit.shrink.Part.Step;
import io.biplane.runner.driven.DrivenRun;
import io.biplane.runner.shrink.Pairings;
import io.biplane.runner.shrink.Size;
import io.biplane.runner.shrink.Size.Operation;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.result.FaultWindow;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What there was in a run that can be left out.
 *
 * @param loads of the scenario
 * @param steps that began, each at the node that was drawn for it
 * @param endNanos when the run was over
 * @param fired the same steps as they are written, in the order in which they began
 * @param windows what each of those came down to, in the same order
 */
public record Course(
        List<LoadSpec> loads,
        List<Step> steps,
        long endNanos,
        List<TimelineStep> fired,
        List<FaultWindow> windows) {
    /** Of a run without clusters, or of which nothing is known. */
    public static final Course NONE = new Course(List.of(), List.of(), 0, List.of(), List.of());

    public Course {
        loads = List.copyOf(loads);
        steps = List.copyOf(steps);
        fired = List.copyOf(fired);
        windows = List.copyOf(windows);
    }

    /** Of a run that its test has led as far as it went. */
    public static Course of(DrivenRun run, TestTrace test) {
        Scenario scenario = run.scenario();
        List<TimelineStep> all = new ArrayList<>(scenario.timeline());
        all.addAll(test.begun());
        List<String> nodes = run.clusters().nodes().stream().map(SimNode::name).toList();
        List<Step> steps = new ArrayList<>();
        for (TimelineStep step : all) {
            run.window(step.id())
                    .ifPresent(window -> steps.add(
                            new Step(step.id(), drawn(step, window, nodes), step.forNanos())));
        }
        List<TimelineStep> fired = all.stream()
                .filter(step -> run.window(step.id()).isPresent())
                .sorted(Comparator.comparingLong(
                        step -> run.window(step.id()).orElseThrow().fromNanos()))
                .toList();
        List<FaultWindow> windows =
                fired.stream().map(step -> run.window(step.id()).orElseThrow()).toList();
        return new Course(scenario.loads(), steps, run.nowNanos(), fired, windows);
    }

    /** The ids of the test's own steps that a part names, and that did not begin. */
    public List<String> lacks(Part part) {
        return part.steps().orElse(List.of()).stream()
                .map(Step::id)
                .filter(id -> TestTrace.isOfTest(id)
                        && steps.stream().noneMatch(step -> step.id().equals(id)))
                .toList();
    }

    /** Which of its steps need which. */
    Pairings pairings() {
        Map<String, TimelineStep> byId = new TreeMap<>();
        fired.forEach(step -> byId.put(step.id(), step));
        return Pairings.of(windows, byId::get);
    }

    /** The first node that the step came down to, when the seed has drawn it; else empty. */
    private static String drawn(TimelineStep step, FaultWindow window, List<String> nodes) {
        return Optional.of(step)
                .filter(TimelineStep::drawsNode)
                .flatMap(draws ->
                        window.machines().stream().filter(nodes::contains).findFirst())
                .orElse("");
    }

    /** Whether its steps are those of a part; a key that is compared goes before any cut. */
    boolean isOf(Part part) {
        return steps.stream()
                .allMatch(step -> part.step(step.id())
                        .filter(kept -> kept.forNanos().isEmpty()
                                || kept.forNanos().equals(step.forNanos()))
                        .isPresent());
    }

    /** What a load has sent until the end, in the order it was due; nothing of a closed load. */
    List<Operation> operations(String load) {
        return loads.stream()
                .filter(one -> one.name().equals(load))
                .findFirst()
                .map(one -> Size.operations(one, endNanos))
                .orElse(List.of());
    }

    /** How many operations all loads have sent until the end. */
    public int operationCount() {
        return loads.stream().mapToInt(load -> operations(load.name()).size()).sum();
    }
}
