package io.biplane.kvserver.replica;

import io.biplane.base.id.RangeId;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.api.Lease;
import io.biplane.kv.api.LeaseKind;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.identity.ProcessIds;
import io.biplane.kv.keys.KeyPrinter;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.kvserver.apply.ApplyOutcome;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.kvserver.command.ProposalId;
import io.biplane.kvserver.command.Trigger;
import io.biplane.kvserver.proposal.Proposals;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Carries out split and unsplit requests on a leaseholder.
 *
 * <pre>
 * get a range id ─► latch the whole range ─► propose the trigger ─► apply it
 *   ─► the store starts the new replica ─► release the latch
 *   ─► the store writes both addressing records ─► answer
 * </pre>
 *
 * <p>The latch keeps this replica from serving the right half once the new range may exist. It is
 * held until the new replica runs, so that the requests that waited find it at their next attempt.
 */
@NullMarked
final class RangeSplitter {
    /** Puts a trigger into the log. */
    interface TriggerProposer {
        void propose(Trigger trigger, Proposals.Waiter waiter);
    }

    /** The request that holds the latch. */
    interface Latched {
        /** Releases the latch. */
        void release();

        /** Answers the request. */
        void answer(BatchReply reply);

        /** Releases the latch and queues the request again. */
        void retry();
    }

    private final ReplicaContext context;
    private final RaftDriver group;
    private final TriggerProposer proposer;

    /** The id for the next split; empty until the store has allocated one. */
    private Optional<RangeId> nextId = Optional.empty();

    private boolean isAllocating;

    /** The split that was applied and whose new replica has not started yet. */
    private Optional<Latched> starting = Optional.empty();

    /** Requests that took effect and wait for their addressing records, by generation. */
    private final TreeMap<Long, Latched> addressing = new TreeMap<>();

    /** The ranges that this replica has split off, by start key, as they were then. */
    private final TreeMap<Key, RangeDescriptor> rightHalves = new TreeMap<>();

    RangeSplitter(ReplicaContext context, RaftDriver group, TriggerProposer proposer) {
        this.context = context;
        this.group = group;
        this.proposer = proposer;
    }

    /** Whether the request must wait for a change of members or for a range id; asks for the id. */
    boolean mustWait(KvRequest.Admin request) {
        RangeDescriptor range = descriptor();
        if (!(request instanceof KvRequest.Split) || !splits(range, request.key())) {
            return false;
        }
        if (nextId.isEmpty() && !isAllocating) {
            isAllocating = true;
            tell(new ReplicaNotice.RangeIdWanted(range.id()));
        }
        return nextId.isEmpty() || range.isChanging();
    }

    private static boolean splits(RangeDescriptor range, Key key) {
        return range.span().contains(key)
                && !key.equals(range.span().start())
                && TenantKeys.isSplittable(key);
    }

    void onRangeId(RangeId id) {
        nextId = Optional.of(id);
        isAllocating = false;
    }

    /**
     * Evaluates a request for a key of this range, under a valid lease and a latch on the whole
     * range.
     *
     * @param readSummary no read was served above this
     */
    void evaluate(KvRequest.Admin request, Timestamp readSummary, Latched latched) {
        RangeDescriptor range = descriptor();
        Key key = request.key();
        if (key.equals(range.span().start())) {
            enforce(range, request, latched);
        } else if (!(request instanceof KvRequest.Split split)) {
            finish(
                    latched,
                    new BatchReply.Rejected(
                            "key " + KeyPrinter.print(key) + " is not the start of a range"));
        } else if (!splits(range, key)) {
            finish(
                    latched,
                    new BatchReply.Rejected("cannot split at " + KeyPrinter.print(key)
                            + ": system tables and catalogs stay in one range"));
        } else {
            RangeDescriptor right = range.rightOf(key, nextId.orElseThrow(), split.enforcedUntil());
            nextId = Optional.empty();
            propose(
                    new Trigger.Split(range.leftOf(key), right, firstLease(readSummary)),
                    right.generation(),
                    latched);
        }
    }

    private void enforce(RangeDescriptor range, KvRequest.Admin request, Latched latched) {
        Timestamp until = switch (request) {
            case KvRequest.Split(var _, Timestamp asked) ->
                asked.isZero() ? range.splitEnforcedUntil() : asked;
            case KvRequest.Unsplit _ -> Timestamp.ZERO;
            case KvRequest.Relocation _ ->
                throw new InvariantViolation("a relocation is evaluated as a split");
        };
        if (until.equals(range.splitEnforcedUntil())) {
            finish(latched, done());
        } else {
            RangeDescriptor next = range.enforcedUntil(until);
            propose(new Trigger.EnforceSplit(next), next.generation(), latched);
        }
    }

    /** Its start replaces the timestamp cache for the right half, as in a lease transfer. */
    private Lease firstLease(Timestamp readSummary) {
        Timestamp now = context.node().views().clock().now();
        long durationNanos = context.node().settings().config().leases().durationNanos();
        return new Lease(
                LeaseKind.EXPIRATION,
                context.self(),
                1,
                now.max(readSummary.next()),
                now.plusNanos(durationNanos),
                0);
    }

    private void propose(Trigger trigger, long generation, Latched latched) {
        proposer.propose(trigger, new Proposals.Waiter() {
            @Override
            public void onEffect(long index) {
                addressing.put(generation, latched);
                if (trigger instanceof Trigger.EnforceSplit change) {
                    tell(new ReplicaNotice.SplitEnforced(change.descriptor()));
                    latched.release();
                } else {
                    starting = Optional.of(latched);
                }
            }

            @Override
            public void onNoEffect(ApplyOutcome outcome) {
                latched.retry();
            }

            @Override
            public void onUnknown() {
                finish(latched, new BatchReply.Ambiguous("the split may have been applied"));
            }
        });
    }

    /** Any replica has applied a split. */
    void onApplied(Trigger.Split split, ProposalId proposal) {
        rightHalves.put(split.right().span().start(), split.right());
        ProcessIds ids = context.node().ids();
        boolean isOwn = proposal.node() == ids.node().value()
                && proposal.incarnation() == ids.incarnation();
        if (isOwn) {
            context.services()
                    .emit(new KvServerChange.RangeSplit(
                            context.range(),
                            split.right().id(),
                            KeyPrinter.print(split.right().span().start())));
        }
        tell(new ReplicaNotice.SplitApplied(split.left(), split.right(), isOwn));
    }

    void onRightHalfStarted() {
        Optional<Latched> latched = starting;
        starting = Optional.empty();
        latched.ifPresent(Latched::release);
    }

    /** The addressing records are at this generation or a later one. */
    void onAddressed(long generation) {
        while (!addressing.isEmpty() && addressing.firstKey() <= generation) {
            addressing.pollFirstEntry().getValue().answer(done());
        }
    }

    /**
     * The reply to a request for keys outside this range. It names their range, if it was split off
     * here.
     */
    BatchReply mismatch(Span wanted) {
        List<RangeDescriptor> known = new ArrayList<>();
        known.add(descriptor());
        Map.Entry<Key, RangeDescriptor> right = rightHalves.lowerEntry(wanted.end());
        if (right != null && right.getValue().span().overlaps(wanted)) {
            known.add(right.getValue());
        }
        return new BatchReply.RangeKeyMismatch(known);
    }

    private static void finish(Latched latched, BatchReply reply) {
        latched.answer(reply);
        latched.release();
    }

    private BatchReply done() {
        return new BatchReply.Ok(
                List.of(KvResponse.Done.INSTANCE),
                context.node().views().clock().now());
    }

    private RangeDescriptor descriptor() {
        return group.state().orElseThrow().descriptor();
    }

    private void tell(ReplicaNotice notice) {
        context.node().ports().store().tell(notice);
    }
}
