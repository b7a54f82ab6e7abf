package io.biplane.kvserver.replica;

import akka.actor.typed.ActorRef;

import io.biplane.kernel.host.HostServices;
import io.biplane.kv.api.AdmissionSlot;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.BatchExecutor;
import io.biplane.kv.api.BatchRequest;

import org.jspecify.annotations.NullMarked;

/** Hands the kv-server's batches to a replica's actor. */
@NullMarked
public record ReplicaExecutor(ActorRef<Replica.Command> replica, HostServices services)
        implements BatchExecutor {
    @Override
    public void execute(BatchRequest batch, long requestId, ActorRef<BatchAnswer> replyTo) {
        execute(batch, requestId, replyTo, AdmissionSlot.NONE);
    }

    @Override
    public void execute(
            BatchRequest batch, long requestId, ActorRef<BatchAnswer> replyTo, AdmissionSlot slot) {
        replica.tell(new Replica.Execute(batch, requestId, replyTo, slot));
    }

    @Override
    public boolean isStalled() {
        return services.isStalled(replica);
    }
}
