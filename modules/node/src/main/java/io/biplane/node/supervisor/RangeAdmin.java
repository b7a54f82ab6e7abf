package io.biplane.node.supervisor;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;

import io.biplane.base.id.TenantId;
import io.biplane.kernel.trace.TraceName;
import io.biplane.kv.address.AddressBook;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.sqlserver.context.Ranges;
import io.biplane.sqlserver.transaction.KvPort;

import org.jspecify.annotations.NullMarked;

/** Carries out one {@link NodeCommand.AdministerRanges}, and stops. */
@NullMarked
final class RangeAdmin {
    private RangeAdmin() {}

    @TraceName("range-admin.answered")
    record Answered(BatchAnswer answer) {}

    static Behavior<Answered> create(
            KvPort.Setup setup, AddressBook nodes, NodeCommand.AdministerRanges request) {
        return Behaviors.setup(context -> {
            KvPort kv = new KvPort(setup, context.messageAdapter(BatchAnswer.class, Answered::new));
            request.work().apply(new Ranges(TenantId.SYSTEM, kv::send, nodes)).detach();
            return Behaviors.receiveMessage(answered -> {
                kv.onAnswer(answered.answer());
                return kv.outstanding() == 0 ? Behaviors.stopped() : Behaviors.same();
            });
        });
    }
}
