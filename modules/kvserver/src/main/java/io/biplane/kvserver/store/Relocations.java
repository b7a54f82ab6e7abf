package io.biplane.kvserver.store;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.kernel.trace.Hashes;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.route.KvClient;
import io.biplane.kvserver.allocator.Allocator;
import io.biplane.kvserver.allocator.LeaseAllocator;
import io.biplane.kvserver.allocator.ReplicaChange;
import io.biplane.kvserver.allocator.StoreDescriptor;
import io.biplane.kvserver.allocator.StorePool;
import io.biplane.kvserver.change.NodeState;
import io.biplane.kvserver.replica.Replica;
import io.biplane.kvserver.spanconfig.SpanConfigs;
import io.biplane.settings.zone.SpanConfig;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

/**
 * Carries out requests to move a range's replicas or lease. Part of the store's actor.
 *
 * <p>A request names a goal, and each look takes the next step towards it. If the lease moves on
 * the way, the request is redirected like any other and the next leaseholder continues.
 */
@NullMarked
final class Relocations implements StoreQueue {
    /** Our choice: well below the time that a snapshot takes. */
    private static final long LOOK_NANOS = 50_000_000L;

    /** After a lease transfer was ordered. Our choice. */
    private static final long RETRY_NANOS = 500_000_000L;

    private final StoreSetup setup;
    private final Replicas replicas;
    private final Allocation allocation;
    private final ReplicateQueue replicateQueue;

    /** The requests of each range, in order. Only the first is worked on. */
    private final TreeMap<RangeId, ArrayDeque<Pending>> pending = new TreeMap<>();

    /** Ranges for which a change was ordered here and has not ended. */
    private final Set<RangeId> changing = new TreeSet<>();

    private long dueNanos = Long.MAX_VALUE;

    private static final class Pending {
        private final Replica.Execute execute;
        private final long untilNanos;
        private long nextOrderNanos;

        Pending(Replica.Execute execute, long untilNanos) {
            this.execute = execute;
            this.untilNanos = untilNanos;
        }

        KvRequest.Relocation request() {
            return (KvRequest.Relocation) execute.batch().requests().get(0);
        }
    }

    private sealed interface Step {}

    private record Answer(BatchReply reply) implements Step {}

    private record Change(ReplicaChange change) implements Step {}

    private record Transfer(NodeId to) implements Step {}

    Relocations(
            StoreSetup setup,
            Replicas replicas,
            Allocation allocation,
            ReplicateQueue replicateQueue) {
        this.setup = setup;
        this.replicas = replicas;
        this.allocation = allocation;
        this.replicateQueue = replicateQueue;
    }

    /** Takes a request that the range's leaseholder has admitted. */
    void add(RangeId range, Replica.Execute execute, long nowNanos) {
        long patienceNanos = KvClient.patienceNanos(setup.views().settings());
        pending.computeIfAbsent(range, first -> new ArrayDeque<>())
                .add(new Pending(execute, nowNanos + patienceNanos));
        replicateQueue.reserve(range);
        dueNanos = nowNanos;
    }

    /** A change of the range's replicas has ended, or the replica has left. */
    void onEnded(RangeId range) {
        changing.remove(range);
    }

    @Override
    public long dueNanos() {
        return dueNanos;
    }

    @Override
    public void run(long nowNanos) {
        pending.forEach((range, requests) -> {
            while (!requests.isEmpty() && advance(range, requests.getFirst(), nowNanos)) {
                requests.removeFirst();
            }
            if (requests.isEmpty()) {
                replicateQueue.release(range);
            }
        });
        pending.values().removeIf(ArrayDeque::isEmpty);
        dueNanos = pending.isEmpty() ? Long.MAX_VALUE : nowNanos + LOOK_NANOS;
    }

    /** @return whether the request has been answered or passed on */
    private boolean advance(RangeId id, Pending request, long nowNanos) {
        Optional<Hosted> hosted = replicas.find(id);
        if (hosted.isEmpty()) {
            return answer(request, new BatchReply.RangeKeyMismatch(List.of()));
        }
        if (nowNanos >= request.untilNanos) {
            return answer(request, new BatchReply.Ambiguous(id + " has not finished moving"));
        }
        Optional<RangeDescriptor> range = hosted.get()
                .descriptor()
                .filter(known -> known.span().contains(request.request().key()));
        if (!hosted.get().holdsLease() || range.isEmpty()) {
            hosted.get().ref().tell(request.execute); // the replica redirects it
            return true;
        }
        if (!hosted.get().isLeader() || changing.contains(id) || replicateQueue.isChanging(id)) {
            return false;
        }
        Optional<Step> step =
                allocation.configs().map(configs -> step(request, range.get(), configs));
        if (step.isPresent() && step.get() instanceof Answer answer) {
            return answer(request, answer.reply());
        }
        if (nowNanos >= request.nextOrderNanos) {
            step.ifPresent(next -> order(id, next, request, nowNanos));
        }
        return false;
    }

    private void order(RangeId range, Step step, Pending request, long nowNanos) {
        switch (step) {
            case Change change -> {
                changing.add(range);
                replicas.tell(range, new Replica.ChangeReplicas(change.change()));
            }
            case Transfer transfer -> {
                replicas.tell(range, new Replica.TransferLease(transfer.to()));
                request.nextOrderNanos = nowNanos + RETRY_NANOS;
            }
            case Answer _ -> {}
        }
    }

    private Step step(Pending pending, RangeDescriptor range, SpanConfigs configs) {
        StorePool pool = allocation.pool();
        if (range.isChanging()) {
            return new Change(ReplicaChange.FINISH);
        }
        return switch (pending.request()) {
            case KvRequest.RelocateReplica move -> relocateReplica(move, range, pool);
            case KvRequest.RelocateLease(var _, NodeId to) ->
                range.hasVoterOn(to) ? relocateLease(to, pool) : noVoter(range, to);
            case KvRequest.Scatter(var _, List<NodeId> order) ->
                scatter(
                        order.isEmpty()
                                ? randomOrder(pending.execute.batch().txn(), range.id())
                                : node -> order.contains(node) ? order.indexOf(node) : order.size(),
                        range,
                        configs.of(range),
                        pool);
        };
    }

    private Step scatter(
            ToLongFunction<NodeId> rank, RangeDescriptor range, SpanConfig config, StorePool pool) {
        return new Allocator(pool, range, config)
                .scatter(rank)
                .<Step>map(Change::new)
                .orElseGet(() -> relocateLease(
                        new LeaseAllocator(pool, range, config, setup.self()).best(rank), pool));
    }

    private Step relocateReplica(
            KvRequest.RelocateReplica move, RangeDescriptor range, StorePool pool) {
        if (range.hasVoterOn(move.to())) {
            return range.hasVoterOn(move.from())
                    ? rejected(range.id() + " already has a replica on " + move.to())
                    : done();
        }
        if (!range.hasVoterOn(move.from())) {
            return noVoter(range, move.from());
        }
        // A voter and a non-voter exchange their roles.
        ReplicaChange.Kind kind =
                range.isOn(move.to()) ? ReplicaChange.Kind.DEMOTION : ReplicaChange.Kind.VOTER;
        return refusal(pool.store(move.to()))
                .orElseGet(() -> new Change(
                        new ReplicaChange(Optional.of(move.to()), Optional.of(move.from()), kind)));
    }

    private static Step noVoter(RangeDescriptor range, NodeId node) {
        return rejected(range.id()
                + (range.isOn(node) ? " has only a non-voting replica on " : " has no replica on ")
                + node);
    }

    private Step relocateLease(NodeId to, StorePool pool) {
        return to.equals(setup.self())
                ? done()
                : refusal(pool.store(to)).orElseGet(() -> new Transfer(to));
    }

    /** An operator may choose a node that has only just come back. */
    private static Optional<Step> refusal(StoreDescriptor target) {
        if (target.state() != NodeState.LIVE && target.state() != NodeState.SUSPECT) {
            return Optional.of(rejected(
                    target.node() + " is " + target.state().name().toLowerCase(Locale.ROOT)));
        }
        return target.isConnected()
                ? Optional.empty()
                : Optional.of(rejected("the leaseholder has no connection with " + target.node()));
    }

    /** Derived from the batch's id, so that every leaseholder that gets the request agrees. */
    private static ToLongFunction<NodeId> randomOrder(TxnId batch, RangeId range) {
        long seed = Hashes.fold(Hashes.text(batch.toString()), range.value());
        return node -> Hashes.fold(seed, node.value());
    }

    private Step done() {
        return new Answer(new BatchReply.Ok(
                List.of(KvResponse.Done.INSTANCE), setup.views().clock().now()));
    }

    private static Step rejected(String reason) {
        return new Answer(new BatchReply.Rejected(reason));
    }

    private static boolean answer(Pending request, BatchReply reply) {
        request.execute.replyTo().tell(BatchAnswer.of(request.execute.requestId(), reply));
        return true;
    }
}
