package io.biplane.recovery.source;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.sql.types.Bytes;

import java.time.Duration;
import java.util.function.Consumer;

/** The bytes of requests and replies. */
public final class SourceCodec {
    private enum Kind {
        LOGIN,
        PING,
        DESCRIBE,
        CREATE,
        PLAN,
        HEARTBEAT,
        COMPLETE,
        SUBSCRIBE,
        PULL,
        UNSUBSCRIBE
    }

    private SourceCodec() {}

    public static Bytes bytes(Consumer<ByteWriter> content) {
        ByteWriter out = new ByteWriter(64);
        content.accept(out);
        return Bytes.wrap(out.toBytes());
    }

    static Bytes encode(SourceRequest request) {
        return bytes(out -> write(request, out));
    }

    public static SourceRequest decode(Bytes request) {
        return read(new ByteReader(request.array()));
    }

    private static ByteWriter write(SourceRequest request, ByteWriter out) {
        return switch (request) {
            case SourceRequest.Login(String user, String password, SourceRequest.OfUser inner) ->
                write(inner, out.constant(Kind.LOGIN).text(user).text(password));
            case SourceRequest.Pull(long subscription, long sequence, int creditBytes) ->
                out.constant(Kind.PULL).varint(subscription).varint(sequence).varint(creditBytes);
            case SourceRequest.Unsubscribe(long subscription) ->
                out.constant(Kind.UNSUBSCRIBE).varint(subscription);
        };
    }

    private static ByteWriter write(SourceRequest.OfUser request, ByteWriter out) {
        return switch (request) {
            case SourceRequest.Ping _ -> out.constant(Kind.PING);
            case SourceRequest.Describe(String tenant) ->
                out.constant(Kind.DESCRIBE).text(tenant);
            case SourceRequest.Create create ->
                out.constant(Kind.CREATE)
                        .text(create.tenant())
                        .timestamp(create.start())
                        .i64(create.window().toNanos())
                        .clusterVersion(create.standbyVersion());
            case SourceRequest.Plan(long stream) -> out.constant(Kind.PLAN).varint(stream);
            case SourceRequest.Heartbeat(long stream, var retained) ->
                out.constant(Kind.HEARTBEAT).varint(stream).timestamp(retained);
            case SourceRequest.Complete(long stream, boolean isSuccessful) ->
                out.constant(Kind.COMPLETE).varint(stream).bool(isSuccessful);
            case SourceRequest.Subscribe(long stream, var start, var spans) -> {
                PartitionBatch.writeEntries(
                        out.constant(Kind.SUBSCRIBE).varint(stream).timestamp(start), spans);
                yield out;
            }
        };
    }

    private static SourceRequest read(ByteReader in) {
        return switch (in.constant(Kind.values())) {
            case LOGIN -> new SourceRequest.Login(in.text(), in.text(), readOfUser(in));
            case PULL -> new SourceRequest.Pull(in.varint(), in.varint(), in.varint32());
            case UNSUBSCRIBE -> new SourceRequest.Unsubscribe(in.varint());
            case PING, DESCRIBE, CREATE, PLAN, HEARTBEAT, COMPLETE, SUBSCRIBE ->
                throw new InvariantViolation("a request without a login");
        };
    }

    private static SourceRequest.OfUser readOfUser(ByteReader in) {
        return switch (in.constant(Kind.values())) {
            case PING -> SourceRequest.Ping.INSTANCE;
            case DESCRIBE -> new SourceRequest.Describe(in.text());
            case CREATE ->
                new SourceRequest.Create(
                        in.text(), in.timestamp(), Duration.ofNanos(in.i64()), in.clusterVersion());
            case PLAN -> new SourceRequest.Plan(in.varint());
            case HEARTBEAT -> new SourceRequest.Heartbeat(in.varint(), in.timestamp());
            case COMPLETE -> new SourceRequest.Complete(in.varint(), in.bool());
            case SUBSCRIBE ->
                new SourceRequest.Subscribe(
                        in.varint(), in.timestamp(), PartitionBatch.readEntries(in));
            case LOGIN, PULL, UNSUBSCRIBE ->
                throw new InvariantViolation("a login around a request that needs none");
        };
    }
}
