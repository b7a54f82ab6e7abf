package io.biplane.sqlserver.pgwire;

import io.biplane.base.async.Promise;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.style.Utf8;
import io.biplane.sql.user.ScramExchange;
import io.biplane.sql.user.ScramVerifier;
import io.biplane.sqlserver.pgwire.message.MessageBody;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Function;

/** Has a client prove its user, then opens its session. */
final class Login {
    private static final int OK = 0;
    private static final int SASL = 10;
    private static final int SASL_CONTINUE = 11;
    private static final int SASL_FINAL = 12;

    private final Conversation.Streams streams;
    private final NodePort node;
    private final LoginRequest request;

    Login(Conversation.Streams streams, NodePort node, LoginRequest request) {
        this.streams = streams;
        this.node = node;
        this.request = request;
    }

    /** @param verifier text of what proves the user; empty if nothing has to */
    Promise<Conversation.Phase> begin(String verifier) {
        if (verifier.isEmpty()) {
            return open();
        }
        ScramVerifier proven = ScramVerifier.parse(verifier)
                .orElseThrow(() -> new InvariantViolation("no verifier of a password"));
        streams.output()
                .authentication(
                        SASL,
                        (ScramExchange.MECHANISM + "\0\0").getBytes(StandardCharsets.US_ASCII));
        return Promise.ready(new Answer(content -> onFirst(proven, content)));
    }

    /** Waits for an answer of the client and goes on with its content. */
    private final class Answer implements Conversation.Phase {
        private final Function<byte[], Promise<Conversation.Phase>> next;

        Answer(Function<byte[], Promise<Conversation.Phase>> next) {
            this.next = next;
        }

        @Override
        public Optional<Promise<Conversation.Phase>> next() {
            return streams.input().next().map(frame -> {
                if (frame.type() == 'X') {
                    return Promise.ready(Conversation.over());
                }
                if (frame.type() != 'p' || frame.isTooLong()) {
                    throw new SqlException(
                            SqlState.PROTOCOL_VIOLATION,
                            "expected SASL response, got message type " + frame.type());
                }
                return next.apply(frame.content());
            });
        }
    }

    private Promise<Conversation.Phase> onFirst(ScramVerifier verifier, byte[] content) {
        MessageBody body = new MessageBody(content);
        if (!body.text().equals(ScramExchange.MECHANISM)) {
            throw new SqlException(
                    SqlState.PROTOCOL_VIOLATION,
                    "client selected an invalid SASL authentication mechanism");
        }
        String first = Utf8.decode(body.raw(body.i32()));
        body.end();
        ScramExchange exchange = ScramExchange.begin(verifier, first, node.nonce());
        answer(SASL_CONTINUE, exchange.challenge());
        return Promise.ready(new Answer(last -> onLast(exchange, last)));
    }

    private Promise<Conversation.Phase> onLast(ScramExchange exchange, byte[] content) {
        String signature = exchange.finish(Utf8.decode(content))
                .orElseThrow(() -> new SqlException(
                        SqlState.INVALID_PASSWORD,
                        "password authentication failed for user \"" + request.user() + "\""));
        answer(SASL_FINAL, signature);
        return open();
    }

    private void answer(int kind, String content) {
        streams.output().authentication(kind, content.getBytes(StandardCharsets.UTF_8));
    }

    private Promise<Conversation.Phase> open() {
        return node.open(request).flatMap(session -> {
            streams.output().authentication(OK, new byte[0]);
            return ClientSession.begin(streams, session, request, node.cancelKey());
        });
    }
}
