package io.biplane.kvserver.clock;

import io.biplane.base.id.NodeId;
import io.biplane.kernel.wire.WireCodec;

import java.util.List;

/** Bytes of what nodes' clocks say to each other. */
public final class ClockWire {
    /** Of a name in DNS. */
    private static final int ADDRESS_BYTES_MAX = 255;

    /** All of this package. */
    public static final List<WireCodec<?>> CODECS = List.of(
            WireCodec.of(
                    40,
                    NodeClock.Ping.class,
                    (ping, out) -> {
                        out.varint(ping.from().value())
                                .varint(ping.number())
                                .signedVarint(ping.sentAtNanos());
                        if (!ping.address().isEmpty()) {
                            out.text(ping.address());
                        }
                    },
                    in -> new NodeClock.Ping(
                            new NodeId(in.varint32()),
                            in.varint(),
                            in.signedVarint(),
                            in.atEnd() ? "" : in.text(ADDRESS_BYTES_MAX))),
            WireCodec.of(
                    41,
                    NodeClock.Pong.class,
                    (pong, out) -> out.varint(pong.from().value())
                            .varint(pong.number())
                            .signedVarint(pong.sentAtNanos())
                            .signedVarint(pong.wallNanos()),
                    in -> new NodeClock.Pong(
                            new NodeId(in.varint32()),
                            in.varint(),
                            in.signedVarint(),
                            in.signedVarint())));

    private ClockWire() {}
}
