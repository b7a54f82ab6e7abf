package io.biplane.kvserver.store;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;

import io.biplane.base.id.RangeId;
import io.biplane.kernel.host.Disk;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kvserver.replica.Replica;
import io.biplane.kvserver.replica.ReplicaNotice;
import io.biplane.kvserver.replica.ReplicaOrigin;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.TreeMap;

/**
 * The store's part in a split: it allocates the range id, syncs the engine, starts the new replica,
 * and has the addressing records written.
 *
 * <p>The new replica starts only after the sync. Otherwise a power loss could keep its Raft log and
 * lose the state that the log builds on.
 */
@NullMarked
final class Splits {
    private static final String ALLOCATOR = "range-ids";
    private static final String LOOKUP_PREFIX = "membership-lookup-";

    /** A split of this process whose new replica is starting. */
    private record Own(RangeId left, Addressing.Write records) {}

    private final ActorContext<Store.Command> context;
    private final StoreSetup setup;
    private final Replicas replicas;
    private final RaftTransport transport;
    private final Addressing addressing;

    /** By the id of the new range. */
    private final TreeMap<RangeId, Own> starting = new TreeMap<>();

    Splits(
            ActorContext<Store.Command> context,
            StoreSetup setup,
            Replicas replicas,
            RaftTransport transport,
            Addressing addressing) {
        this.context = context;
        this.setup = setup;
        this.replicas = replicas;
        this.transport = transport;
        this.addressing = addressing;
    }

    void allocateId(RangeId range) {
        ActorRef<RangeIdAllocator.Command> allocator = context.getChild(ALLOCATOR)
                .map(ActorRef::<RangeIdAllocator.Command>unsafeUpcast)
                .orElseGet(() -> context.spawn(RangeIdAllocator.create(setup), ALLOCATOR));
        replicas.find(range)
                .ifPresent(hosted -> allocator.tell(new RangeIdAllocator.Allocate(hosted.ref())));
    }

    /** @param synced must lead to {@link #onSynced} in a turn of the store */
    void onApplied(ReplicaNotice.SplitApplied split, Disk.SyncListener synced) {
        if (split.isOwn()) {
            starting.put(
                    split.right().id(),
                    new Own(split.left().id(), prepare(List.of(split.left(), split.right()))));
        }
        setup.engine().sync(synced);
    }

    /**
     * A replica is in the way of a snapshot. Its range may have removed it without its noticing.
     */
    void onBlocking(RangeId range) {
        String name = LOOKUP_PREFIX + range.value();
        if (context.getChild(name).isEmpty()) {
            replicas.find(range)
                    .ifPresent(hosted -> hosted.descriptor()
                            .ifPresent(stale -> context.spawn(
                                    MembershipLookup.create(
                                            setup, stale, hosted.replicaId(), hosted.ref()),
                                    name)));
        }
        replicas.tell(range, Replica.CheckMembership.INSTANCE);
    }

    void onEnforced(RangeDescriptor range) {
        addressing.start(prepare(List.of(range)));
    }

    private Addressing.Write prepare(List<RangeDescriptor> descriptors) {
        RangeDescriptor asker = descriptors.get(0);
        return addressing.prepare(
                descriptors,
                () -> replicas.tell(asker.id(), new Replica.Addressed(asker.generation())));
    }

    void onSynced(ReplicaNotice.SplitApplied split) {
        RangeId right = split.right().id();
        if (replicas.startRightHalf(
                split.right(),
                split.isOwn() ? ReplicaOrigin.SPLIT_LEASEHOLDER : ReplicaOrigin.STORED)) {
            transport.deliverEarly(right, replicas);
        } else {
            onSettled(right);
        }
    }

    /**
     * A replica serves requests, or has left. If a split created it, clients may be sent on now.
     */
    void onSettled(RangeId range) {
        Own own = starting.remove(range);
        if (own != null) {
            replicas.tell(own.left(), Replica.RightHalfStarted.INSTANCE);
            addressing.start(own.records());
        }
    }
}
