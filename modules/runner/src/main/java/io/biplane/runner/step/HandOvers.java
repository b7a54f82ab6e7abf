package io.biplane.runner.step;

import io.biplane.base.id.RangeId;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.trace.StateChange;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.kernel.trace.TraceListener;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.SimNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Asks leases and leaderships to move, and tells when one has arrived or why it will not. */
public final class HandOvers implements TraceListener {
    /**
     * What has not arrived by then came to nothing. Our choice: a hand-over takes two ways over the
     * network.
     */
    private static final long ARRIVAL_NANOS = 10_000_000_000L;

    /**
     * For so long a holder that does not lead is asked again. Our choice; CockroachDB's
     * {@code AdminTransferLease} tries again, too.
     */
    private static final long ASKING_NANOS = 3_000_000_000L;

    private static final long ASKING_PAUSE_NANOS = 50_000_000L;

    private final Simulation simulation;
    private final List<Awaited> awaited = new ArrayList<>();

    /** Those of them whose holder did not lead when it was asked. */
    private final List<Awaited> early = new ArrayList<>();

    private HandOvers(Simulation simulation) {
        this.simulation = simulation;
    }

    /** Those of a simulation, whose changes of state it is told from now on. */
    public static HandOvers watching(Simulation simulation) {
        HandOvers handOvers = new HandOvers(simulation);
        simulation.trace().onStateChange(handOvers);
        return handOvers;
    }

    /** What is handed over. */
    public enum What {
        LEASE,
        LEADERSHIP
    }

    /** Is told what came of it. */
    public interface Listener {
        void arrived();

        /** Whoever has it keeps it. */
        void refused(String reason);

        /** @param when it had not come about, such as {@code in time} */
        void givenUp(String when);
    }

    /**
     * Something on its way.
     *
     * @param to where it is to arrive
     * @param sinceNanos when it was first asked for, by the simulation's time
     */
    private record Awaited(
            What what,
            RangeId range,
            SimNode to,
            long sinceNanos,
            Runnable asking,
            Listener listener) {
        /** The range among those of all clusters. */
        String name() {
            return SimClusters.beside(to.name(), range);
        }
    }

    /**
     * Asks for a hand-over. Tells the listener at the instant the node has it, or is refused it; or
     * when it is given up: after ten seconds, or as somebody asks for the same to go elsewhere, or
     * again.
     *
     * @param asking asks whoever has it now
     */
    public void ask(What what, RangeId range, SimNode to, Runnable asking, Listener listener) {
        String name = SimClusters.beside(to.name(), range);
        List<Awaited> overtaken =
                take(hope -> hope.what() == what && hope.name().equals(name));
        awaited.add(new Awaited(what, range, to, simulation.nowNanos(), asking, listener));
        overtaken.forEach(hope -> hope.listener().givenUp("before another step asked for it"));
        simulation.after(ARRIVAL_NANOS, this::expire);
        asking.run();
    }

    /** What arrives later comes for another reason. */
    private void expire() {
        take(hope -> simulation.nowNanos() - hope.sinceNanos() >= ARRIVAL_NANOS)
                .forEach(hope -> hope.listener().givenUp("in time"));
    }

    @Override
    public void onEvent(TraceEvent event) {
        if (awaited.isEmpty() || !(event instanceof TraceEvent.StateChanged changed)) {
            return;
        }
        StateChange change = changed.change();
        if (change instanceof KvServerChange.LeaseAcquired acquired) {
            arrived(What.LEASE, acquired.range(), changed);
        } else if (change instanceof KvServerChange.LeaderElected elected) {
            arrived(What.LEADERSHIP, elected.range(), changed);
        } else if (change instanceof KvServerChange.TransferRefused refused) {
            String name = SimClusters.beside(changed.host(), refused.range());
            awaited.stream()
                    .filter(hope -> hope.name().equals(name)
                            && hope.to().id().equals(Optional.of(refused.to())))
                    .toList()
                    .forEach(hope -> refused(hope, refused.reason()));
        }
    }

    /** To a holder that has just come to lead all others lag, until it has heard from them. */
    private void refused(Awaited hope, String reason) {
        if (reason.equals(KvServerChange.TransferRefused.NOT_LEADER)) {
            early.add(hope);
        }
        if (early.contains(hope) && simulation.nowNanos() - hope.sinceNanos() < ASKING_NANOS) {
            simulation.after(ASKING_PAUSE_NANOS, () -> {
                if (awaited.contains(hope)) {
                    hope.asking().run();
                }
            });
        } else {
            take(hope::equals).forEach(over -> over.listener().refused(reason));
        }
    }

    private void arrived(What what, RangeId range, TraceEvent.StateChanged changed) {
        take(hope -> hope.what() == what
                        && hope.range().equals(range)
                        && hope.to().name().equals(changed.host()))
                .forEach(hope -> hope.listener().arrived());
    }

    /** Those that the news is about; nobody waits for them any more. */
    private List<Awaited> take(Predicate<Awaited> isAbout) {
        List<Awaited> taken = awaited.stream().filter(isAbout).toList();
        awaited.removeAll(taken);
        early.removeAll(taken);
        return taken;
    }
}
