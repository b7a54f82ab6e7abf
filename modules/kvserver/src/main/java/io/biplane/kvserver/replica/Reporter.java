package io.biplane.kvserver.replica;

import io.biplane.base.codec.RecordFormat;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.host.Cores;
import io.biplane.kernel.host.DamagedStoreException;
import io.biplane.kv.api.Lease;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.kvserver.apply.RangeState;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.kvserver.change.LeaseMeasurement;
import io.biplane.kvserver.command.Outgoing;
import io.biplane.kvserver.evaluate.Intents;
import io.biplane.kvserver.evaluate.ReplayRecords;
import io.biplane.raft.ReplicaId;
import io.biplane.raft.message.RaftMessage;
import io.biplane.raft.port.Ready;
import io.biplane.raft.port.Role;
import io.biplane.raft.progress.ProgressState;
import io.biplane.storage.engine.SpanSnapshot;
import io.biplane.storage.engine.Version;
import io.biplane.storage.engine.WriteBatch;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Tells the store what it has to know of a replica, and no more often than it changes; shows who
 * leads.
 */
final class Reporter {
    private final ReplicaContext context;
    private final RaftDriver group;
    private final Leasing leasing;

    /** What was told last; empty before the first report. */
    private Optional<ReplicaStatus> told = Optional.empty();
    /**
     * The deadline the store holds for this replica. It never is too late; too early costs an idle
     * tick.
     */
    private long toldDeadlineNanos = Long.MAX_VALUE;

    /** Whether it led its group when last looked at. */
    private boolean wasLeader;

    Reporter(ReplicaContext context, RaftDriver group, Leasing leasing) {
        this.context = context;
        this.group = group;
        this.leasing = leasing;
    }

    /** Shows that leadership was won or given up. */
    void onRole(Ready.RoleChange change) {
        boolean isLeader = change.role() == Role.LEADER;
        if (isLeader) {
            context.services()
                    .emit(new KvServerChange.LeaderElected(context.range(), change.term()));
        } else if (wasLeader) {
            context.services()
                    .emit(new KvServerChange.LeaderSteppedDown(context.range(), change.term()));
        }
        wasLeader = isLeader;
    }

    /** For whoever watches the run, which does not depend on that. */
    ReplicaObserver.ServingProbe probe(LongSupplier servesUnderSequence) {
        return new Probe(servesUnderSequence);
    }

    private final class Probe implements ReplicaObserver.ServingProbe {
        private final LongSupplier servesUnderSequence;

        Probe(LongSupplier servesUnderSequence) {
            this.servesUnderSequence = servesUnderSequence;
        }

        @Override
        public long servesUnderSequence() {
            return servesUnderSequence.getAsLong();
        }

        @Override
        public boolean leads() {
            return group.core().isLeader();
        }

        @Override
        public boolean isOnlyVoter() {
            return group.state()
                    .filter(state -> state.descriptor().hasOneVoter())
                    .isPresent();
        }

        @Override
        public boolean isFreeToVote() {
            return !group.core().isFortified();
        }

        @Override
        public boolean sendsSnapshotTo(long replicaId) {
            return group.core().status().followers().stream()
                    .anyMatch(follower -> follower.replica().is(new ReplicaId(replicaId))
                            && follower.state() == ProgressState.SNAPSHOT);
        }

        @Override
        public boolean isWaitingForLeader() {
            return !group.core().leader().isNone()
                    && group.core().committedIndex() <= appliedIndex();
        }

        @Override
        public boolean isStateStored() {
            try {
                return group.state().isEmpty()
                        || group.state()
                                .equals(RangeState.load(
                                        context.engine(), context.range(), RecordFormat.NEWEST));
            } catch (DamagedStoreException rotten) {
                return true;
            }
        }

        @Override
        public Timestamp now() {
            return context.node().views().clock().watch();
        }

        @Override
        public long appliedIndex() {
            return group.state().map(state -> state.applied().index()).orElse(0L);
        }

        @Override
        public Optional<SortedMap<Key, byte[]>> values(Span span) {
            return Reporter.this.values(span);
        }

        @Override
        public Optional<List<Version>> versions(Span span) {
            return Reporter.this.versions(span);
        }

        @Override
        public boolean hasIntents(Span span) {
            try {
                return !new Intents(context.engine(), context.range()).in(span).isEmpty();
            } catch (DamagedStoreException rotten) {
                return true;
            }
        }

        @Override
        public void preload(SpanSnapshot versions) {
            context.engine().apply(WriteBatch.builder().importSnapshot(versions).build());
            context.engine().sync(_ -> {});
        }

        @Override
        public Optional<ReplicaObserver.Rows> rows() {
            return group.state().flatMap(Reporter.this::rows);
        }
    }

    /** Not by a scan, which would move the block cache. */
    private Optional<List<Version>> versions(Span span) {
        List<Version> versions = new ArrayList<>();
        try {
            context.engine().forEachVersion(span, versions::add);
        } catch (DamagedStoreException rotten) {
            return Optional.empty();
        }
        return Optional.of(versions);
    }

    private Optional<SortedMap<Key, byte[]>> values(Span span) {
        return versions(span).map(versions -> {
            TreeMap<Key, Version> newest = new TreeMap<>();
            versions.forEach(version -> newest.putIfAbsent(version.key(), version));
            SortedMap<Key, byte[]> values = new TreeMap<>();
            newest.values().stream()
                    .filter(version -> !version.tombstone())
                    .forEach(version -> values.put(version.key(), version.value()));
            return values;
        });
    }

    private Optional<ReplicaObserver.Rows> rows(RangeState state) {
        try {
            long rows = context.engine().checksum(state.descriptor().span());
            long batches = context.engine().localChecksum(ReplayRecords.span(context.range()));
            return Optional.of(
                    new ReplicaObserver.Rows(state.applied().index(), 31 * rows + batches));
        } catch (DamagedStoreException rotten) {
            return Optional.empty(); // the node will find that itself when it reads there
        }
    }

    /** The store's deadline has fired and is gone. */
    void onTick() {
        toldDeadlineNanos = Long.MAX_VALUE;
    }

    boolean isDue(long deadlineNanos) {
        return deadlineNanos < toldDeadlineNanos || hasChanged();
    }

    /** Sends what left this turn, and the deadline and status if they are news. */
    void report(long deadlineNanos) {
        List<Outgoing> outgoing = group.takeOutgoing();
        if (!outgoing.isEmpty()) {
            context.node().ports().sender().send(context.range(), outgoing);
            if (asksForPreVotes(outgoing)) {
                context.services().measured(new LeaseMeasurement.Campaigned(context.range()));
            }
        }
        if (deadlineNanos < toldDeadlineNanos) {
            toldDeadlineNanos = deadlineNanos;
            tell(new ReplicaNotice.DeadlineSet(context.range(), deadlineNanos));
        }
        if (hasChanged()) {
            ReplicaStatus status = status();
            told = Optional.of(status);
            tell(new ReplicaNotice.StatusChanged(status));
        }
    }

    private static boolean asksForPreVotes(List<Outgoing> outgoing) {
        for (int i = 0; i < outgoing.size(); i++) {
            if (outgoing.get(i) instanceof Outgoing.Raft raft
                    && raft.message() instanceof RaftMessage.PreVoteRequest) {
                return true;
            }
        }
        return false;
    }

    private boolean hasChanged() {
        if (told.isEmpty()) {
            return true;
        }
        ReplicaStatus last = told.get();
        ReplicaStatus.Part part = last.part();
        return part.isLeader() != group.core().isLeader()
                // Only a drain asks for that, and must not wait for an election that is over.
                || part.isCandidate() != isCandidate()
                        && (part.isCandidate() || context.isDraining(context.self()))
                || part.isQuiesced() != group.core().isQuiesced()
                || part.holdsLease() != holdsLease()
                || part.isHandingOver() != leasing.isHandingOver()
                || !part.leader().equals(group.leaderNode())
                || sequence(last.lease()) != sequence(leasing.lease())
                || last.descriptor().isPresent() != group.state().isPresent()
                || last.descriptor().isPresent()
                        && last.descriptor().get().generation()
                                != group.state().get().descriptor().generation();
    }

    /** A drain waits for no lease that is over. Source: CockroachDB {@code Store.SetDraining}. */
    private boolean holdsLease() {
        return leasing.holds()
                && (group.core().isLeader()
                        || !context.isDraining(context.self())
                        || !leasing.isOverForFollower());
    }

    private boolean isCandidate() {
        return group.core().role() == Role.CANDIDATE;
    }

    private static long sequence(Optional<Lease> lease) {
        return lease.isPresent() ? lease.get().sequence() : 0;
    }

    private ReplicaStatus status() {
        return new ReplicaStatus(
                context.range(),
                group.core().self().value(),
                group.state().map(RangeState::descriptor),
                leasing.lease(),
                new ReplicaStatus.Part(
                        group.core().term(),
                        group.leaderNode(),
                        group.core().isLeader(),
                        isCandidate(),
                        holdsLease(),
                        group.core().isQuiesced(),
                        leasing.isHandingOver()));
    }

    /** From now on the replica's CPU time is that of the tenant whose keys it holds. */
    void available(RangeDescriptor descriptor) {
        Cores cores = context.services().cores();
        TenantId owner = TenantKeys.owner(descriptor.span().start());
        cores.runActorAs(cores.account(owner.value()), Cores.Lane.DIRECT);
        tell(new ReplicaNotice.Available(descriptor));
    }

    void gone(long nextReplicaId) {
        tell(new ReplicaNotice.Gone(context.range(), nextReplicaId));
    }

    private void tell(ReplicaNotice notice) {
        context.node().ports().store().tell(notice);
    }
}
