package io.biplane.testbed.border;

import akka.actor.typed.ActorSystem;

import io.biplane.kernel.network.LinkSpec;
import io.biplane.kernel.sim.Host;
import io.biplane.kernel.sim.HostSpec;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.node.change.NodeChange;
import io.biplane.testbed.client.Loads;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.tap.Taps;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Where real sockets meet the simulated clusters. In virtual time there is one more machine,
 * {@value #HOST}, from which all clients seem to come.
 *
 * <p>Made once a session, live or replayed, before its first input; the simulation's thread.
 */
public final class Border {
    /** The machine that real clients seem to run on. */
    public static final String HOST = "outside";

    /** Name of the inbox's and the egress's channel. */
    public static final String CHANNEL = "sockets";

    /** Cores of the machine outside: enough never to matter. */
    private static final int CORES = 64;

    private final Simulation simulation;
    private final SimClusters clusters;
    private final Function<SimCluster, String> homes;
    private final Optional<Taps> taps;

    /** The actor systems that carry connections, by the names of their machines. */
    private final Map<String, ActorSystem<Outside.Command>> carriers = new TreeMap<>();

    /**
     * Adds the machine outside.
     *
     * @param link from and to all other machines
     * @param homes the virtual cluster whose health a cluster's load balancer asks for
     * @param taps follow all connections; empty if the clients pass their bytes through taps
     */
    public Border(
            SimClusters clusters,
            LinkSpec link,
            Function<SimCluster, String> homes,
            Optional<Taps> taps) {
        this.taps = taps;
        this.clusters = clusters;
        this.homes = homes;
        this.simulation = clusters.all().get(0).simulation();
        Host outside = simulation.addHost(HOST, HostSpec.defaults().cores(CORES));
        for (Host host : simulation.hosts()) {
            if (host != outside) {
                simulation.network().link(HOST, host.name(), Optional.of(link));
                simulation.network().link(host.name(), HOST, Optional.of(link));
            }
        }
        boot(outside, _ -> List.of());
        onProcess((node, isUp) -> {
            if (isUp) {
                simulation.after(
                        0,
                        () -> carriers.values()
                                .forEach(system -> system.tell(new Outside.StartedAnew(node))));
            }
        });
        simulation.trace().onStateChange(event -> {
            if (event instanceof TraceEvent.Fault fault && fault.endsProcess()) {
                carriers.remove(fault.host());
            }
        });
    }

    /**
     * Boots a machine with the process that carries the connections of its clients. Their input
     * goes to {@link #channelOf} the machine, and their output to {@link #onOutput}.
     *
     * @param nearest a cluster's nodes in groups of equal distance, the nearest first; empty if all
     *     are equally near
     */
    public void boot(Host host, Function<SimCluster, List<List<String>>> nearest) {
        Map<String, Outside.Backend> backends = new TreeMap<>();
        for (SimCluster cluster : clusters.all()) {
            backends.put(
                    balancerOf(cluster),
                    new Outside.Backend(
                            Loads.balancerOf(cluster),
                            homes.apply(cluster),
                            nearest.apply(cluster)));
        }
        ActorSystem<Outside.Command> system = host.boot(
                services -> Outside.create(services, simulation.egress(), backends, taps));
        carriers.put(host.name(), system);
        simulation
                .inbox()
                .onInput(channelOf(host.name()), input -> system.tell((BorderInput) input));
    }

    /** The inbox's channel for the sockets of a machine. */
    public static String channelOf(String host) {
        return host.equals(HOST) ? CHANNEL : CHANNEL + "." + host;
    }

    /**
     * Stands for a node at a load balancer's port: empty, or {@code standby.} beside another
     * cluster.
     */
    public static String balancerOf(SimCluster cluster) {
        return cluster.fullName("");
    }

    /** Whether a port's node is a {@link #balancerOf}. */
    public static boolean isBalancer(String node) {
        return node.isEmpty() || node.endsWith(".");
    }

    /** Has somebody take what the simulation says to sockets; he must return at once. */
    public void onOutput(Consumer<BorderOutput> taker) {
        simulation.egress().onOutput(CHANNEL, output -> taker.accept((BorderOutput) output));
    }

    /**
     * Tells whenever a node's process has come up, and when it is gone.
     *
     * @param listener is given the machine's name; must not change the simulation but by events
     */
    public void onProcess(BiConsumer<String, Boolean> listener) {
        simulation.trace().onStateChange(event -> {
            if (clusters.on(event.host()).isEmpty()) {
                return;
            }
            if (event instanceof TraceEvent.StateChanged changed
                    && changed.change() instanceof NodeChange.NodeBooted) {
                listener.accept(event.host(), true);
            } else if (event instanceof TraceEvent.Fault fault && fault.endsProcess()) {
                listener.accept(event.host(), false);
            }
        });
    }
}
