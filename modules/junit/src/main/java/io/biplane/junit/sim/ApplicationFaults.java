package io.biplane.junit.sim;

import io.biplane.base.random.SimRandom;
import io.biplane.jdbc.tap.ConnectionFault;
import io.biplane.jdbc.tap.ConnectionLog;
import io.biplane.jdbc.tap.Taps;
import io.biplane.jdbc.thread.Turns;
import io.biplane.jdbc.thread.Waits;
import io.biplane.junit.instance.TestMistake;
import io.biplane.junit.shrink.TestTrace;
import io.biplane.kernel.sim.Simulation;
import io.biplane.runner.api.StepOutcome;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.scenario.timeline.ApplicationFault;
import io.biplane.scenario.timeline.StepTrigger;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.scenario.timeline.VerbFacts;
import io.biplane.testbed.cluster.SimNode;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * The faults that wait for a weak moment of the application. Each gets its step's id when the test
 * asks for it, and joins the timeline when it strikes.
 */
@NullMarked
final class ApplicationFaults {
    /** A drain is maintenance, and the timeline does not count it as a fault. */
    private static final VerbFacts DRAIN = new VerbFacts(
            "drain_under_idle_connection", VerbFacts.Course.MOMENT, false, VerbFacts.Effect.NONE);

    private final RunningTest test;
    private final Simulation simulation;
    private final Turns turns;
    private final Taps taps;
    private final ConnectionReport report;
    private final List<Armed> armed = new ArrayList<>();

    ApplicationFaults(
            RunningTest test,
            Simulation simulation,
            Turns turns,
            Taps taps,
            ConnectionReport report) {
        this.test = test;
        this.simulation = simulation;
        this.turns = turns;
        this.taps = taps;
        this.report = report;
    }

    /** Those of the calling thread's test, for a call of {@link Chaos} with this argument. */
    static ApplicationFaults here(String method, int among) {
        Application application = Application.current();
        if (application == null) {
            throw RunningTest.mistake(new TestMistake(method + " strikes a JDBC connection, and"
                    + " this test has none: give it a parameter of type DataSource or Database"));
        }
        if (among < 1) {
            throw RunningTest.mistake(new TestMistake(method + "(" + among + "): the argument is"
                    + " the number of candidates for the seed to choose from, so pass at least 1"));
        }
        return application.faults();
    }

    /** Arms a fault for one of the next {@code among} statements that suit it. */
    Fault atStatement(ConnectionFault.Kind kind, int among) {
        VerbFacts facts = new VerbFacts(
                kind.name().toLowerCase(Locale.ROOT),
                VerbFacts.Course.MOMENT,
                true,
                VerbFacts.Effect.NONE);
        return arm(facts, fault -> {
            int skips = fault.random.nextInt(among);
            ConnectionFault waiting = new ConnectionFault(kind, skips, fault::struck);
            fault.withdrawal = waiting::withdraw;
            String unit = kind == ConnectionFault.Kind.DROP_CONNECTION ? "statement" : "commit";
            fault.awaited = among == 1
                    ? "the next " + unit
                    : unit + " " + (skips + 1) + " of the next " + among;
            taps.arm(waiting);
        });
    }

    /** Arms a drain for the first idle connection after fewer than {@code among} commits. */
    Fault drainUnderIdleConnection(int among) {
        return arm(DRAIN, fault -> {
            int skips = fault.random.nextInt(among);
            long due = taps.commitCount() + skips;
            fault.awaited = "an idle connection" + (skips == 0 ? "" : " after commit " + skips);
            turns.spawn("chaos-" + fault.id, () -> {
                Waits.uninterruptibly(
                        "an idle connection",
                        () -> !fault.isPending
                                || taps.commitCount() >= due && !drainable().isEmpty(),
                        Waits.FOREVER);
                if (fault.isPending) {
                    List<ConnectionLog> idle = drainable();
                    fault.drain(idle.get(fault.random.nextInt(idle.size())));
                }
            });
        });
    }

    private List<ConnectionLog> drainable() {
        return taps.idle().stream()
                .filter(connection -> report.nodeOf(connection)
                        .filter(node -> node.isReady() && !node.isAskedToDrain())
                        .isPresent())
                .toList();
    }

    private Fault arm(VerbFacts facts, Consumer<Armed> arming) {
        String id = test.trace().nextStep();
        if (test.trace().typed(id, facts.word()).isEmpty()) {
            return RunChaos.leftOut(test);
        }
        Armed fault = new Armed(id, facts);
        armed.add(fault);
        arming.accept(fault);
        test.runUntil(test.nowNanos() + TestTrace.STEP_NANOS);
        return fault;
    }

    /** Withdraws the faults that have not struck. */
    void withdrawAll() {
        armed.forEach(fault -> fault.withdraw("it was healed"));
    }

    /** Records the faults that never struck. Called after the application's threads have ended. */
    void end() {
        armed.forEach(fault -> fault.withdraw("the test ended"));
        if (!armed.isEmpty() && !test.hasCrashed()) {
            // A step fires only when time passes.
            test.simulate(() -> test.run().runUntil(test.nowNanos() + TestTrace.STEP_NANOS));
        }
    }

    /** One fault, from the test's call on. */
    private final class Armed implements Fault {
        private final String id;
        private final VerbFacts facts;

        /** A stream per step, so that omitting one fault does not change the others' choices. */
        private final SimRandom random;

        private String awaited = "";
        private Runnable withdrawal = () -> {};
        private boolean isPending = true;
        private boolean isDrainStarting;
        private @Nullable Fault drain;

        Armed(String id, VerbFacts facts) {
            this.id = id;
            this.facts = facts;
            this.random = simulation.random("application." + id);
        }

        void struck(ConnectionLog connection) {
            report.struck(id, connection);
            record(true, report.nameOf(connection));
        }

        void drain(ConnectionLog connection) {
            SimNode node = report.nodeOf(connection).orElseThrow();
            isPending = false;
            isDrainStarting = true;
            claimIdleConnection(true);
            report.struckIdle(id, connection);
            // The seed chose the moment, so another fault or the test's end may cut it short.
            drain = RunChaos.inject(test, id, "drain: " + node.name(), StepOutcome.Ending.values());
            isDrainStarting = false;
        }

        void withdraw(String event) {
            if (isPending) {
                withdrawal.run();
                claimIdleConnection(false);
                record(false, event + " before " + awaited);
                test.run().excuse(id, StepOutcome.Ending.NO_EFFECT);
            }
        }

        /** The other faults get such a claim as steps of the timeline. */
        private void claimIdleConnection(boolean isFound) {
            if (facts.equals(DRAIN)) {
                test.claims().add("the test's " + DRAIN.word() + " took effect", isFound);
            }
        }

        private void record(boolean hasStruck, String detail) {
            isPending = false;
            test.run()
                    .begin(test.trace()
                            .begins(new TimelineStep(
                                    id,
                                    id,
                                    new StepTrigger.At(test.nowNanos()),
                                    new ApplicationFault(facts, hasStruck, detail),
                                    OptionalLong.empty(),
                                    new SourcePosition("Chaos", 1, 1, ""))));
        }

        @Override
        public boolean isOver() {
            return !isPending && !isDrainStarting && (drain == null || drain.isOver());
        }

        @Override
        public void heal() {
            withdraw("it was healed");
            Waits.uninterruptibly("a drain to begin", () -> !isDrainStarting, Waits.FOREVER);
            if (drain != null) {
                drain.heal();
            }
        }
    }
}
