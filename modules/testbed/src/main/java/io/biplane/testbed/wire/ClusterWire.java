package io.biplane.testbed.wire;

import akka.actor.typed.ActorRef;

import io.biplane.kernel.wire.WireCodec;
import io.biplane.kernel.wire.WireCodecs;
import io.biplane.kernel.wire.WireReader;
import io.biplane.kernel.wire.WireWriter;
import io.biplane.kv.codec.KvWire;
import io.biplane.kvserver.node.KvServerWire;
import io.biplane.node.files.FileWire;
import io.biplane.node.join.JoinWire;
import io.biplane.node.status.StatusWire;
import io.biplane.node.supervisor.NodeWire;
import io.biplane.sqlserver.rpc.RpcWire;
import io.biplane.sqlserver.wire.SqlWire;
import io.biplane.testbed.client.LoadBalancer.Pick;
import io.biplane.testbed.client.LoadBalancer.Picked;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The codecs of a whole cluster, clients and load balancer included. */
public final class ClusterWire {
    private static final List<WireCodec<?>> CLIENTS = List.of(
            WireCodec.of(120, Pick.class, ClusterWire::write, ClusterWire::readPick),
            WireCodec.of(121, Picked.class, ClusterWire::write, ClusterWire::readPicked));

    /** To make a simulation of a cluster with. */
    public static final WireCodecs CODECS = WireCodecs.of(Stream.of(
                    KvWire.CODECS,
                    KvServerWire.CODECS,
                    NodeWire.CODECS,
                    JoinWire.CODECS,
                    FileWire.CODECS,
                    StatusWire.CODECS,
                    RpcWire.CODECS,
                    SqlWire.CODECS,
                    CLIENTS)
            .flatMap(List::stream)
            .toList());

    private ClusterWire() {}

    private static void write(Pick pick, WireWriter out) {
        out.ref(pick.replyTo())
                .text(pick.virtualCluster())
                .text(pick.avoid())
                .varint(pick.attempt())
                .varint(pick.nearest().size());
        for (List<String> group : pick.nearest()) {
            out.varint(group.size());
            group.forEach(out::text);
        }
    }

    private static Pick readPick(WireReader in) {
        ActorRef<Picked> replyTo = in.ref();
        return new Pick(
                in.text(), in.text(), in.varint32(), list(in, () -> list(in, in::text)), replyTo);
    }

    private static <T> List<T> list(WireReader in, Supplier<T> element) {
        return Stream.generate(element).limit(in.count(1)).toList();
    }

    private static void write(Picked picked, WireWriter out) {
        out.varint(picked.attempt()).bool(picked.host().isPresent());
        picked.host().ifPresent(out::text);
    }

    private static Picked readPicked(WireReader in) {
        return new Picked(in.varint32(), in.bool() ? Optional.of(in.text()) : Optional.empty());
    }
}
