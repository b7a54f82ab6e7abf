package io.biplane.junit.sim;

import io.biplane.junit.instance.TestMistake;
import io.biplane.junit.shrink.TestTrace;
import io.biplane.node.drain.DrainOptions;
import io.biplane.scenario.timeline.StepTrigger;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.scenario.timeline.VerbFacts.Effect;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.result.FaultWindow;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Steps added to the timeline of the thread's run. */
final class RunChaos implements Chaos {
    /** What takes a node out of service, at once or in its own time. */
    private static final Set<Effect> LEAVING =
            EnumSet.of(Effect.DRAINS, Effect.DRAINS_AND_ENDS, Effect.ENDS);

    @Override
    public Fault inject(String step) {
        RunningTest test = RunningTest.here();
        String id = test.trace().nextStep();
        Optional<String> typed = test.trace().typed(id, step);
        if (typed.isEmpty()) {
            read(test, id, step);
            test.runUntil(test.run().nowNanos() + TestTrace.STEP_NANOS);
            return LeftOut.INSTANCE;
        }
        TreeSet<String> down = running();
        TimelineStep read = read(test, id, typed.get());
        refuseWhatNobodyFeels(test, read);
        begin(test, test.trace().begins(read));
        down.removeAll(running());
        if (!down.isEmpty()) {
            return new Down(
                    List.copyOf(down),
                    Optional.of(id).filter(own -> read.forNanos().isPresent()));
        }
        return read.forNanos().isEmpty() && LEAVING.contains(read.verb().effect())
                ? new Drained(id, read.verb().facts().takesFor())
                : new Lasting(id);
    }

    /** Else a test could find that clients have not noticed. */
    private static void refuseWhatNobodyFeels(RunningTest test, TimelineStep step) {
        if (step.verb().facts().fault()) {
            RunLoad.endBefore(test.nowNanos(), test.run().scenario().loads()).ifPresent(end -> {
                throw new TestMistake("no client would meet '" + step.verb().name()
                        + "': they have stopped at " + end);
            });
        }
    }

    @Override
    public void healAll() {
        end("heal: {}");
        RunningTest test = RunningTest.here();
        // The verb leaves them to their 'for', which may outlast the test.
        test.trace().begun().stream()
                .filter(step -> step.forNanos().isPresent()
                        && LEAVING.contains(step.verb().effect()))
                .forEach(step -> release(step.id()));
        restart(node -> !node.isRunning());
    }

    /** Takes back what a step does to processes, unless its nodes are on their way back. */
    private static void release(String step) {
        if (RunningTest.here().run().keepsNode(step)) {
            end("heal: " + step);
        }
    }

    /**
     * Each by a step of its own: one step starts nodes that have ended themselves in turn, as each
     * is ready, and without a quorum none ever is. One that was decommissioned would be refused.
     */
    private static void restart(Predicate<SimNode> isMeant) {
        nodes().filter(node -> isMeant.test(node) && node.location().isMember())
                .map(SimNode::name)
                .toList()
                .forEach(node -> end("restart: " + node));
    }

    private static Stream<SimNode> nodes() {
        return RunningTest.here().run().clusters().nodes().stream();
    }

    private static TreeSet<String> running() {
        return nodes().filter(SimNode::isRunning)
                .map(SimNode::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static TimelineStep read(RunningTest test, String id, String step) {
        return RunningTest.read(() -> test.steps().read(id, test.nowNanos(), step));
    }

    private static void begin(RunningTest test, TimelineStep read) {
        long now = test.run().nowNanos();
        test.run()
                .begin(new TimelineStep(
                        read.id(),
                        read.group(),
                        new StepTrigger.At(now),
                        read.verb(),
                        read.forNanos(),
                        read.position()));
        test.runUntil(now + TestTrace.STEP_NANOS);
    }

    /** Begins a step that ends others, which has no number of its own among them. */
    private static void end(String step) {
        RunningTest test = RunningTest.here();
        begin(test, read(test, test.trace().nextEnd(), step));
    }

    /** A step that is left out: over as soon as it would have begun. */
    private enum LeftOut implements Fault {
        INSTANCE;

        @Override
        public boolean isOver() {
            return true;
        }

        @Override
        public void heal() {
            // Nothing is broken.
        }
    }

    /** Something that goes on, by the id of its step. */
    private record Lasting(String step) implements Fault {
        @Override
        public boolean isOver() {
            return RunningTest.here()
                    .run()
                    .window(step)
                    .filter(window -> window.untilNanos().isPresent())
                    .isPresent();
        }

        @Override
        public void heal() {
            if (!isOver()) {
                end("heal: " + step);
            }
        }
    }

    /**
     * A drain, with or without an end of the process; nothing but a restart takes it back. Or a
     * kill that the budget holds back.
     *
     * @param isHealable whether the verb {@code heal} takes its step
     */
    private record Drained(String step, boolean isHealable) implements Fault {
        @Override
        public boolean isOver() {
            return new Lasting(step).isOver();
        }

        @Override
        public void heal() {
            RunningTest test = RunningTest.here();
            if (test.run().window(step).isEmpty()) {
                if (!isHealable) {
                    throw new TestMistake("the scenario's budget holds " + step + " back, and a"
                            + " drain is not given up: heal what it waits for, and await its end");
                }
                end("heal: " + step);
                return;
            }
            if (!isOver() && isHealable) {
                release(step);
                return;
            }
            test.runUntil(
                    this::isOver, DrainOptions.DEFAULT.drainWait().toNanos(), RunClock.LOOK_NANOS);
            List<String> drained =
                    test.run().window(step).map(FaultWindow::machines).orElse(List.of());
            restart(node ->
                    drained.contains(node.name()) && (!node.isRunning() || node.isDraining()));
        }
    }

    /**
     * Nodes whose processes ended at once; they stay down until somebody starts them.
     *
     * @param limited their step, if it has a {@code for}
     */
    private record Down(List<String> names, Optional<String> limited) implements Fault {
        @Override
        public boolean isOver() {
            return nodes().filter(node -> names.contains(node.name())).allMatch(SimNode::isReady);
        }

        @Override
        public void heal() {
            limited.ifPresent(RunChaos::release);
            restart(node -> names.contains(node.name()) && !node.isRunning());
        }
    }
}
