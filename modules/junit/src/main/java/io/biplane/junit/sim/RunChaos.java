package io.biplane.junit.sim;

import io.biplane.base.random.SimRandom;
import io.biplane.junit.instance.TestMistake;
import io.biplane.junit.shrink.TestTrace;
import io.biplane.node.drain.DrainOptions;
import io.biplane.runner.api.StepOutcome;
import io.biplane.runner.step.DisruptedNode;
import io.biplane.scenario.language.StepReader;
import io.biplane.scenario.timeline.InstanceFault;
import io.biplane.scenario.timeline.ProcessVerb;
import io.biplane.scenario.timeline.Remedies;
import io.biplane.scenario.timeline.StepTrigger;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.scenario.timeline.VerbFacts.Effect;
import io.biplane.testbed.cluster.Location;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.tap.ConnectionFault;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Steps added to the timeline of the thread's run. */
final class RunChaos extends InstanceFaultCalls implements Chaos {
    /** What takes a node out of service, at once or in its own time. */
    private static final Set<Effect> LEAVING =
            EnumSet.of(Effect.DRAINS, Effect.DRAINS_AND_ENDS, Effect.ENDS);

    /** Our choice: longer than a drain takes that has somewhere to go. */
    private static final long STUCK_NANOS = 15_000_000_000L;

    @Override
    public Fault inject(String step) {
        RunningTest test = RunningTest.here();
        return inject(test, test.trace().nextStep(), step);
    }

    /** @param excused endings of the step that do not fail a strict run */
    static Fault inject(RunningTest test, String id, String step, StepOutcome.Ending... excused) {
        Optional<String> typed = test.trace().typed(id, step);
        if (healsWhatIsOmitted(test, step)) {
            return leftOut(test);
        }
        if (typed.isEmpty()) {
            RunningTest.read(() -> test.steps().leaveOut(id, test.nowNanos(), step));
            return leftOut(test);
        }
        TimelineStep read = read(test, id, typed.get());
        refuseWhatNobodyFeels(test, read);
        List<Taken> down = takenBy(() -> begin(test, test.trace().begins(read), excused));
        // Else the test would go on to judge a fault that has not begun.
        while (test.run().waitsForRole(id)) {
            down = takenBy(() -> test.runUntil(test.nowNanos() + RunClock.LOOK_NANOS));
        }
        if (!down.isEmpty()) {
            return new Down(down, Optional.of(id).filter(own -> read.forNanos().isPresent()));
        }
        if (read.verb() instanceof ProcessVerb && read.verb().namesKafka()) {
            return new KafkaDown(id);
        }
        return read.forNanos().isEmpty() && LEAVING.contains(read.verb().effect())
                ? new Drained(read, window(read).isEmpty())
                : new Lasting(read);
    }

    @Override
    public Fault loseCommitReply(int among) {
        return ApplicationFaults.here("loseCommitReply", among)
                .atStatement(ConnectionFault.Kind.LOSE_COMMIT_REPLY, Optional.empty(), among);
    }

    @Override
    public Fault loseCommitReply(String table, int among) {
        return ApplicationFaults.here("loseCommitReply", among)
                .atStatement(ConnectionFault.Kind.LOSE_COMMIT_REPLY, Optional.of(table), among);
    }

    @Override
    public Fault failCommit(int among) {
        return ApplicationFaults.here("failCommit", among)
                .atStatement(ConnectionFault.Kind.FAIL_COMMIT, Optional.empty(), among);
    }

    @Override
    public Fault failCommit(String table, int among) {
        return ApplicationFaults.here("failCommit", among)
                .atStatement(ConnectionFault.Kind.FAIL_COMMIT, Optional.of(table), among);
    }

    @Override
    public Fault dropConnection(int among) {
        return ApplicationFaults.here("dropConnection", among)
                .atStatement(ConnectionFault.Kind.DROP_CONNECTION, Optional.empty(), among);
    }

    @Override
    public Fault dropConnection(String table, int among) {
        return ApplicationFaults.here("dropConnection", among)
                .atStatement(ConnectionFault.Kind.DROP_CONNECTION, Optional.of(table), among);
    }

    @Override
    public InstanceFaults beforeCommit(int among) {
        return ApplicationFaults.here("beforeCommit", among)
                .atCommit(ConnectionFault.Kind.BEFORE_COMMIT, Optional.empty(), among);
    }

    @Override
    public InstanceFaults beforeCommit(String table, int among) {
        return ApplicationFaults.here("beforeCommit", among)
                .atCommit(ConnectionFault.Kind.BEFORE_COMMIT, Optional.of(table), among);
    }

    @Override
    public InstanceFaults afterCommit(int among) {
        return ApplicationFaults.here("afterCommit", among)
                .atCommit(ConnectionFault.Kind.AFTER_COMMIT, Optional.empty(), among);
    }

    @Override
    public InstanceFaults afterCommit(String table, int among) {
        return ApplicationFaults.here("afterCommit", among)
                .atCommit(ConnectionFault.Kind.AFTER_COMMIT, Optional.of(table), among);
    }

    @Override
    Fault inject(InstanceFault verb, OptionalLong forNanos) {
        RunningTest test = RunningTest.here();
        String id = test.trace().nextStep();
        if (test.trace().typed(id, verb.name()).isEmpty()) {
            return leftOut(test);
        }
        Fault fault = InstanceSteps.begin(test, id, verb, forNanos);
        test.awaitStep();
        return fault;
    }

    @Override
    public Fault random() {
        return ApplicationFaults.here("random", 1).random();
    }

    @Override
    public Fault restartChangefeed() {
        RunningTest test = RunningTest.here();
        String id = test.trace().nextStep();
        test.runUntil(test.nowNanos() + Changefeeds.SENDING_NANOS);
        if (test.trace().typed(id, "").isEmpty()) {
            return leftOut(test);
        }
        Optional.ofNullable(Application.current())
                .ifPresent(application -> application.consumers().expectDuplicate());
        Fault fault = Changefeeds.restart(test, id);
        test.awaitStep();
        return fault;
    }

    @Override
    public Fault drainUnderIdleConnection(int among) {
        return ApplicationFaults.here("drainUnderIdleConnection", among)
                .drainUnderIdleConnection(among);
    }

    @Override
    public Fault oneOf(Choice... faults) {
        if (faults.length == 0) {
            throw RunningTest.mistake(new TestMistake("oneOf() has nothing to choose from: write"
                    + " oneOf(() -> chaos.kill(\"n1\"), () -> chaos.pause(\"n1\"))"));
        }
        SimRandom random =
                RunningTest.here().run().clusters().all().get(0).simulation().random("test.one-of");
        return faults[random.nextInt(faults.length)].inject();
    }

    /** The nodes that go down while some time passes. */
    private static List<Taken> takenBy(Runnable passing) {
        List<DisruptedNode> before =
                nodes().map(SimNode::location).map(DisruptedNode::new).toList();
        List<SimNode> running = nodes().filter(SimNode::isRunning).toList();
        passing.run();
        // Who switches a machine off answers for it, also if its process was gone before.
        return before.stream()
                .filter(node -> !node.isKept() || running.contains(node.machine()))
                .map(DisruptedNode::machine)
                .filter(node -> !node.isRunning())
                .map(Taken::new)
                .toList();
    }

    private static boolean healsWhatIsOmitted(RunningTest test, String step) {
        return StepReader.healedBy(step)
                .filter(test.trace()::isWritten)
                .filter(name -> test.run().scenario().steps(name).isEmpty())
                .isPresent();
    }

    /** It takes the time that a step would, so that the others keep theirs. */
    static Fault leftOut(RunningTest test) {
        test.runUntil(test.run().nowNanos() + TestTrace.STEP_NANOS);
        return LeftOut.INSTANCE;
    }

    /** Else a test could find that clients have not noticed. */
    private static void refuseWhatNobodyFeels(RunningTest test, TimelineStep step) {
        if (step.disturbs()) {
            RunLoad.endBefore(test.nowNanos(), test.run().scenario().loads()).ifPresent(end -> {
                throw RunningTest.mistake(new TestMistake("no client would meet '"
                        + step.verb().name() + "': they have stopped at " + end));
            });
        }
    }

    @Override
    public void healAll() {
        Optional.ofNullable(Application.current())
                .ifPresent(application -> application.faults().withdrawAll());
        end("heal: {}");
        RunningTest test = RunningTest.here();
        List<TimelineStep> leaving = test.trace().begun().stream()
                .filter(step -> LEAVING.contains(step.verb().effect()))
                .toList();
        // The verb leaves them to their 'for', which may outlast the test.
        leaving.stream()
                .filter(step -> step.forNanos().isPresent())
                .forEach(step -> release(step.id()));
        restart(node -> !node.isRunning());
        // Last, as a drain that is under way may need the others.
        leaving.stream()
                .filter(step -> test.run().keepsNode(step.id()))
                .forEach(step -> new Drained(step, false).heal());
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

    private static TimelineStep read(RunningTest test, String id, String step) {
        return RunningTest.read(() -> test.steps().read(id, test.nowNanos(), step));
    }

    private static void begin(RunningTest test, TimelineStep read, StepOutcome.Ending... excused) {
        long now = test.run().nowNanos();
        if (Remedies.isHealOfAll(read.verb())) {
            test.trace().healsAll(test.run());
        }
        test.run()
                .begin(new TimelineStep(
                        read.id(),
                        read.group(),
                        new StepTrigger.At(now),
                        read.verb(),
                        read.forNanos(),
                        read.mayNotFinish(),
                        read.position()));
        Stream.of(excused).forEach(ending -> test.run().excuse(read.id(), ending));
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

    private static Optional<FaultWindow> window(TimelineStep step) {
        return RunningTest.here().run().window(step.id());
    }

    private static boolean isDone(TimelineStep step) {
        return window(step).filter(window -> window.untilNanos().isPresent()).isPresent();
    }

    /** Such a step has no window. */
    private static boolean isGivenUp(TimelineStep step) {
        return window(step).isEmpty() && RunningTest.here().trace().isGivenUp(step.id());
    }

    /** The Kafka machine is no node: only the end of its step starts it again. */
    private record KafkaDown(String step) implements Fault {
        @Override
        public boolean isOver() {
            return !RunningTest.here().run().isInForce(step);
        }

        @Override
        public void heal() {
            if (!isOver()) {
                end("heal: " + step);
            }
        }
    }

    /** Something that goes on. */
    private record Lasting(TimelineStep step) implements Fault {
        @Override
        public boolean isOver() {
            return isDone(step) || isGivenUp(step);
        }

        @Override
        public void heal() {
            // Its nodes may be on their way back.
            boolean hasEnded = step.verb().facts().takesFor()
                    && window(step).isPresent()
                    && !RunningTest.here().run().isInForce(step.id());
            boolean endsByItself = step.verb() instanceof ProcessVerb.MoveNode
                    || !step.verb().facts().takesFor() && window(step).isPresent();
            if (!isOver() && !hasEnded && !endsByItself) {
                end("heal: " + step.id());
            }
        }
    }

    /**
     * A drain, with or without an end of the process; nothing but a restart takes it back. Or a
     * kill that the budget holds back.
     */
    private record Drained(TimelineStep step, boolean wasHeldBack) implements Fault {
        @Override
        public boolean isOver() {
            boolean isDown = wasHeldBack
                    && step.verb().endsAtOnce()
                    && RunningTest.here().run().keepsNode(step.id());
            return isGivenUp(step) || isDone(step) && !isDown && !isStarting();
        }

        /** Whether one of its nodes, which no later step has taken, is on its way to serve. */
        private boolean isStarting() {
            List<String> drained = new ArrayList<>(window(step).orElseThrow().machines());
            RunningTest.here().trace().begun().stream()
                    .dropWhile(one -> !one.id().equals(step.id()))
                    .skip(1)
                    .filter(later -> LEAVING.contains(later.verb().effect()))
                    .flatMap(later -> window(later).stream())
                    .forEach(later -> drained.removeAll(later.machines()));
            return nodes().filter(node -> drained.contains(node.name()))
                    .anyMatch(
                            node -> node.isRunning() && !node.isReady() && !node.isAskedToDrain());
        }

        @Override
        public void heal() {
            RunningTest test = RunningTest.here();
            boolean isHealable = step.verb().facts().takesFor();
            if (isGivenUp(step)) {
                return;
            }
            if (window(step).isEmpty()) {
                if (!isHealable) {
                    throw new TestMistake(
                            "the scenario's budget holds " + step.id() + " back, and a"
                                    + " drain is not given up: heal what it waits for, and await its end");
                }
                end("heal: " + step.id());
                return;
            }
            if (!isDone(step) && isHealable) {
                release(step.id());
                return;
            }
            long rounds = DrainOptions.DEFAULT.drainWait().toNanos() / STUCK_NANOS;
            // The last of several may have nobody left to give its leases to.
            for (int i = 0;
                    i < rounds
                            && !test.runUntil(() -> isDone(step), STUCK_NANOS, RunClock.LOOK_NANOS);
                    i++) {
                restartTaken(SimNode::isDrained);
            }
            restartTaken(SimNode::isDraining);
        }

        /** Those of its nodes that are down, or as far as {@code isDue} says. */
        private void restartTaken(Predicate<SimNode> isDue) {
            if (RunningTest.here().run().keepsNode(step.id())) {
                List<String> drained = window(step).orElseThrow().machines();
                restart(node ->
                        drained.contains(node.name()) && (!node.isRunning() || isDue.test(node)));
            }
        }
    }

    /** A node whose process a step has ended; what befalls its next one is not that step's. */
    private static final class Taken {
        private final SimNode node;
        /** Follows it, if it is moved to another machine. */
        private final Location location;

        /**
         * Whether another step has had it: since its end, or since the start of its next process.
         */
        private BooleanSupplier isTakenOver;

        private boolean hasStarted;

        Taken(SimNode node) {
            this.node = node;
            this.location = node.location();

            isTakenOver = node.isTakenOverFromNow();
            node.whenRunning(() -> {
                isTakenOver = node.isTakenOverFromNow();
                hasStarted = true;
            });
        }

        boolean isBack() {
            return node.isReady()
                    || location.machine().isReady()
                    || hasStarted && isTakenOver.getAsBoolean();
        }

        boolean isKept() {
            return !hasStarted && !isTakenOver.getAsBoolean();
        }
    }

    /**
     * Nodes whose processes ended at once; they stay down until somebody starts them.
     *
     * @param limited their step, if it has a {@code for}
     */
    private record Down(List<Taken> taken, Optional<String> limited) implements Fault {
        @Override
        public boolean isOver() {
            return taken.stream().allMatch(Taken::isBack);
        }

        @Override
        public void heal() {
            limited.ifPresent(RunChaos::release);
            restart(node -> !node.isRunning()
                    && taken.stream().anyMatch(one -> one.node == node && one.isKept()));
        }
    }
}
