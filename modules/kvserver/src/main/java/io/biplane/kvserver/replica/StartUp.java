package io.biplane.kvserver.replica;

import io.biplane.base.buggify.Buggify;
import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.base.id.NodeId;
import io.biplane.base.random.SimRandom;
import io.biplane.kv.api.Lease;
import io.biplane.kv.api.LeaseKind;
import io.biplane.kvserver.apply.RangeMachine;
import io.biplane.kvserver.apply.RangeState;
import io.biplane.kvserver.command.ReplicatedCommand;
import io.biplane.kvserver.command.Trigger;
import io.biplane.kvserver.log.DiskFailure;
import io.biplane.kvserver.log.LogContents;
import io.biplane.kvserver.log.LogEvent;
import io.biplane.kvserver.member.Members;
import io.biplane.kvserver.member.Peers;
import io.biplane.raft.HardState;
import io.biplane.raft.ReplicaId;
import io.biplane.raft.config.ElectionTiming;
import io.biplane.raft.config.RaftConfig;
import io.biplane.raft.core.RaftCore;
import io.biplane.raft.log.Entry;
import io.biplane.raft.membership.Configuration;
import io.biplane.raft.port.RecoveredState;
import io.biplane.settings.kv.KvConfig;

import java.util.List;
import java.util.Optional;

/**
 * Brings log and engine together when a replica starts. The log is never behind what the engine
 * needs; the engine may be behind the log (a power loss took unsynced rows back, they are applied
 * again) or ahead of it (a snapshot was installed and the log had not been told yet, or the replica
 * is new from the bootstrap plan).
 *
 * @param start what the group begins with
 * @param support as the group sees it
 * @param formerLeaseSequence the lease this node held in a former life, which it must not serve
 *     under; 0 if none
 * @param loggedLeaseSequence the highest lease for this node in the log, which a former life may
 *     have applied and served under though the rows do not have it; 0 if none
 * @param mayHaveRunBefore whether an earlier process may have served the range
 */
record StartUp(
        RaftDriver.Start start,
        StoreSupport support,
        long formerLeaseSequence,
        long loggedLeaseSequence,
        boolean mayHaveRunBefore) {
    static StartUp of(ReplicaContext context, ReplicaId id, ReplicaOrigin origin, LogContents log) {
        // A split may have written a state that is not durable yet. No log may build on that.
        Optional<RangeState> state = origin == ReplicaOrigin.JOINING
                ? Optional.empty()
                : RangeState.load(
                        context.engine(),
                        context.range(),
                        context.node().views().newestFormat());
        Peers peers = new Peers();
        state.ifPresent(known -> peers.learn(known.descriptor()));
        // The rows may be older than the promise, and not name the leader it is to.
        log.promisedTo().ifPresent(node -> peers.learn(log.hardState().supportedLeader(), node));
        List<LogEvent> prelude = List.of();
        RecoveredState recovered;
        if (state.isEmpty()) {
            if (log.lastIndex() != 0) {
                throw lost(context, context.range() + " has a log and no rows");
            }
            recovered =
                    new RecoveredState(log.hardState(), 0, 0, List.of(), Configuration.empty(), 0);
        } else {
            RangeState known = state.get();
            if (log.compactedIndex() > known.applied().index()) {
                throw lost(
                        context,
                        "the log was cut at " + log.compactedIndex()
                                + ", and the rows have applied it up to "
                                + known.applied().index());
            }
            if (isBehind(log, known)) {
                prelude = List.of(new LogEvent.LogCompacted(
                        known.applied().index(), known.applied().term()));
            }
            recovered = recovered(log, known, !prelude.isEmpty());
        }
        SimRandom draws = context.services().random("raft." + context.range());
        StoreSupport support = new StoreSupport(context, peers);
        RaftCore core = new RaftCore(
                config(context, id),
                recovered,
                draws::nextLong,
                support,
                context.observer().raft(context.range(), context.self(), id),
                context.nowNanos());
        // With other leases the group is awake, or the promise in the log protects its leader.
        if (state.flatMap(RangeState::lease)
                .filter(lease -> lease.kind() == LeaseKind.EPOCH)
                .isPresent()) {
            core.wakeVoters();
        }
        Optional<RangeMachine> machine = state.map(known -> RangeMachine.at(
                known,
                context.engine(),
                context.self(),
                context::writtenFormat,
                context.checksLeaseSequence()));
        boolean isNew = origin == ReplicaOrigin.SPLIT_LEASEHOLDER;
        long formerLease = state.flatMap(RangeState::lease)
                .filter(lease -> !isNew)
                .filter(lease -> lease.holder().equals(context.self()))
                .map(Lease::sequence)
                .orElse(0L);
        return new StartUp(
                new RaftDriver.Start(core, peers, machine, prelude),
                support,
                formerLease,
                loggedLease(log, context.self()),
                !isNew && state.isPresent() && context.node().ids().incarnation() > 1);
    }

    /** Only a disk that loses its syncs does that; the observer knows which ones do. */
    static DiskFailure lost(ReplicaContext context, String finding) {
        context.observer().lacks(context.self(), finding);
        return new DiskFailure(finding + ": the disk has lost what it had synced");
    }

    private static long loggedLease(LogContents log, NodeId self) {
        long highest = 0;
        for (Entry entry : log.entries()) {
            if (entry.payload() instanceof ReplicatedCommand command
                    && command.trigger() instanceof Trigger.NewLease change
                    && change.lease().holder().equals(self)) {
                highest = Math.max(highest, change.lease().sequence());
            }
        }
        return highest;
    }

    /** Whether the log does not reach the rows' index, or has another history there. */
    private static boolean isBehind(LogContents log, RangeState state) {
        return log.termAt(state.applied().index()) != state.applied().term();
    }

    private static RecoveredState recovered(LogContents log, RangeState state, boolean reset) {
        Configuration configuration = Members.configuration(state.descriptor());
        long index = state.applied().index();
        long term = state.applied().term();
        HardState hard = log.hardState();
        if (!reset) {
            return new RecoveredState(
                    hard,
                    log.compactedIndex(),
                    log.compactedTerm(),
                    log.entries(),
                    configuration,
                    index);
        }
        HardState atLeast = hard.term() >= term ? hard : HardState.of(term, ReplicaId.NONE, index);
        return new RecoveredState(
                new HardState(
                        atLeast.term(),
                        atLeast.vote(),
                        index,
                        atLeast.supportedLeader(),
                        atLeast.supportedEpoch()),
                index,
                term,
                List.<Entry>of(),
                configuration,
                index);
    }

    private static RaftConfig config(ReplicaContext context, ReplicaId id) {
        KvConfig.RaftTimings timings = context.node().settings().config().raft();
        RaftConfig defaults = RaftConfig.defaults(id);
        RaftConfig config = defaults.with(new ElectionTiming(
                        timings.electionNanos(),
                        2 * timings.electionNanos(),
                        timings.heartbeatNanos(),
                        Long.MAX_VALUE)) // snapshot transfers always tell how they ended
                .with(defaults.features().withFortification(true));
        if (Buggify.at(BuggifyPoint.RAFT_SMALL_MESSAGES)) {
            config = config.with(config.limits().withSingleEntries());
        }
        return context.node().settings().raft().apply(config);
    }
}
