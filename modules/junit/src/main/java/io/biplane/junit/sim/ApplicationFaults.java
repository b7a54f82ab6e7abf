package io.biplane.junit.sim;

import io.biplane.base.random.SimRandom;
import io.biplane.jdbc.thread.Turns;
import io.biplane.jdbc.thread.Waits;
import io.biplane.junit.instance.TestMistake;
import io.biplane.kernel.sim.Simulation;
import io.biplane.runner.api.StepOutcome;
import io.biplane.scenario.timeline.InstanceFault;
import io.biplane.scenario.timeline.VerbFacts;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.tap.ConnectionFault;
import io.biplane.testbed.tap.ConnectionLog;
import io.biplane.testbed.tap.Taps;
import io.biplane.testbed.tap.Write;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The faults that wait for a weak moment of the application. Each gets its step's id when the test
 * asks for it, and joins the timeline when it strikes.
 */
@NullMarked
final class ApplicationFaults {
    /** A drain is maintenance, and the timeline does not count it as a fault. */
    private static final VerbFacts DRAIN = new VerbFacts(
            "drain_under_idle_connection", VerbFacts.Course.MOMENT, false, VerbFacts.Effect.NONE);

    private static final String HEALED = "it was healed";

    private final RunningTest test;
    private final Simulation simulation;
    private final Turns turns;
    private final Taps taps;
    private final ConnectionReport report;
    private final ConnectionSteps steps;
    private final List<Armed> armed = new ArrayList<>();
    private CommitCount commits = new CommitCount();
    private @Nullable RandomFaults randomFaults;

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
        this.steps = new ConnectionSteps(test, report);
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

    /**
     * Arms a fault for one of the next {@code among} statements that suit it.
     *
     * @param table to which their transactions must write; empty for any
     */
    Fault atStatement(ConnectionFault.Kind kind, Optional<String> table, int among) {
        return atStatement(
                ConnectionSteps.factsOf(kind), kind, table, among, _ -> true, Armed::struck);
    }

    /**
     * Arms the fault that is called next, for one of the next {@code among} commits of its
     * instance.
     */
    InstanceFaults atCommit(ConnectionFault.Kind moment, Optional<String> table, int among) {
        Runnable finish = test.unfinished("beforeCommit(…) or afterCommit(…) alone injects nothing:"
                + " add a fault, such as .kill(app)");
        return new InstanceFaultCalls() {
            @Override
            Fault inject(InstanceFault verb, OptionalLong forNanos) {
                finish.run();
                Optional<String> name =
                        Optional.of(Instances.here().on(verb.host()).name());
                return atStatement(
                        verb.facts(),
                        moment,
                        table,
                        among,
                        connection -> connection.instance().equals(name),
                        (fault, connection) -> fault.strikeInstance(
                                InstanceSteps.atCommit(verb, moment), forNanos, connection));
            }
        };
    }

    private Fault atStatement(
            VerbFacts facts,
            ConnectionFault.Kind kind,
            Optional<String> table,
            int among,
            Predicate<ConnectionLog> isAimedAt,
            BiConsumer<Armed, ConnectionLog> strike) {
        Optional<String> name = table.map(Write::tableName);
        if (name.filter(String::isEmpty).isPresent()) {
            throw RunningTest.mistake(new TestMistake("'" + table.orElseThrow()
                    + "' is not a table's name: write one such as \"orders\", or leave it out"));
        }
        return arm(facts, fault -> {
            int skips = fault.random.nextInt(among);
            ConnectionFault waiting = new ConnectionFault(
                    kind,
                    write -> isAimedAt.test(write.connection())
                            && name.stream().allMatch(write.tables()::contains),
                    skips,
                    connection -> strike.accept(fault, connection));
            fault.waiting = waiting;
            fault.table = name;
            String unit = kind == ConnectionFault.Kind.DROP_CONNECTION ? "statement" : "commit";
            fault.awaited = among == 1
                    ? "the next " + unit
                    : unit + " " + (skips + 1) + " of the next " + among;
            taps.arm(waiting);
        });
    }

    /** Whether the test has asked for any. */
    boolean hasAny() {
        return !armed.isEmpty() || randomFaults != null;
    }

    /** Makes a step of a fault that is armed elsewhere, when it strikes a connection. */
    Consumer<ConnectionLog> stepOf(String word) {
        return connection ->
                steps.struck(test.trace().nextStep(), ConnectionSteps.factsOf(word), connection);
    }

    /** Sets the test's number of commits for {@link #random}. */
    void spreadOver(CommitCount count) {
        commits = count;
    }

    /** Lets the seed choose faults from now on. */
    Fault random() {
        if (randomFaults == null) {
            randomFaults = new RandomFaults(
                    test,
                    new RandomPlan(
                            simulation.random("application.faults"),
                            simulation.random("application.instance-faults"),
                            RandomPlan.firstGap(
                                    test.run().scenario().seed(),
                                    commits.known().orElse(0))),
                    commits,
                    turns,
                    taps,
                    report,
                    steps);
        }
        randomFaults.start();
        return randomFaults;
    }

    /** Ends {@link #random}; the faults that it has begun go on. */
    void stopRandom() {
        if (randomFaults != null) {
            randomFaults.stop();
        }
    }

    /** Arms a drain for the first idle connection after fewer than {@code among} commits. */
    Fault drainUnderIdleConnection(int among) {
        return arm(DRAIN, fault -> {
            int skips = fault.random.nextInt(among);
            long due = taps.commitCount() + skips;
            fault.awaited = "an idle connection" + (skips == 0 ? "" : " after commit " + skips);
            turns.spawnForTest("chaos-" + fault.id, () -> {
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
        test.awaitStep();
        return fault;
    }

    /** Withdraws the faults that have not struck. */
    void withdrawAll() {
        stopRandom();
        armed.forEach(fault -> fault.withdraw(HEALED));
    }

    /** Keeps the faults that wait from striking what runs after the test. */
    void expire() {
        armed.forEach(fault -> fault.withdraw("the test ended"));
    }

    /** Records the faults that never struck. Called after the application's threads have ended. */
    void end() {
        armed.forEach(fault -> fault.miss("the test ended"));
        steps.end();
    }

    /** One fault, from the test's call on. */
    private final class Armed implements Fault {
        private final String id;
        private final VerbFacts facts;

        /** A stream per step, so that omitting one fault does not change the others' choices. */
        private final SimRandom random;

        private String awaited = "";
        private Optional<String> table = Optional.empty();
        private @Nullable ConnectionFault waiting;
        private boolean isPending = true;
        private boolean isDrainStarting;

        /** What goes on after it has struck. */
        private @Nullable Fault lasting;

        Armed(String id, VerbFacts facts) {
            this.id = id;
            this.facts = facts;
            this.random = simulation.random("application." + id);
        }

        void struck(ConnectionLog connection) {
            isPending = false;
            claim(true);
            steps.struck(id, facts, connection);
        }

        void drain(ConnectionLog connection) {
            SimNode node = report.nodeOf(connection).orElseThrow();
            isPending = false;
            isDrainStarting = true;
            claim(true);
            steps.expect();
            report.struckIdle(id, connection);
            // The seed chose the moment, so another fault or the test's end may cut it short.
            lasting =
                    RunChaos.inject(test, id, "drain: " + node.name(), StepOutcome.Ending.values());
            isDrainStarting = false;
        }

        /** Runs on the thread that commits, which goes on only if the fault lets it. */
        void strikeInstance(InstanceFault verb, OptionalLong forNanos, ConnectionLog connection) {
            isPending = false;
            claim(true);
            steps.expect();
            report.struck(id, connection);
            lasting = InstanceSteps.begin(test, id, verb, forNanos);
            test.awaitStep();
        }

        void withdraw(String event) {
            if (waiting != null) {
                waiting.withdraw();
            }
            if (waiting == null || !waiting.isUnderWay()) {
                miss(event);
            }
        }

        void miss(String event) {
            if (isPending) {
                isPending = false;
                claim(false);
                String aim = table.map(name -> " that writes to " + name + "; tables written: "
                                + taps.writtenTables())
                        .orElse("");
                steps.missed(id, facts, event + " before " + awaited + aim);
            }
        }

        /** Adds to the claim that each verb of the timeline's faults gets. */
        private void claim(boolean hasStruck) {
            String fault = "the test's " + facts.word();
            if (facts.equals(DRAIN)) {
                test.claims().add(fault + " took effect", hasStruck);
            }
            table.ifPresent(name -> test.claims()
                    .add(fault + " met a transaction that writes to '" + name + "'", hasStruck));
        }

        @Override
        public boolean isOver() {
            return !isPending && !isDrainStarting && (lasting == null || lasting.isOver());
        }

        @Override
        public void heal() {
            withdraw(HEALED);
            Waits.uninterruptibly("a drain to begin", () -> !isDrainStarting, Waits.FOREVER);
            if (lasting != null) {
                lasting.heal();
            }
        }
    }
}
