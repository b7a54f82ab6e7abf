package io.biplane.kvserver.replica;

import akka.actor.typed.ActorRef;

import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.keys.Keyspace;
import io.biplane.kvserver.apply.ApplyOutcome;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.kvserver.evaluate.GarbageCollection;
import io.biplane.kvserver.evaluate.ProtectionLookup;
import io.biplane.kvserver.proposal.Proposals;
import io.biplane.storage.engine.WriteBatch;

import org.jspecify.annotations.NullMarked;

/**
 * Carries out a leaseholder's garbage collections, one at a time: reads the protected timestamps,
 * then proposes the new threshold.
 */
@NullMarked
final class Collector {
    private final ReplicaContext context;
    private final RaftDriver group;
    private final Leasing leasing;
    private final GarbageCollection garbage;
    private final Requests.Host host;
    private final ActorRef<BatchAnswer> answers;

    /** From the start of a look until its proposal has an outcome. */
    private boolean isLooking;

    /** @param answers brings the protected timestamps to {@link #onProtections} */
    Collector(
            ReplicaContext context,
            RaftDriver group,
            Leasing leasing,
            GarbageCollection garbage,
            Requests.Host host,
            ActorRef<BatchAnswer> answers) {
        this.context = context;
        this.group = group;
        this.leasing = leasing;
        this.garbage = garbage;
        this.host = host;
        this.answers = answers;
    }

    /** Starts a look, unless one is under way. The lease must be valid. */
    void look() {
        if (isLooking) {
            return;
        }
        isLooking = true;
        if (span().end().compareTo(Keyspace.TABLES_START) <= 0) {
            // Addressing and liveness have nothing to protect, and must not depend on other ranges.
            collect(context.node().views().clock().now(), Timestamp.MAX);
        } else {
            context.node()
                    .ports()
                    .store()
                    .tell(new ReplicaNotice.ProtectionsWanted(context.range(), span(), answers));
        }
    }

    void onProtections(BatchReply reply) {
        if (!isLooking) {
            return; // asked for before the replica started over from its log
        }
        if (reply instanceof BatchReply.Ok ok && leasing.maySatisfy()) {
            collect(ok.at(), ProtectionLookup.earliest(ok, span()));
        } else {
            isLooking = false;
            garbage.lookFailed(context.nowNanos());
        }
    }

    private void collect(Timestamp readAt, Timestamp earliestProtected) {
        Timestamp threshold = garbage.look(context.nowNanos(), readAt, earliestProtected);
        if (!threshold.isAfter(garbage.threshold())) {
            isLooking = false;
            return;
        }
        WriteBatch effect =
                WriteBatch.builder().collectGarbage(span(), threshold).build();
        host.propose(effect, new Proposals.Waiter() {
            @Override
            public void onEffect(long index) {
                isLooking = false;
                context.services()
                        .emit(new KvServerChange.GarbageCollected(context.range(), threshold));
            }

            @Override
            public void onNoEffect(ApplyOutcome outcome) {
                isLooking = false;
            }

            @Override
            public void onUnknown() {
                isLooking = false;
            }
        });
    }

    private Span span() {
        return group.state().orElseThrow().descriptor().span();
    }
}
