package io.biplane.bench.storm;

import io.biplane.bench.storm.AimedCrashes.Window;
import io.biplane.raft.ReplicaId;
import io.biplane.raft.config.RaftConfig;
import io.biplane.raft.core.RaftCore;
import io.biplane.raft.log.Entry;
import io.biplane.raft.membership.Configuration;
import io.biplane.raft.membership.MembershipChange;
import io.biplane.raft.message.RaftMessage;
import io.biplane.raft.port.LogWrite;
import io.biplane.raft.port.Ready;

import java.util.Optional;

/** One replica: the shell around the core, with one write under way at a time. */
final class SimulatedNode {
    final ReplicaId id;
    private final SimulatedGroup group;
    private final RaftConfig config;
    private final SimulatedDisk disk;
    /** Empty while crashed. What a former life began does not end in this one. */
    private Optional<RaftCore> running = Optional.empty();

    private boolean writing;
    private long tickAtNanos = Long.MAX_VALUE;

    SimulatedNode(SimulatedGroup group, RaftConfig config, Configuration configuration) {
        this.group = group;
        this.id = config.self();
        this.config = config;
        this.disk = new SimulatedDisk(configuration, configuration.isVoter(id));
    }

    Optional<RaftCore> core() {
        return running;
    }

    MachineState machine() {
        return disk.machine();
    }

    boolean hasStored(long index, long term) {
        return disk.has(index, term);
    }

    private boolean isRunning(RaftCore core) {
        return running.isPresent() && running.get() == core;
    }

    void start() {
        group.liveness().restarted(id);
        writing = false;
        tickAtNanos = Long.MAX_VALUE;
        running = Optional.of(new RaftCore(
                config,
                disk.recovered(),
                group.random()::nextLong,
                group.liveness().viewOf(id),
                group.invariants().observerFor(id),
                group.nowNanos()));
        pump();
    }

    void crash() {
        running = Optional.empty();
        group.invariants().crashed(id);
    }

    void deliver(RaftMessage message) {
        running.ifPresent(core -> {
            core.step(message, group.nowNanos());
            pump();
        });
    }

    /** Carries out everything the core has to say. */
    void pump() {
        if (running.isEmpty()) {
            return;
        }
        RaftCore core = running.get();
        boolean hasVoted = false;
        while (core.hasReady()) {
            Ready ready = core.takeReady(group.nowNanos());
            ready.messages().forEach(group::send);
            hasVoted |= ready.messages().stream().anyMatch(SimulatedNode::grantsVote);
            apply(core, ready);
            ready.readStates().forEach(read -> group.onRead(id, read));
            for (ReplicaId to : ready.snapshotsWanted()) {
                core.sendSnapshot(to, disk.machine().snapshot(), group.nowNanos());
            }
        }
        startWrite(core);
        schedule(core);
        group.checkLeases(core);
        if (hasVoted) {
            group.aimed().strikes(Window.VOTE_SENT, this);
        }
    }

    private static boolean grantsVote(RaftMessage message) {
        return message instanceof RaftMessage.VoteReply reply && reply.granted();
    }

    private void apply(RaftCore core, Ready ready) {
        for (Entry entry : ready.toApply()) {
            disk.apply(entry);
            if (entry.payload() instanceof MembershipChange) {
                disk.configure(core.applyMembership(entry, group.nowNanos()));
            }
        }
        if (!ready.toApply().isEmpty()) {
            core.applied(ready.toApply().lastIndex(), group.nowNanos());
        }
    }

    private void startWrite(RaftCore core) {
        if (writing || !core.hasWrite()) {
            return;
        }
        LogWrite write = core.takeWrite();
        writing = true;
        group.afterDisk(() -> {
            if (isRunning(core)) {
                endWrite(core, write);
            }
        });
    }

    private void endWrite(RaftCore core, LogWrite write) {
        ReplicaId vote = write.hardState().vote();
        boolean isVote =
                !vote.equals(ReplicaId.NONE) && !vote.is(id) && !disk.hasVote(write.hardState());
        if (group.aimed().strikes(isVote ? Window.VOTE_ISSUED : Window.WRITE_ISSUED, this)) {
            return;
        }
        disk.store(write);
        if (group.aimed().strikes(Window.WRITE_STORED, this)) {
            return;
        }
        writing = false;
        core.persisted(write.number(), group.nowNanos());
        pump();
        if (group.isAiming() && !write.entries().isEmpty()) {
            group.aimAtLeaders();
        }
    }

    /** Forgets the log up to what is applied, less {@code kept} entries. */
    void compact(long kept) {
        if (running.isEmpty()) {
            return;
        }
        RaftCore core = running.get();
        long index = Math.min(disk.machine().index(), core.appliedIndex()) - kept;
        if (disk.compact(index, core.termAt(index))) {
            core.compact(index);
        }
    }

    private void schedule(RaftCore core) {
        long deadline = core.nextDeadlineNanos();
        if (deadline >= tickAtNanos || deadline == Long.MAX_VALUE) {
            return;
        }
        tickAtNanos = deadline;
        long delay = Math.max(0, deadline - group.nowNanos());
        group.after(delay, () -> {
            if (!isRunning(core) || tickAtNanos != deadline) {
                return;
            }
            tickAtNanos = Long.MAX_VALUE;
            core.tick(group.nowNanos());
            pump();
        });
    }
}
