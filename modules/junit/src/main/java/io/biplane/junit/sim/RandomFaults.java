package io.biplane.junit.sim;

import io.biplane.base.random.SimRandom;
import io.biplane.jdbc.thread.Turns;
import io.biplane.jdbc.thread.Waits;
import io.biplane.junit.shrink.TestTrace;
import io.biplane.runner.api.StepOutcome;
import io.biplane.scenario.timeline.InstanceFault;
import io.biplane.testbed.border.Border;
import io.biplane.testbed.cluster.Availability;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.tap.ConnectionFault;
import io.biplane.testbed.tap.ConnectionLog;
import io.biplane.testbed.tap.Taps;
import io.biplane.testbed.tap.Write;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Injects the faults of a {@link RandomPlan}.
 *
 * <p>A fault's place is a number of successful commits, which a retried transaction does not
 * change. So the others stay at their transactions when shrinking omits one. A fault that may not
 * strike at its place is skipped, and is no step.
 */
@NullMarked
final class RandomFaults implements Fault {
    private static final String CLAIM = "chaos.random() injected a fault. Its faults strike"
            + " transactions that write: call it before those, or use more seeds";

    /** Retry libraries make three attempts by default, so the third must succeed. */
    private static final int STRIKES_MAX = 2;

    /** Our choice: longer than three attempts with their back-off. */
    private static final long WINDOW_NANOS = 10_000_000_000L;

    /**
     * No fault follows a node's for so long. Our choice: its outage, a failover and the retries.
     */
    private static final long RECOVERY_NANOS = 30_000_000_000L;

    /** No fault follows the end of an instance's for so long. Our choice: time for its factory. */
    private static final long RESTART_NANOS = 5_000_000_000L;

    private static final int NODES_MIN = 3;

    /** Of the faults of a test with a changefeed, the share that restart it. Our choice. */
    private static final double RESTART_SHARE = 1.0 / 3;

    private final RunningTest test;
    private final Turns turns;
    private final Taps taps;
    private final ConnectionReport report;
    private final ConnectionSteps steps;
    private final RandomPlan plan;
    private final CommitCount commits;

    /** Whether this run only counts, and injects nothing. */
    private final boolean isCounting;

    /** Those at the current number of commits, and earlier ones that are still under way. */
    private final List<ConnectionFault> armed = new ArrayList<>();

    private final List<Long> struckAtNanos = new ArrayList<>();
    private final List<Fault> outages = new ArrayList<>();

    private RandomPlan.Entry next;

    /** How many commits have succeeded while it was on. */
    private long place;

    /** The {@link #place} at which {@link #next} is armed. */
    private long nextPlace;

    private long calmUntilNanos;
    private boolean isOn;
    private boolean isOutageStarting;
    private boolean isRestartStarting;

    RandomFaults(
            RunningTest test,
            RandomPlan plan,
            CommitCount commits,
            Turns turns,
            Taps taps,
            ConnectionReport report,
            ConnectionSteps steps) {
        this.test = test;
        this.turns = turns;
        this.taps = taps;
        this.report = report;
        this.steps = steps;
        this.plan = plan;
        this.next = plan.next();
        this.nextPlace = next.gap();
        this.commits = commits;
        this.isCounting = !commits.isKnown();
        taps.onCommitted(this::onCommitted);
    }

    private void onCommitted() {
        if (isOn) {
            commits.saw(++place);
        }
        armDue();
    }

    void start() {
        if (!isOn) {
            isOn = true;
            test.claims().add(CLAIM, false);
            commits.saw(place);
            armDue();
        }
    }

    /** Injects no more faults. */
    void stop() {
        isOn = false;
        armDue();
    }

    private void armDue() {
        armed.forEach(ConnectionFault::withdraw);
        armed.removeIf(fault -> !fault.isUnderWay());
        while (isOn && !isCounting && nextPlace == place) {
            String id = TestTrace.randomStep(next.number());
            if (test.trace().typed(id, "").isPresent()) {
                armed.add(fault(id, next));
                taps.arm(armed.getLast());
            }
            next = plan.next();
            nextPlace += next.gap();
        }
    }

    private ConnectionFault fault(String id, RandomPlan.Entry entry) {
        if (Changefeeds.mayRun(test)) {
            // A stream per step, which a test without a feed does not draw from.
            SimRandom random =
                    test.run().clusters().all().getFirst().simulation().random("application." + id);
            if (random.chance(RESTART_SHARE)) {
                long delayNanos = random.between(
                        Changefeeds.SENDING_NANOS / 2, 2 * Changefeeds.SENDING_NANOS);
                return new ConnectionFault(
                        ConnectionFault.Kind.BEFORE_COMMIT,
                        _ -> !isRestartStarting,
                        0,
                        _ -> beginRestart(id, delayNanos));
            }
        }
        if (entry.ofInstance().isPresent() && !Instances.here().all().isEmpty()) {
            return ofInstance(id, entry.ofInstance().get());
        }
        return switch (entry.kind()) {
            case LOSE_COMMIT_REPLY ->
                ofConnection(id, ConnectionFault.Kind.LOSE_COMMIT_REPLY, _ -> true);
            case FAIL_COMMIT -> ofConnection(id, ConnectionFault.Kind.FAIL_COMMIT, _ -> true);
            case DROP_AT_WRITE -> ofConnection(id, ConnectionFault.Kind.DROP_CONNECTION, _ -> true);
            case DROP_AT_COMMIT ->
                ofConnection(id, ConnectionFault.Kind.DROP_CONNECTION, Write::isCommit);
            case KILL, PAUSE, STOP ->
                new ConnectionFault(
                        ConnectionFault.Kind.BEFORE_COMMIT,
                        write ->
                                mayStrike(0) && spareCluster(write.connection()).isPresent(),
                        0,
                        connection -> beginOutage(id, entry, connection));
        };
    }

    private ConnectionFault ofInstance(String id, RandomPlan.OfInstance planned) {
        ConnectionFault.Kind moment = planned.isBefore()
                ? ConnectionFault.Kind.BEFORE_COMMIT
                : ConnectionFault.Kind.AFTER_COMMIT;
        Consumer<ConnectionLog> listener = connection -> {
            InstanceFault verb = InstanceSteps.verb(
                    planned.kind(),
                    Instances.here().named(connection.instance().orElseThrow()),
                    planned.amount());
            calmUntilNanos = test.nowNanos() + planned.forNanos() + RESTART_NANOS;
            test.claims().add(CLAIM, true);
            steps.expect();
            report.struck(id, connection);
            outages.add(InstanceSteps.begin(
                    test,
                    id,
                    InstanceSteps.atCommit(verb, moment),
                    OptionalLong.of(planned.forNanos())));
            test.awaitStep();
        };
        return new ConnectionFault(
                moment,
                write -> write.connection().instance().isPresent() && mayStrike(STRIKES_MAX - 1),
                0,
                listener);
    }

    private ConnectionFault ofConnection(
            String id, ConnectionFault.Kind kind, Predicate<Write> aim) {
        Consumer<ConnectionLog> listener = connection -> {
            struckAtNanos.add(test.nowNanos());
            test.claims().add(CLAIM, true);
            steps.struck(id, ConnectionSteps.factsOf(kind), connection);
        };
        return new ConnectionFault(
                kind, write -> aim.test(write) && mayStrike(STRIKES_MAX - 1), 0, listener);
    }

    /** @param othersMax how many other faults may have struck of late */
    private boolean mayStrike(int othersMax) {
        long now = test.nowNanos();
        long others = armed.stream().filter(ConnectionFault::isUnderWay).count()
                + struckAtNanos.reversed().stream()
                        .takeWhile(nanos -> now - nanos < WINDOW_NANOS)
                        .count();
        return now >= calmUntilNanos && others <= othersMax;
    }

    /** The cluster of a connection, if neither the application nor the test needs all its nodes. */
    private Optional<SimCluster> spareCluster(ConnectionLog connection) {
        long endNanos = test.nowNanos() + RECOVERY_NANOS;
        boolean hasTime = endNanos < test.run().scenario().horizonNanos()
                && RunLoad.endBefore(endNanos, test.run().scenario().loads()).isEmpty();
        return test.run().clusters().all().stream()
                .filter(_ -> hasTime && !test.usesSql())
                .filter(cluster -> Border.balancerOf(cluster).equals(connection.port()))
                .filter(cluster -> Availability.members(cluster).size() >= NODES_MIN)
                .filter(cluster -> Availability.unavailable(cluster).isEmpty())
                .filter(cluster -> Availability.members(cluster).stream()
                        .allMatch(node -> node.isReady() && !node.isAskedToDrain()))
                .findFirst();
    }

    private void beginOutage(String id, RandomPlan.Entry entry, ConnectionLog connection) {
        RandomPlan.Outage outage = entry.outage();
        calmUntilNanos = test.nowNanos() + RECOVERY_NANOS;
        turns.spawnForTest("chaos-" + id, () -> {
            Waits.uninterruptibly("the moment of a fault", () -> !isOn, outage.delayNanos());
            spareCluster(connection).filter(_ -> isOn).ifPresent(cluster -> {
                List<SimNode> nodes = Availability.members(cluster);
                SimNode node = report.nodeOf(connection)
                        .filter(_ -> outage.isOfGateway())
                        .orElse(nodes.get(outage.node() % nodes.size()));
                String step = entry.kind().name().toLowerCase(Locale.ROOT) + ": " + node.name()
                        + ", for: " + outage.millis() + "ms";
                test.claims().add(CLAIM, true);
                steps.expect();
                isOutageStarting = true;
                // The seed chose the moment, so another fault or the test's end may cut it short.
                outages.add(RunChaos.inject(test, id, step, StepOutcome.Ending.values()));
                isOutageStarting = false;
            });
        });
    }

    /** It breaks no transaction, so it does not count against {@link #STRIKES_MAX}. */
    private void beginRestart(String id, long delayNanos) {
        isRestartStarting = true;
        turns.spawnForTest("chaos-" + id, () -> {
            Waits.uninterruptibly("the moment of a fault", () -> !isOn, delayNanos);
            if (isOn && !Changefeeds.running(test).isEmpty()) {
                test.claims().add(CLAIM, true);
                steps.expect();
                Changefeeds.restart(test, id);
            }
            isRestartStarting = false;
        });
    }

    @Override
    public boolean isOver() {
        return !isOn && !isOutageStarting && outages.stream().allMatch(Fault::isOver);
    }

    @Override
    public void heal() {
        stop();
        Waits.uninterruptibly("a fault to begin", () -> !isOutageStarting, Waits.FOREVER);
        List.copyOf(outages).forEach(Fault::heal);
    }
}
