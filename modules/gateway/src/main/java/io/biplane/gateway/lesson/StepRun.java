package io.biplane.gateway.lesson;

import io.biplane.gateway.lesson.LessonPage.ActState;
import io.biplane.gateway.lesson.LessonPage.Progress;
import io.biplane.gateway.watch.SessionWatch;
import io.biplane.kernel.sim.Simulation;
import io.biplane.scenario.lesson.Act;
import io.biplane.scenario.timeline.Amounts;
import io.biplane.scenario.timeline.Condition;
import io.biplane.testbed.result.FaultWindow;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Carries out the acts of one step, one after another in virtual time. */
final class StepRun {
    private static final long POLL_NANOS = 50_000_000L;

    /** A fault is answered at once, and begins microseconds later. */
    private static final long FAULT_NANOS = 1_000_000L;

    private final SessionWatch watch;
    private final LessonSession session;
    private final List<Act> acts;
    private final List<ActState> states = new ArrayList<>();
    private final Consumer<StepRun> onProgress;

    private long beganAtNanos = -1;

    /** Replaced when the step begins, and by an act that starts measuring. */
    private Measurement measurement;

    private Optional<String> stop = Optional.empty();

    /** @param onProgress called when an act begins or is answered, and when the step is over */
    StepRun(LessonSession session, List<Act> acts, Consumer<StepRun> onProgress) {
        this.watch = session.watch();
        this.session = session;
        this.acts = acts;
        this.onProgress = onProgress;
        this.measurement = new Measurement(watch);
        acts.forEach(act -> states.add(new ActState(act.describe(), Progress.WAITING, "")));
    }

    void begin() {
        beganAtNanos = watch.nowNanos();
        measurement = new Measurement(watch);
        if (acts.isEmpty()) {
            simulation().after(FAULT_NANOS, this::end);
        } else {
            perform(0);
        }
    }

    boolean isOver() {
        return measurement.isOver();
    }

    Measurement measurement() {
        return measurement;
    }

    /** Why it ended early. */
    Optional<String> stop() {
        return stop;
    }

    List<ActState> states() {
        return List.copyOf(states);
    }

    /** The state of the line with that id, which may change after the step is over. */
    Optional<ActState> line(String id) {
        return IntStream.range(0, acts.size())
                .filter(i ->
                        acts.get(i) instanceof Act.Type type && type.id().equals(Optional.of(id)))
                .mapToObj(states::get)
                .findFirst();
    }

    void onStateChange(String kind) {
        measurement.onStateChange(kind);
    }

    private Simulation simulation() {
        return watch.run().simulation();
    }

    private void perform(int index) {
        if (index == acts.size()) {
            end();
            return;
        }
        set(index, Progress.RUNNING, "");
        Act act = acts.get(index);
        if (act instanceof Act.Type type) {
            type(index, type);
        } else if (act instanceof Act.Wait wait) {
            if (wait.startsMeasuring()) {
                measurement = new Measurement(watch);
            }
            simulation().after(wait.nanos(), () -> complete(index, Progress.DONE, ""));
        } else if (act instanceof Act.Until until) {
            long limitNanos = watch.nowNanos() + until.withinNanos();
            simulation().after(POLL_NANOS, () -> poll(index, until, limitNanos));
        }
    }

    private void type(int index, Act.Type type) {
        String silence = "no answer within " + Amounts.duration(type.withinNanos());
        Simulation.ControlEvent limit = simulation()
                .after(
                        type.withinNanos(),
                        () -> answered(index, type, Progress.UNANSWERED, silence));
        session.type(type, (output, isError) -> {
            limit.cancel();
            Progress progress = isError ? Progress.FAILED : Progress.DONE;
            if (states.get(index).progress() == Progress.RUNNING) {
                answered(index, type, progress, output);
            } else {
                set(index, progress, output);
            }
        });
    }

    private void answered(int index, Act.Type type, Progress progress, String output) {
        if (progress == Progress.DONE || type.id().isPresent()) {
            complete(index, progress, output);
        } else {
            abort(
                    index,
                    output,
                    "The step stopped because `" + type.describe() + "` did not succeed: "
                            + output);
        }
    }

    private void poll(int index, Act.Until until, long limitNanos) {
        if (until.condition().map(this::holds).orElseGet(this::areFaultsOver)) {
            complete(index, Progress.DONE, "");
        } else if (watch.nowNanos() >= limitNanos) {
            abort(
                    index,
                    "",
                    "The step stopped because the state `" + until.state()
                            + "` was not reached within " + Amounts.duration(until.withinNanos())
                            + " of virtual time.");
        } else {
            simulation().after(POLL_NANOS, () -> poll(index, until, limitNanos));
        }
    }

    private boolean holds(Condition condition) {
        return condition instanceof Condition.Event event
                ? measurement.count(event.kind()) > 0
                : watch.run().holds(condition);
    }

    private boolean areFaultsOver() {
        List<FaultWindow> started = watch.faults().windows().stream()
                .filter(window -> window.fromNanos() >= beganAtNanos)
                .toList();
        return !started.isEmpty()
                && started.stream().allMatch(window -> window.untilNanos().isPresent());
    }

    /** An answer comes from inside a node, so the next act gets an event of its own. */
    private void complete(int index, Progress progress, String output) {
        set(index, progress, output);
        boolean awaitsFault = isFault(index)
                && (index + 1 == acts.size()
                        || acts.get(index + 1) instanceof Act.Type && !isFault(index + 1));
        simulation().after(awaitsFault ? FAULT_NANOS : 0, () -> perform(index + 1));
    }

    private boolean isFault(int index) {
        return acts.get(index) instanceof Act.Type type && type.fault().isPresent();
    }

    private void abort(int index, String output, String reason) {
        stop = Optional.of(reason);
        set(index, Progress.FAILED, output);
        simulation().after(0, this::end);
    }

    private void end() {
        measurement.end();
        onProgress.accept(this);
    }

    private void set(int index, Progress progress, String output) {
        states.set(index, new ActState(acts.get(index).describe(), progress, output));
        onProgress.accept(this);
    }
}
