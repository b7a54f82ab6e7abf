package io.biplane.sqlserver.wire;

import akka.actor.typed.ActorRef;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.wire.WireCodec;
import io.biplane.kernel.wire.WireReader;
import io.biplane.kernel.wire.WireWriter;
import io.biplane.kv.codec.BatchCodec;
import io.biplane.sql.codec.EncodedPlan;
import io.biplane.sql.codec.ValueCodec;
import io.biplane.sql.error.ErrorCodec;
import io.biplane.sql.exec.LeafState;
import io.biplane.sql.flow.FlowBatch;
import io.biplane.sql.flow.FlowSpec;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.flow.FlowProtocol.Cancel;
import io.biplane.sqlserver.flow.FlowProtocol.Credit;
import io.biplane.sqlserver.flow.FlowProtocol.Failed;
import io.biplane.sqlserver.flow.FlowProtocol.Gossip;
import io.biplane.sqlserver.flow.FlowProtocol.InstancesChanged;
import io.biplane.sqlserver.flow.FlowProtocol.Ping;
import io.biplane.sqlserver.flow.FlowProtocol.Pong;
import io.biplane.sqlserver.flow.FlowProtocol.Rows;
import io.biplane.sqlserver.flow.FlowProtocol.Setup;
import io.biplane.sqlserver.flow.FlowProtocol.ToGateway;
import io.biplane.sqlserver.flow.FlowProtocol.ToWorker;

import java.util.List;

/** Codecs of what the SQL servers of one virtual cluster say to each other. */
final class FlowWire {
    static final List<WireCodec<?>> CODECS = List.of(
            WireCodec.of(100, Setup.class, FlowWire::write, FlowWire::readSetup),
            WireCodec.of(
                    101,
                    Cancel.class,
                    (cancel, out) ->
                            out.varint(cancel.flow()).varint(cancel.gateway().value()),
                    in -> new Cancel(in.varint(), new NodeId(in.varint32()))),
            WireCodec.of(
                    102,
                    Ping.class,
                    (ping, out) -> out.varint(ping.from().value()),
                    in -> new Ping(new NodeId(in.varint32()))),
            WireCodec.of(
                    103,
                    Pong.class,
                    (pong, out) -> out.varint(pong.from().value()).varint(pong.upNanos()),
                    in -> new Pong(new NodeId(in.varint32()), in.varint())),
            WireCodec.of(
                    104,
                    Gossip.class,
                    (gossip, out) -> out.varint(gossip.from().value()).bool(gossip.isDraining()),
                    in -> new Gossip(new NodeId(in.varint32()), in.bool())),
            WireCodec.of(105, InstancesChanged.INSTANCE),
            WireCodec.of(106, Rows.class, FlowWire::write, FlowWire::readRows),
            WireCodec.of(
                    107,
                    Failed.class,
                    (failed, out) -> ErrorCodec.write(out.varint(failed.flow()), failed.error()),
                    in -> new Failed(in.varint(), ErrorCodec.read(in))),
            WireCodec.of(108, Credit.INSTANCE));

    private FlowWire() {}

    private static void write(Setup setup, WireWriter out) {
        FlowSpec spec = setup.spec();
        out.ref(setup.replyTo())
                .varint(setup.flow())
                .varint(setup.gateway().value())
                .varint(setup.tenant().value())
                .clusterVersion(spec.plan().since())
                .varBytes(spec.plan().bytes().array())
                .list(spec.spans(), out::varSpan)
                .timestamp(spec.leaf().readAt())
                .timestamp(spec.leaf().uncertainTo())
                .signedVarint(spec.nowMicros());
        ValueCodec.writeAll(out, List.of(spec.parameters()));
        if (spec.leaf().observesClocks()) {
            out.bool(true);
        }
    }

    private static Setup readSetup(WireReader in) {
        ActorRef<ToGateway> replyTo = in.ref();
        long flow = in.varint();
        NodeId gateway = new NodeId(in.varint32());
        TenantId tenant = new TenantId(in.varint());
        ClusterVersion since = in.clusterVersion();
        EncodedPlan plan = new EncodedPlan(since, Bytes.wrap(in.varBytes()));
        List<Span> spans = in.list(2, in::varSpan);
        Timestamp readAt = in.timestamp();
        Timestamp uncertainTo = in.timestamp();
        long nowMicros = in.signedVarint();
        Object[] parameters = ValueCodec.readAll(in).toArray();
        LeafState leaf = new LeafState(readAt, uncertainTo, !in.atEnd() && in.bool());
        FlowSpec spec = new FlowSpec(plan, spans, leaf, parameters, nowMicros);
        return new Setup(flow, gateway, tenant, spec, replyTo);
    }

    private static void write(Rows rows, WireWriter out) {
        out.ref(rows.worker())
                .varint(rows.flow())
                .bool(rows.batch().endsStep())
                .bool(rows.batch().isLast())
                .list(rows.batch().rows(), row -> ValueCodec.writeAll(out, List.of(row)));
        if (!rows.observed().isEmpty()) {
            BatchCodec.writeObserved(out, rows.observed());
        }
    }

    private static Rows readRows(WireReader in) {
        ActorRef<ToWorker> worker = in.ref();
        long flow = in.varint();
        boolean endsStep = in.bool();
        boolean isLast = in.bool();
        List<Object[]> rows = in.list(() -> ValueCodec.readAll(in).toArray());
        return new Rows(
                flow,
                new FlowBatch(rows, endsStep, isLast),
                worker,
                in.atEnd() ? List.of() : BatchCodec.readObserved(in));
    }
}
