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

    private static void write(SourceRequest request, ByteWriter out) {
        if (request instanceof SourceRequest.Login login) {
            write(
                    login.request(),
                    out.constant(Kind.LOGIN).text(login.user()).text(login.password()));
        } else if (request instanceof SourceRequest.Ping) {
            out.constant(Kind.PING);
        } else if (request instanceof SourceRequest.Describe describe) {
            out.constant(Kind.DESCRIBE).text(describe.tenant());
        } else if (request instanceof SourceRequest.Create create) {
            out.constant(Kind.CREATE)
                    .text(create.tenant())
                    .timestamp(create.start())
                    .i64(create.window().toNanos())
                    .clusterVersion(create.standbyVersion());
        } else if (request instanceof SourceRequest.Plan plan) {
            out.constant(Kind.PLAN).varint(plan.stream());
        } else if (request instanceof SourceRequest.Heartbeat heartbeat) {
            out.constant(Kind.HEARTBEAT).varint(heartbeat.stream()).timestamp(heartbeat.retained());
        } else if (request instanceof SourceRequest.Complete complete) {
            out.constant(Kind.COMPLETE).varint(complete.stream()).bool(complete.isSuccessful());
        } else if (request instanceof SourceRequest.Subscribe subscribe) {
            out.constant(Kind.SUBSCRIBE).varint(subscribe.stream()).timestamp(subscribe.start());
            PartitionBatch.writeEntries(out, subscribe.spans());
        } else if (request instanceof SourceRequest.Pull pull) {
            out.constant(Kind.PULL)
                    .varint(pull.subscription())
                    .varint(pull.sequence())
                    .varint(pull.creditBytes());
        } else if (request instanceof SourceRequest.Unsubscribe unsubscribe) {
            out.constant(Kind.UNSUBSCRIBE).varint(unsubscribe.subscription());
        } else {
            throw InvariantViolation.noCase(request);
        }
    }

    private static SourceRequest read(ByteReader in) {
        return switch (in.constant(Kind.values())) {
            case LOGIN -> new SourceRequest.Login(in.text(), in.text(), read(in));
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
            case PULL -> new SourceRequest.Pull(in.varint(), in.varint(), in.varint32());
            case UNSUBSCRIBE -> new SourceRequest.Unsubscribe(in.varint());
        };
    }
}
