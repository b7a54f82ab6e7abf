package io.biplane.node.files;

import akka.actor.typed.ActorRef;

import io.biplane.kernel.wire.WireCodec;
import io.biplane.kernel.wire.WireReader;
import io.biplane.kernel.wire.WireWriter;
import io.biplane.node.files.FileService.PeerReply;
import io.biplane.node.files.FileService.PeerRequest;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.files.FileReply;
import io.biplane.sqlserver.files.FileRequest;

import java.util.List;

/** Codecs of requests for another node's files. */
public final class FileWire {
    public static final List<WireCodec<?>> CODECS = List.of(
            WireCodec.of(65, PeerRequest.class, FileWire::write, FileWire::readRequest),
            WireCodec.of(
                    66,
                    PeerReply.class,
                    (reply, out) -> FileReply.write(reply.reply(), out.varint(reply.id())),
                    in -> new PeerReply(in.varint(), FileReply.read(in))));

    private FileWire() {}

    private static void write(PeerRequest message, WireWriter out) {
        FileRequest request = message.request();
        out.ref(message.replyTo())
                .varint(message.id())
                .constant(request.operation())
                .text(request.path())
                .varBytes(request.content().array());
    }

    private static PeerRequest readRequest(WireReader in) {
        ActorRef<PeerReply> replyTo = in.ref();
        return new PeerRequest(
                in.varint(),
                new FileRequest(
                        in.constant(FileRequest.Operation.values()),
                        in.text(),
                        Bytes.wrap(in.varBytes())),
                replyTo);
    }
}
