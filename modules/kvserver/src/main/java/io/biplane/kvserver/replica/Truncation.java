package io.biplane.kvserver.replica;

import io.biplane.base.buggify.Buggify;
import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.base.codec.DeclaredLength;
import io.biplane.kernel.host.Disk.SyncOutcome;
import io.biplane.kvserver.apply.AppliedEntry;
import io.biplane.raft.port.RaftStatus;

import java.util.List;
import java.util.function.BiConsumer;

/**
 * Keeps the log short: when enough was applied since the last cut, has the engine synced, then
 * forgets entries up to what was applied at that moment. What a living follower still needs is
 * kept, within limits; beyond them it gets a snapshot.
 */
final class Truncation {
    /**
     * Entries applied that are worth a cut, beside the byte limit of the settings. Our choice: the
     * log stays in memory on every replica, and small entries would let the modelled 16 MiB be a
     * hundred thousand of them.
     */
    private static final int ENTRIES = 2_000;
    /** The same when {@link BuggifyPoint#LOG_CUT_EARLY} fires. */
    private static final int ENTRIES_EARLY = 20;
    /**
     * A follower keeps so many entries behind its applied index: it may lead next, with followers
     * that lag. Our choice.
     */
    private static final int KEPT_BY_FOLLOWER = 200;
    /**
     * A leader holds the cut back for a living follower until the log is so many times the limit.
     * Our choice.
     */
    private static final int PATIENCE = 4;

    private final ReplicaContext context;
    private final RaftDriver group;
    private final BiConsumer<Long, SyncOutcome> engineSynced;

    /** Bytes of entries applied since the last cut. */
    private long bytesSinceCut;
    /** Applied index at the last cut; at the start of the process, what was applied then. */
    private long cutAtIndex;
    /** Whether the engine is being synced for a cut: no other begins before the outcome. */
    private boolean isSyncing;

    Truncation(
            ReplicaContext context, RaftDriver group, BiConsumer<Long, SyncOutcome> engineSynced) {
        this.context = context;
        this.group = group;
        this.engineSynced = engineSynced;
        this.cutAtIndex = group.core().appliedIndex();
    }

    void onApplied(List<AppliedEntry> entries) {
        for (AppliedEntry applied : entries) {
            bytesSinceCut += applied.entry().payload().sizeBytes();
        }
    }

    /** Starts a cut if one is due. */
    void consider() {
        long applied = group.core().appliedIndex();
        long bytesMax = context.node().settings().config().replication().logTruncationBytes();
        boolean isLong = applied - cutAtIndex >= ENTRIES || bytesSinceCut >= bytesMax;
        if (isSyncing || !isLong && !isCutEarly(applied)) {
            return;
        }
        isSyncing = true;
        context.engine().sync(outcome -> engineSynced.accept(applied, outcome));
    }

    /** FoundationDB, too, lets its simulation shrink such limits. */
    private boolean isCutEarly(long applied) {
        return applied - cutAtIndex >= ENTRIES_EARLY && Buggify.at(BuggifyPoint.LOG_CUT_EARLY);
    }

    /** The engine holds everything up to {@code appliedIndex} durably. */
    void onEngineSynced(long appliedIndex) {
        long needed = neededFrom(appliedIndex);
        isSyncing = false;
        cutAtIndex = appliedIndex;
        bytesSinceCut = 0;
        group.compact(Math.min(appliedIndex, needed));
    }

    /** Fewer of entries so large that they fill the byte limit several times. */
    private long keptByFollower(long appliedIndex) {
        long bytesMax = context.node().settings().config().replication().logTruncationBytes();
        return bytesSinceCut < Math.max(bytesMax, DeclaredLength.BYTES_MAX)
                ? KEPT_BY_FOLLOWER
                : Math.min(KEPT_BY_FOLLOWER, PATIENCE * (appliedIndex - cutAtIndex));
    }

    /** Such a follower answers only when its disk has the next entry, which can take a while. */
    private boolean isWritingLargeEntries(RaftStatus.Follower follower) {
        return bytesSinceCut >= DeclaredLength.BYTES_MAX
                && group.state().stream()
                        .flatMap(state -> state.descriptor().replicas().stream())
                        .anyMatch(replica ->
                                replica.replicaId() == follower.replica().value()
                                        && context.isLive(replica.node())
                                        && context.isConnected(replica.node()));
    }

    private long neededFrom(long appliedIndex) {
        if (!group.core().isLeader()) {
            boolean keepsNone = Buggify.at(BuggifyPoint.LOG_CUT_EARLY);
            return keepsNone ? appliedIndex : appliedIndex - keptByFollower(appliedIndex);
        }
        RaftStatus status = group.core().status();
        long needed = appliedIndex;
        for (RaftStatus.Follower follower : status.followers()) {
            if (follower.snapshotIndex() > 0) {
                // What follows a snapshot on its way will be wanted with it; a transfer's patience
                // ends that.
                needed = Math.min(needed, follower.snapshotIndex());
                continue;
            }
            boolean isWorthWaiting = (follower.isActive() || isWritingLargeEntries(follower))
                    && appliedIndex - follower.matchIndex() < (long) PATIENCE * ENTRIES;
            if (isWorthWaiting) {
                needed = Math.min(needed, follower.matchIndex());
            }
        }
        return needed;
    }
}
