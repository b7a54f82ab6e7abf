package io.biplane.kvserver.peer;

import io.biplane.base.id.ClusterId;
import io.biplane.base.id.NodeId;
import io.biplane.kernel.wire.WireCodec;
import io.biplane.kernel.wire.WireReader;
import io.biplane.kernel.wire.WireWriter;

import java.util.List;
import java.util.Optional;

/** Bytes of handshakes. */
public final class PeerWire {
    /** All of this package. */
    public static final List<WireCodec<?>> CODECS = List.of(
            WireCodec.of(1, Handshake.class, PeerWire::write, PeerWire::readHandshake),
            WireCodec.of(
                    2,
                    Refused.class,
                    (refused, out) -> out.varint(refused.by().value())
                            .varint(refused.kind().ordinal())
                            .text(refused.reason()),
                    in -> new Refused(
                            new NodeId(in.varint32()),
                            in.constant(Refused.Kind.values()),
                            in.text())));

    private PeerWire() {}

    private static void write(Handshake handshake, WireWriter out) {
        out.i64(handshake.cluster().high())
                .i64(handshake.cluster().low())
                .varint(handshake.node().value())
                .varint(handshake.incarnation())
                .varint(handshake.wanted().map(NodeId::value).orElse(0))
                .clusterVersion(handshake.binary())
                .clusterVersion(handshake.active());
    }

    private static Handshake readHandshake(WireReader in) {
        return new Handshake(
                new ClusterId(in.i64(), in.i64()),
                new NodeId(in.varint32()),
                in.varint(),
                Optional.of(in.varint32()).filter(node -> node > 0).map(NodeId::new),
                in.clusterVersion(),
                in.clusterVersion());
    }
}
