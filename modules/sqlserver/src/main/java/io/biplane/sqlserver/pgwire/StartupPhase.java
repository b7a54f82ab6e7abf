package io.biplane.sqlserver.pgwire;

import io.biplane.base.async.Promise;
import io.biplane.sqlserver.pgwire.message.ServerStream;
import io.biplane.sqlserver.pgwire.message.StartupPacket;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Takes what comes before a client is known: requests for encryption, a cancellation, a login. */
final class StartupPhase implements Conversation.Phase {
    private static final List<String> HTTP_METHODS =
            List.of("GET ", "HEAD ", "POST ", "PUT ", "DELETE ", "OPTIONS ", "PATCH ");
    private static final String HTTP_ANSWER = "HTTP/1.1 400 Bad Request\r\n"
            + "Content-Type: text/plain; charset=utf-8\r\nConnection: close\r\n\r\n"
            + "This port speaks the PostgreSQL protocol. Connect with psql or a driver.\n";

    private final Conversation.Streams streams;
    private final NodePort node;

    StartupPhase(Conversation.Streams streams, NodePort node) {
        this.streams = streams;
        this.node = node;
    }

    @Override
    public Optional<Promise<Conversation.Phase>> next() {
        if (isHttp()) {
            streams.output().raw(HTTP_ANSWER.getBytes(StandardCharsets.UTF_8));
            return Optional.of(Promise.ready(Conversation.over()));
        }
        return streams.input().nextStartup().map(StartupPacket::decode).map(this::answer);
    }

    private boolean isHttp() {
        return HTTP_METHODS.stream()
                .anyMatch(method ->
                        streams.input().beginsWith(method.getBytes(StandardCharsets.US_ASCII)));
    }

    private Promise<Conversation.Phase> answer(StartupPacket packet) {
        return switch (packet) {
            case StartupPacket.Cancel(var key) -> {
                node.cancel(key);
                yield Promise.ready(Conversation.over());
            }
            case StartupPacket.Startup startup -> login(startup);
            case StartupPacket.Encryption _ -> {
                // Encryption ends at the border; between it and the node bytes are plain.
                streams.output().u8('N');
                yield Promise.ready(this);
            }
        };
    }

    private Promise<Conversation.Phase> login(StartupPacket.Startup startup) {
        if (startup.isNewer() || !startup.unknownOptions().isEmpty()) {
            // The manual says minor version; servers send, and clients expect, the whole word.
            ServerStream output =
                    streams.output().begin('v').i32(StartupPacket.MAJOR_VERSION << 16);
            output.i32(startup.unknownOptions().size());
            startup.unknownOptions().forEach(output::text);
            output.end();
        }
        LoginRequest request = LoginParameters.read(startup.parameters());
        return node.verifier(request)
                .flatMap(verifier -> new Login(streams, node, request).begin(verifier));
    }
}
