package io.biplane.kvserver.store;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;

import io.biplane.base.id.TenantId;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.codec.RangeCodec;
import io.biplane.kv.keys.MetaKeys;
import io.biplane.kv.route.KvClient;
import io.biplane.kvserver.member.Members;
import io.biplane.kvserver.replica.Replica;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/**
 * Reads a range's addressing record once, and notifies this store's replica if the range has
 * removed it. A child of the store.
 *
 * <p>A stale replica normally asks its peers, but they may all have left the range too. Source:
 * CockroachDB's replica GC queue.
 */
@NullMarked
final class MembershipLookup {
    private MembershipLookup() {}

    /** @param stale the replica's own descriptor; a range keeps its start key when it is split */
    static Behavior<BatchAnswer> create(
            StoreSetup setup,
            RangeDescriptor stale,
            long replicaId,
            ActorRef<Replica.Command> replica) {
        return Behaviors.setup(context -> {
            KvRequest scan = new KvRequest.Scan(
                    MetaKeys.lookup(TenantId.SYSTEM, stale.span().start()), 1, false);
            setup.ports()
                    .client()
                    .tell(new KvClient.Send(
                            setup.systemBatch(List.of(scan)), 0, context.getSelf()));
            return Behaviors.receiveMessage(answer -> {
                if (answer.reply() instanceof BatchReply.Ok ok) {
                    for (KvResponse.Row row : ((KvResponse.Rows) ok.responses().get(0)).rows()) {
                        RangeDescriptor range =
                                RangeCodec.descriptor(row.value(), setup.views().newestFormat());
                        if (range.id().equals(stale.id()) && Members.hasRemoved(range, replicaId)) {
                            replica.tell(new Replica.TooOld(replicaId));
                        }
                    }
                }
                return Behaviors.stopped();
            });
        });
    }
}
