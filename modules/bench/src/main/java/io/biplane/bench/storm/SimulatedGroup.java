package io.biplane.bench.storm;

import io.biplane.raft.RaftInvariantViolation;
import io.biplane.raft.ReplicaId;
import io.biplane.raft.config.RaftConfig;
import io.biplane.raft.config.ReadMode;
import io.biplane.raft.core.RaftCore;
import io.biplane.raft.invariant.GroupInvariants;
import io.biplane.raft.membership.Configuration;
import io.biplane.raft.membership.MembershipChange;
import io.biplane.raft.message.RaftMessage;
import io.biplane.raft.port.Ready.ReadState;
import io.biplane.raft.truth.SeededRandom;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** A group of replicas, its network, its operator and its clients. */
final class SimulatedGroup {
    static final long MILLI = 1_000_000L;

    /** Clients fall silent for seconds so much more seldom than the operator does something. */
    private static final double IDLE_SHARE = 0.05;

    private final Agenda agenda = new Agenda();
    private final SeededRandom random;
    private final GroupInvariants invariants = new GroupInvariants();
    private final SimulatedLiveness liveness = new SimulatedLiveness(this);
    private final TreeMap<ReplicaId, SimulatedNode> nodes = new TreeMap<>();
    /** One side of a partition; empty without one. */
    private final TreeSet<ReplicaId> islanders = new TreeSet<>();
    /** Pairs that do not reach each other, though others reach both; each stands there twice. */
    private final TreeMap<ReplicaId, ReplicaId> strangers = new TreeMap<>();

    private final SlowLinks slowLinks;
    private final AimedCrashes aimed;

    private Chaos chaos;
    /** Of the last proposal or read. */
    private long lastId;
    /** Per read: what was committed when it was asked. */
    private final TreeMap<Long, Long> readFloors = new TreeMap<>();

    private long readsServed;
    /** Whether heartbeats make leases in this run. */
    private final boolean leasesRead;

    SimulatedGroup(
            long seed, int members, int spares, Chaos chaos, UnaryOperator<RaftConfig> tuning) {
        this.random = new SeededRandom(seed);
        // Streams of their own: a storm without them is not shifted by their draws.
        SeededRandom seeds = new SeededRandom(~seed);
        this.slowLinks = new SlowLinks(new SeededRandom(seeds.nextLong()));
        this.aimed = new AimedCrashes(this, new SeededRandom(seeds.nextLong()));
        this.chaos = chaos;
        this.leasesRead =
                tuning.apply(RaftConfig.defaults(ReplicaId.of(1))).features().readMode()
                        == ReadMode.LEASE;
        List<ReplicaId> voters = new ArrayList<>();
        for (int i = 1; i <= members; i++) {
            voters.add(ReplicaId.of(i));
        }
        for (int i = 1; i <= members + spares; i++) {
            ReplicaId id = ReplicaId.of(i);
            Configuration start =
                    i <= members ? Configuration.ofVoters(voters) : Configuration.empty();
            RaftConfig config = tuning.apply(RaftConfig.defaults(id));
            nodes.put(id, new SimulatedNode(this, config, start));
            liveness.start(id);
        }
        nodes.values().forEach(SimulatedNode::start);
        after(50 * MILLI, this::work);
        after(100 * MILLI, this::harass);
    }

    // ---- services to the nodes

    SeededRandom random() {
        return random;
    }

    GroupInvariants invariants() {
        return invariants;
    }

    SimulatedLiveness liveness() {
        return liveness;
    }

    SlowLinks slowLinks() {
        return slowLinks;
    }

    AimedCrashes aimed() {
        return aimed;
    }

    boolean isAiming() {
        return chaos.isAiming();
    }

    long nowNanos() {
        return agenda.nowNanos();
    }

    void after(long delayNanos, Runnable action) {
        agenda.after(delayNanos, action);
    }

    void afterDisk(Runnable action) {
        agenda.after((1 + random.nextLong(30)) * MILLI, action);
    }

    void send(RaftMessage message) {
        travel(message.from(), message.to(), () -> nodes.get(message.to()).deliver(message));
    }

    void travel(ReplicaId from, ReplicaId to, Runnable arrival) {
        if (!nodes.containsKey(to) || isCut(from, to)) {
            return;
        }
        int copies = random.chance(chaos.loss()) ? 0 : random.chance(chaos.duplicate()) ? 2 : 1;
        for (int i = 0; i < copies; i++) {
            long lagNanos = slowLinks.lagNanos(from, to, nowNanos());
            agenda.after((1 + random.nextLong(40)) * MILLI + lagNanos, arrival);
        }
    }

    private boolean isCut(ReplicaId from, ReplicaId to) {
        return islanders.contains(from) != islanders.contains(to) || to.equals(strangers.get(from));
    }

    boolean isUp(ReplicaId id) {
        return nodes.containsKey(id) && nodes.get(id).core().isPresent();
    }

    /** While a leader holds a lease of either kind, nobody leads in a later term. */
    void checkLeases(RaftCore core) {
        if (!core.isLeader()) {
            return;
        }
        for (SimulatedNode node : nodes.values()) {
            RaftCore other = node.core().orElse(core);
            boolean isOld = other.isLeader() && other.term() < core.term();
            if (isOld
                    && (other.leadSupportedUntilNanos(nowNanos()) > nowNanos()
                            || other.readLeaseUntilNanos() > nowNanos() && leasesRead)) {
                throw new RaftInvariantViolation(
                        "leases overlap: " + core.status() + " leads beside " + other.status());
            }
        }
    }

    void supportChanged(ReplicaId id) {
        SimulatedNode node = nodes.get(id);
        if (node != null && node.core().isPresent()) {
            node.core().get().supportChanged(nowNanos());
            node.pump();
        }
    }

    void onRead(ReplicaId node, ReadState read) {
        Optional<Long> floor = Optional.ofNullable(readFloors.remove(read.requestId()));
        if (floor.isPresent()) {
            readsServed++;
            if (read.index() < floor.get()) {
                throw new RaftInvariantViolation("stale read: " + node + " reads at " + read.index()
                        + ", committed was " + floor.get());
            }
        }
    }

    // ---- clients and operator

    private void work() {
        for (SimulatedNode node : nodes.values()) {
            node.core()
                    .filter(core -> core.isLeader() || random.chance(0.05))
                    .ifPresent(core -> workOn(node, core));
        }
        // A fortified leader that has nothing to send is silent: only promises protect it.
        boolean isIdle = random.chance(chaos.change() * IDLE_SHARE);
        long pauseNanos = 10 * MILLI + random.nextLong((isIdle ? 8_000 : 50) * MILLI);
        after(pauseNanos, this::work);
    }

    private void workOn(SimulatedNode node, RaftCore core) {
        for (long i = random.nextLong(4); i > 0; i--) {
            core.propose(new Blob(++lastId), nowNanos());
        }
        if (random.chance(0.3)) {
            readFloors.put(++lastId, invariants.committedIndex());
            core.readIndex(lastId, nowNanos());
        }
        if (core.canQuiesce() && random.chance(0.2)) {
            core.quiesce(nowNanos());
        }
        node.pump();
    }

    private void harass() {
        for (SimulatedNode node : nodes.values()) {
            if (node.core().isPresent() && random.chance(chaos.crash())) {
                crash(node, random.nextLong(8_000 * MILLI));
            }
        }
        slowLinks.draw(chaos.lag(), nodes.size(), nowNanos());
        if (random.chance(chaos.change())) {
            meddle();
        }
        after(100 * MILLI, this::harass);
    }

    void crash(SimulatedNode node, long downNanos) {
        node.crash();
        after(downNanos, () -> restart(node));
    }

    /** A disk has taken entries: a leader's next one to commit may be on a majority now. */
    void aimAtLeaders() {
        for (SimulatedNode node : nodes.values()) {
            if (node.core()
                    .filter(RaftCore::isLeader)
                    .filter(this::isNextOnQuorum)
                    .isPresent()) {
                aimed.strikes(AimedCrashes.Window.ON_QUORUM, node);
            }
        }
    }

    private boolean isNextOnQuorum(RaftCore leader) {
        long index = leader.committedIndex() + 1;
        if (index > leader.lastIndex() || leader.configuration().isJoint()) {
            return false;
        }
        List<SimulatedNode> voters = nodes.values().stream()
                .filter(node -> leader.configuration().isVoter(node.id))
                .toList();
        long term = leader.termAt(index);
        return voters.stream().filter(node -> node.hasStored(index, term)).count()
                > voters.size() / 2;
    }

    private void restart(SimulatedNode node) {
        if (node.core().isEmpty()) {
            node.start();
        }
    }

    private void meddle() {
        ReplicaId someone = ReplicaId.of(1 + random.nextLong(nodes.size()));
        switch ((int) random.nextLong(7)) {
            case 0 -> partition();
            case 6 -> estrange(someone);
            case 1 -> nodes.get(someone).compact(random.nextLong(20));
            case 2 -> onLeader(core -> core.transferLeadership(someone, nowNanos()));
            // Shells may be wrong about what became of a snapshot.
            case 3 -> onLeader(core -> core.snapshotDelivered(someone));
            default -> onLeader(core -> core.proposeMembershipChange(someChange(), nowNanos()));
        }
    }

    private void partition() {
        if (!islanders.isEmpty()) {
            islanders.clear();
            return;
        }
        for (ReplicaId id : nodes.keySet()) {
            if (random.chance(0.3)) {
                islanders.add(id);
            }
        }
    }

    /** Cuts the link between two replicas whom all others reach, or mends it. */
    private void estrange(ReplicaId one) {
        ReplicaId other = strangers.remove(one);
        if (other != null) {
            strangers.remove(other);
            return;
        }
        ReplicaId another = ReplicaId.of(1 + random.nextLong(nodes.size()));
        if (!another.is(one) && !strangers.containsKey(another)) {
            strangers.put(one, another);
            strangers.put(another, one);
        }
    }

    private MembershipChange someChange() {
        List<MembershipChange.Step> steps = new ArrayList<>();
        for (ReplicaId id : nodes.keySet()) {
            switch ((int) random.nextLong(8)) {
                case 0, 1 -> steps.add(MembershipChange.addVoter(id));
                case 2 -> steps.add(MembershipChange.addLearner(id));
                case 3 -> steps.add(MembershipChange.remove(id));
                default -> {}
            }
        }
        return new MembershipChange(
                steps, MembershipChange.Transition.AUTOMATIC, new Blob(++lastId));
    }

    void onLeader(java.util.function.Consumer<RaftCore> action) {
        for (SimulatedNode node : nodes.values()) {
            if (node.core().isPresent() && node.core().get().isLeader()) {
                action.accept(node.core().get());
                node.pump();
            }
        }
    }

    // ---- runs

    void runFor(long millis) {
        agenda.runUntil(nowNanos() + millis * MILLI);
    }

    /** Ends all hostility, restarts everybody and wakes sleepers. */
    void heal() {
        chaos = Chaos.CALM;
        islanders.clear();
        strangers.clear();
        slowLinks.heal();
        nodes.values().forEach(this::restart);
        for (SimulatedNode node : nodes.values()) {
            node.core().ifPresent(core -> core.wake(nowNanos()));
            node.pump();
        }
    }

    long committedIndex() {
        return invariants.committedIndex();
    }

    long readsServed() {
        return readsServed;
    }

    /** The states of the members of the group as its leader sees it; empty if none leads. */
    List<MachineState> memberStates() {
        List<MachineState> states = new ArrayList<>();
        onLeader(core -> {
            states.clear();
            for (ReplicaId id : core.configuration().members()) {
                states.add(nodes.get(id).machine());
            }
        });
        return states;
    }

    SimulatedNode node(long id) {
        return nodes.get(ReplicaId.of(id));
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("at " + nowNanos());
        for (SimulatedNode node : nodes.values()) {
            text.append("\n  ").append(node.id).append(' ');
            text.append(node.core()
                    .map(core -> core.status().toString() + " deadline " + core.nextDeadlineNanos())
                    .orElse("down"));
        }
        return text.toString();
    }
}
