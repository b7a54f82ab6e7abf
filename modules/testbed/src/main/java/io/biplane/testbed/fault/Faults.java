package io.biplane.testbed.fault;

import io.biplane.base.random.Latency;
import io.biplane.base.random.SimRandom;
import io.biplane.kernel.disk.Damage;
import io.biplane.kernel.fault.HostFault;
import io.biplane.kernel.network.ActiveRule;
import io.biplane.kernel.network.Network;
import io.biplane.kernel.network.PacketVerdict;
import io.biplane.kernel.sim.Simulation;
import io.biplane.node.files.ObjectStore;
import io.biplane.testbed.cluster.NodeVolume;
import io.biplane.testbed.strike.Strike;
import io.biplane.testbed.tap.ConnectionFault;
import io.biplane.testbed.tap.Taps;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Begins faults of machines and of the network between them, by the machines' names. */
public final class Faults {
    private final Simulation simulation;
    /** In the order they were begun. */
    private final List<Fault> inForce;

    private final List<GarbageCollections> collectors;
    /** What the streams that faults draw from are called after; empty: after nobody. */
    private final String owner;

    /** None yet. Faults begun elsewhere, on a host or on the network itself, are not known here. */
    public Faults(Simulation simulation) {
        this(simulation, new ArrayList<>(), new ArrayList<>(), "");
    }

    private Faults(
            Simulation simulation,
            List<Fault> inForce,
            List<GarbageCollections> collectors,
            String owner) {
        this.collectors = collectors;
        this.simulation = simulation;
        this.inForce = inForce;
        this.owner = owner;
    }

    /**
     * The same faults, of which those begun here draw from streams of their own: what others draw,
     * or that they are not there, shifts nothing.
     *
     * @param owner such as the id of a step
     */
    public Faults of(String owner) {
        return new Faults(simulation, inForce, collectors, owner);
    }

    private SimRandom random(String what) {
        return simulation.random("fault." + what + (owner.isEmpty() ? "" : "." + owner));
    }

    /**
     * The same fault on each of these machines.
     *
     * @throws IllegalArgumentException when a machine does not exist or none is named
     */
    public Fault begin(HostFault what, List<String> hosts) {
        Fault fault = new Fault(simulation, what + " on " + String.join(",", hosts));
        hosts.stream().map(simulation::host).toList().forEach(host -> {
            var active = host.begin(what).onEnd(fault::ruleEnded);
            fault.consistsOf(active::end);
        });
        return begun(fault);
    }

    /**
     * A machine's process is gone. The caller ends the process, and starts the next one
     * {@link Fault#onEnd at the end}.
     */
    public Fault down(String host) {
        Fault fault = new Fault(simulation, "down " + host);
        fault.consistsOf(() -> {
            if (fault.isInForce()) {
                fault.ruleEnded();
            }
        });
        return begun(fault);
    }

    /**
     * One actor of each of these machines takes no message.
     *
     * @param path in its actor system: {@code /user/liveness}; there has to be one of that path
     */
    public Fault stallActor(List<String> hosts, String path) {
        return begin(new HostFault.StalledActor(path), hosts);
    }

    /** Whether the process on a machine has an actor of that path. */
    public boolean hasActor(String host, String path) {
        return simulation.host(host).hasActor(path);
    }

    /**
     * No packet passes between any two of the sides; machines that no side names reach everybody.
     */
    public Fault partition(List<List<String>> sides) {
        List<ActiveRule> rules = new ArrayList<>();
        for (int i = 0; i < sides.size(); i++) {
            for (int j = i + 1; j < sides.size(); j++) {
                rules.add(network().partition(sides.get(i), sides.get(j)));
            }
        }
        return begun("partition " + sides, rules);
    }

    /** What one side sends to the other is lost; the way back is open. */
    public Fault oneWay(List<String> from, List<String> to) {
        return begun("one_way " + from + " > " + to, List.of(network().oneWay(from, to)));
    }

    /** What goes between two sides, both ways, waits, and arrives at once when this ends. */
    public Fault holdPackets(List<String> one, List<String> other) {
        return begun("hold_packets " + one + " | " + other, List.of(network().hold(one, other)));
    }

    /**
     * The connections that two sides have vanish on the way, and neither end is told. Nothing ends
     * it: there will be others.
     */
    public void dropConnections(List<String> one, List<String> other) {
        network().forgetConnections(one, other);
    }

    /** No packet passes between each of these machines and any other. */
    public Fault isolate(List<String> hosts) {
        return begun("isolate " + hosts, hosts.stream().map(network()::isolate).toList());
    }

    /**
     * Each machine reaches its nearest neighbours in its ring alone.
     *
     * @param rings each in its order; of fewer than four machines none is cut off
     */
    public Fault partitionRings(List<List<String>> rings) {
        Set<String> cut = new TreeSet<>();
        for (List<String> ring : rings) {
            ring.forEach(from -> ring.stream()
                    .filter(to -> ringCuts(ring, from, to))
                    .forEach(to -> cut.add(from + ">" + to)));
        }
        String name = rings.stream()
                .map(ring -> String.join(",", ring))
                .collect(Collectors.joining("|", "partition_ring(", ")"));
        return begun(
                name,
                List.of(network().lose(name, (from, to) -> cut.contains(from + ">" + to) ? 1 : 0)));
    }

    /**
     * Whether a ring cuts two machines apart. Each reaches its nearest neighbours alone: as few as
     * make a majority with itself.
     *
     * @param ring machines in its order
     */
    public static boolean ringCuts(List<String> ring, String one, String other) {
        int reach = (ring.size() / 2 + 1) / 2; // to each side: a majority less one, halved
        int distance = Math.abs(ring.indexOf(one) - ring.indexOf(other));
        return ring.contains(one)
                && ring.contains(other)
                && Math.min(distance, ring.size() - distance) > reach;
    }

    /**
     * Work takes longer, and again and again the process stands still to collect garbage.
     *
     * @param pause drawn for each collection
     * @param interval drawn for each time between two
     * @param factor how many times as long all work takes
     */
    public Fault pressHeap(
            List<String> hosts, Latency.Uniform pause, Latency.Uniform interval, double factor) {
        Fault fault = begin(new HostFault.SlowCpu(factor), hosts);
        List<GarbageCollections> collections = hosts.stream()
                .map(simulation::host)
                .map(host -> new GarbageCollections(
                        simulation, host, pause, interval, random("collections." + host.name())))
                .toList();
        collectors.addAll(collections);
        fault.actsOnlyIf(
                () -> factor > 1 || collections.stream().anyMatch(GarbageCollections::hasStopped));
        return fault.onEnd(() -> {
            collections.forEach(GarbageCollections::end);
            collectors.removeAll(collections);
        });
    }

    /** Whether a machine stands still now for a collection of {@link #pressHeap}. */
    public boolean isCollecting(String host) {
        return collectors.stream().anyMatch(collector -> collector.isStopping(host));
    }

    /** What goes between two sides, both ways, is late, lost, damaged or held up. */
    public Fault slowNetwork(List<String> one, List<String> other, Impairment impairment) {
        Set<String> left = new TreeSet<>(one);
        Set<String> right = new TreeSet<>(other);
        BiPredicate<String, String> isAcross =
                (from, to) -> left.contains(from) && right.contains(to)
                        || right.contains(from) && left.contains(to);
        String sides = "(" + left + "," + right + ")";
        String name = "slow_network" + sides;
        List<ActiveRule> rules = new ArrayList<>();
        double loss = impairment.lossFraction();
        Optional<Bursts> bursts = impairment.burstNanos() > 0 && loss > 0 && loss < 1
                ? Optional.of(
                        new Bursts(simulation, random("bursts"), loss, impairment.burstNanos()))
                : Optional.empty();
        if (loss > 0) {
            rules.add(network().lose(name + " loss " + text(loss), (from, to) -> {
                if (!isAcross.test(from, to)) {
                    return 0;
                }
                return bursts.map(times -> times.isBad() ? 1.0 : 0.0).orElse(loss);
            }));
        }
        if (impairment.bytesPerSecond() > 0) {
            long rate = impairment.bytesPerSecond();
            String narrow = name + " bytes a second " + rate;
            BiPredicate<String, String> isOutward =
                    (from, to) -> left.contains(from) && right.contains(to);
            rules.add(network().throttle(narrow + " out", isOutward, rate));
            rules.add(network().throttle(narrow + " back", isAcross.and(isOutward.negate()), rate));
        }
        Latency extra = impairment.extra();
        if (!extra.isZero() || rules.isEmpty() && impairment.noise().isNone()) {
            SimRandom random = random("slow_network");
            rules.add(network()
                    .add(
                            name + " mean delay " + extra.meanNanos() + " ns",
                            packet -> isAcross.test(packet.from(), packet.to())
                                    ? PacketVerdict.delay(extra.draw(random))
                                    : PacketVerdict.PASS)
                    .onEnd(() -> network().sendDelayedAgain(one, other)));
        }
        boolean isCertain = rules.size() > (bursts.isPresent() ? 1 : 0);
        NoisyLinks noisy = new NoisyLinks(impairment.noise(), isAcross);
        rules.addAll(noisy.begin(network(), sides, this::random));
        if (impairment.noise().reorders()) {
            rules.get(rules.size() - 1).onEnd(() -> network().sendDelayedAgain(one, other));
        }
        return begun("slow_network " + one + " | " + other, rules, isAcross)
                .actsOnlyIf(() -> isCertain
                        || noisy.hasActed()
                        || bursts.filter(Bursts::hasBeenBad).isPresent())
                .copies(noisy::copyCount)
                .onEnd(() -> bursts.ifPresent(Bursts::end));
    }

    /** A rule's name is in the digest, and Java 19 prints some doubles otherwise than 17. */
    static String text(double share) {
        return new BigDecimal(share)
                .round(MathContext.DECIMAL32)
                .stripTrailingZeros()
                .toPlainString();
    }

    /**
     * The machine's device damages a record at random and tells nobody. Nothing ends it.
     *
     * @return false when there is no record that can be damaged so
     */
    public boolean damageDisk(String host, NodeVolume where, Damage damage) {
        return simulation
                .host(host)
                .disk()
                .damage(where.volume(), damage, random("damage." + host));
    }

    /** Those that are not over, in the order they were begun. */
    public List<Fault> inForce() {
        return List.copyOf(inForce);
    }

    /** Ends all that were begun here. */
    public void endAll() {
        inForce().forEach(Fault::end);
    }

    private Network network() {
        return simulation.network();
    }

    /** Every request to the object store fails. */
    public Fault objectStoreOutage(ObjectStore store) {
        Fault fault = new Fault(simulation, "object_store_outage");
        long failedBefore = store.failedCount();
        Runnable recover = store.fail();
        simulation.trace().fault(simulation.nowNanos(), "", "object_store.fail", "");
        fault.consistsOf(() -> {
            if (fault.isInForce()) {
                recover.run();
                simulation.trace().fault(simulation.nowNanos(), "", "object_store.recover", "");
                fault.ruleEnded();
            }
        });
        return begun(fault.actsOnlyIf(() -> store.failedCount() > failedBefore));
    }

    /**
     * Strikes the next transaction that writes, on the connections of some taps.
     *
     * @param table to which it must write; empty for any
     * @param isRepeated whether it strikes each one until it is ended, and does not end at the
     *     first
     * @param listener gets the name of each struck client or connection
     */
    public Fault strike(
            Strike strike,
            List<Taps> taps,
            Optional<String> table,
            boolean isRepeated,
            Consumer<String> listener) {
        Fault fault = new Fault(simulation, strike.word());
        ConnectionFault waiting = strike.fault(table, connection -> {
            String name = connection.instance().orElse("connection " + connection.number());
            listener.accept(name);
            // The caller is an actor or an application's thread.
            simulation.after(0, () -> {
                simulation
                        .trace()
                        .fault(
                                simulation.nowNanos(),
                                "",
                                "commits.strike",
                                strike.word() + " " + name);
                if (!isRepeated) {
                    fault.end();
                }
            });
        });
        if (isRepeated) {
            waiting.repeat();
        }
        taps.forEach(each -> each.arm(waiting));
        simulation.trace().fault(simulation.nowNanos(), "", "commits.arm", strike.word());
        fault.consistsOf(() -> {
            if (fault.isInForce()) {
                waiting.withdraw();
                simulation
                        .trace()
                        .fault(simulation.nowNanos(), "", "commits.disarm", strike.word());
                fault.ruleEnded();
            }
        });
        return begun(fault);
    }

    private Fault begun(String name, List<ActiveRule> rules) {
        return begun(
                name,
                rules,
                (from, to) -> rules.stream().anyMatch(rule -> rule.losesAll(from, to)));
    }

    private Fault begun(String name, List<ActiveRule> rules, BiPredicate<String, String> links) {
        Fault fault = new Fault(simulation, name, links);
        for (ActiveRule rule : rules) {
            rule.onEnd(fault::ruleEnded);
            fault.consistsOf(rule::end);
        }
        return begun(fault);
    }

    private Fault begun(Fault fault) {
        if (!fault.isInForce()) {
            throw new IllegalArgumentException("'" + fault + "' names no machine");
        }
        inForce.add(fault);
        return fault.onEnd(() -> inForce.remove(fault));
    }
}
