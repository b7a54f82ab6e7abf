package io.biplane.sqlserver.wire;

import akka.actor.typed.ActorRef;

import io.biplane.kernel.wire.WireCodec;
import io.biplane.kernel.wire.WireReader;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.port.ConnectionSecrets;
import io.biplane.sqlserver.port.PortProtocol;

import java.util.List;

/** Codecs of the byte streams between a node's PostgreSQL port and the world outside. */
final class PortWire {
    static final List<WireCodec<?>> CODECS = List.of(
            WireCodec.of(
                    110,
                    PortProtocol.Open.class,
                    (open, out) -> open.secrets()
                            .write(out.ref(open.client())
                                    .varint(open.connection())
                                    .bool(open.isLocal())),
                    PortWire::readOpen),
            WireCodec.of(
                    111,
                    PortProtocol.Received.class,
                    (received, out) -> out.varint(received.connection())
                            .varBytes(received.bytes().array()),
                    in -> new PortProtocol.Received(in.varint(), Bytes.wrap(in.varBytes()))),
            WireCodec.of(
                    112,
                    PortProtocol.Read.class,
                    (read, out) -> out.varint(read.connection()).varint(read.count()),
                    in -> new PortProtocol.Read(in.varint(), in.varint32())),
            WireCodec.of(
                    113,
                    PortProtocol.HungUp.class,
                    (hungUp, out) -> out.varint(hungUp.connection()),
                    in -> new PortProtocol.HungUp(in.varint())),
            WireCodec.of(
                    114,
                    PortProtocol.Sent.class,
                    (sent, out) ->
                            out.varint(sent.connection()).varBytes(sent.bytes().array()),
                    in -> new PortProtocol.Sent(in.varint(), Bytes.wrap(in.varBytes()))),
            WireCodec.of(
                    115,
                    PortProtocol.Taken.class,
                    (taken, out) -> out.varint(taken.connection()).varint(taken.count()),
                    in -> new PortProtocol.Taken(in.varint(), in.varint32())),
            WireCodec.of(
                    116,
                    PortProtocol.Ended.class,
                    (ended, out) -> out.varint(ended.connection()),
                    in -> new PortProtocol.Ended(in.varint())),
            WireCodec.of(
                    117,
                    PortProtocol.Cancel.class,
                    (cancel, out) -> out.i32(cancel.processId()).i32(cancel.secret()),
                    in -> new PortProtocol.Cancel(in.i32(), in.i32())));

    private PortWire() {}

    private static PortProtocol.Open readOpen(WireReader in) {
        ActorRef<PortProtocol.Event> client = in.ref();
        return new PortProtocol.Open(in.varint(), in.bool(), ConnectionSecrets.read(in), client);
    }
}
