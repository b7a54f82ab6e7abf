package io.biplane.testbed.runner.step;

import io.biplane.base.id.RangeId;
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

/**
 * Waits for leases and leaderships that were asked to move, and tells when one has arrived or why
 * it will not.
 */
public final class HandOvers implements TraceListener {
    private final List<Awaited> awaited = new ArrayList<>();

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
     * @param untilNanos by the simulation's time; what arrives later came for another reason
     */
    private record Awaited(
            What what, RangeId range, SimNode to, long untilNanos, Listener listener) {
        /** The range among those of all clusters. */
        String name() {
            return SimClusters.beside(to.name(), range);
        }
    }

    /**
     * Tells the listener at the instant the node has it, or is refused it; or when it is given up:
     * by {@link #expire}, or as somebody asks for the same to go elsewhere, or again.
     */
    public void await(What what, RangeId range, SimNode to, long untilNanos, Listener listener) {
        String name = SimClusters.beside(to.name(), range);
        List<Awaited> overtaken =
                take(hope -> hope.what() == what && hope.name().equals(name));
        awaited.add(new Awaited(what, range, to, untilNanos, listener));
        overtaken.forEach(hope -> hope.listener().givenUp("before another step asked for it"));
    }

    /** Gives up what was to arrive by now. */
    public void expire(long nowNanos) {
        take(hope -> hope.untilNanos() <= nowNanos)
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
            take(hope -> hope.name().equals(name)
                            && hope.to().id().equals(Optional.of(refused.to())))
                    .forEach(hope -> hope.listener().refused(refused.reason()));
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
        return taken;
    }
}
