package io.biplane.runner.step;

import io.biplane.testbed.client.Loads;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.fault.Fault;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Watches whether other steps leave a fault of links any link to act on, for as long as it lasts.
 * Of two cuts the later one is hidden, so that one of them always counts.
 */
public final class CutLinks {
    private final SimClusters clusters;
    private final Function<List<String>, List<String>> clients;
    private final LongSupplier clock;
    /** In the order they were begun. */
    private final List<Watched> inForce = new ArrayList<>();

    /** Since when the same faults are in force. */
    private long sinceNanos;

    /** A fault of links, and what is known of it up to {@link #sinceNanos}. */
    public final class Watched {
        private final String stepId;
        private final Fault fault;
        private final boolean cuts;
        private final Set<String> hiddenBy = new TreeSet<>();
        private boolean hadLink;

        private Watched(String stepId, Fault fault, boolean cuts) {
            this.stepId = stepId;
            this.fault = fault;
            this.cuts = cuts;
        }

        /** Ids of the steps that have cut its links; none unless they cut all, all the time. */
        public List<String> hiddenBy() {
            catchUp();
            return hadLink ? List.of() : List.copyOf(hiddenBy);
        }
    }

    /** @param clients see {@link Loads#hostsOf} */
    public CutLinks(
            SimClusters clusters,
            Function<List<String>, List<String>> clients,
            LongSupplier clock) {
        this.clusters = clusters;
        this.clients = clients;
        this.clock = clock;
    }

    /**
     * A fault has just begun.
     *
     * @param cuts whether nothing passes its links
     */
    public Watched watch(String stepId, Fault fault, boolean cuts) {
        catchUp();
        Watched watched = new Watched(stepId, fault, cuts);
        inForce.add(watched);
        fault.onEnd(() -> {
            catchUp();
            inForce.remove(watched);
        });
        return watched;
    }

    /** Whether a step cuts the link from one machine to another now. */
    public boolean isCut(String from, String to) {
        return inForce.stream().anyMatch(one -> one.cuts && one.fault.isOn(from, to));
    }

    /** An instant is no time: one cut may end as the next begins. */
    private void catchUp() {
        if (clock.getAsLong() == sinceNanos) {
            return;
        }
        sinceNanos = clock.getAsLong();
        for (int i = 0; i < inForce.size(); i++) {
            Watched one = inForce.get(i);
            List<Watched> others = (one.cuts ? inForce.subList(0, i) : inForce)
                    .stream().filter(other -> other.cuts).toList();
            one.hadLink = one.hadLink
                    || others.isEmpty()
                    || clusters.all().stream().anyMatch(cluster -> hasLink(one, others, cluster));
        }
    }

    /** Only what has a node at one end carries anything. */
    private boolean hasLink(Watched one, List<Watched> cuts, SimCluster cluster) {
        List<String> nodes = cluster.nodes().stream().map(SimNode::name).toList();
        List<String> hosts = new ArrayList<>(nodes);
        hosts.addAll(clients.apply(nodes));
        return nodes.stream()
                .anyMatch(node -> hosts.stream()
                        .filter(host -> !host.equals(node))
                        .anyMatch(host ->
                                hasLink(one, cuts, node, host) || hasLink(one, cuts, host, node)));
    }

    private static boolean hasLink(Watched one, List<Watched> cuts, String from, String to) {
        if (!one.fault.isOn(from, to)) {
            return false;
        }
        List<String> by = cuts.stream()
                .filter(cut -> cut.fault.isOn(from, to))
                .map(cut -> cut.stepId)
                .toList();
        one.hiddenBy.addAll(by);
        return by.isEmpty();
    }
}
