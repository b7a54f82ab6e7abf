package io.biplane.gateway.live;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.biplane.gateway.console.Tempo;
import io.biplane.gateway.secret.Entropy;
import io.biplane.sql.types.Bytes;
import io.biplane.testbed.border.Border;
import io.biplane.testbed.border.BorderInput;
import io.biplane.testbed.border.BorderOutput;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.ByteBuffer;
import java.util.TreeMap;

/** Many drivers send a cancel request and close the socket without waiting for the server. */
class BalancedCancelTest {
    private static final long SECOND = 1_000_000_000L;
    private static final int SESSIONS = 3;

    private final TreeMap<Long, String> answers = new TreeMap<>();
    private SessionWorld world;

    /** Submits all inputs at one instant. */
    private void submit(BorderInput... inputs) {
        for (BorderInput input : inputs) {
            world.simulation().inbox().submit(Border.CHANNEL, input);
        }
        world.simulation().inbox().drain();
        world.simulation().runFor(SECOND / 4);
    }

    private static BorderInput connected(long connection, String node) {
        return new BorderInput.Connected(
                connection, node, false, new Entropy().connectionSecrets());
    }

    private static BorderInput received(long connection, byte[] bytes) {
        return new BorderInput.Received(connection, Bytes.wrap(bytes));
    }

    private byte[] cancelRequest(long session) {
        int key = answers.get(session).indexOf("K\0\0\0\14") + 5;
        return ByteBuffer.allocate(16)
                .putInt(16)
                .putInt(80_877_102)
                .put(answers.get(session).substring(key, key + 8).getBytes(ISO_8859_1))
                .array();
    }

    /** Of three requests in turn, the balancer sends one to the node it does not know is dead. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void when_theClientClosesAtOnce_then_theStatementIsCancelled(boolean isNodeKilled) {
        try (SessionWorld started =
                new SessionWorld(Sessions.plan(1), SourceUris.NONE, (watch, homes) -> Tempo.NONE)) {
            world = started;
            world.border().onOutput(output -> {
                if (output instanceof BorderOutput.Sent sent) {
                    String text = new String(sent.bytes().array(), ISO_8859_1);
                    answers.merge(sent.connection(), text, String::concat);
                }
            });
            for (long session = 1; session <= SESSIONS; session++) {
                submit(connected(session, "n1"), received(session, RawClient.startup("root")));
                query(session, "CREATE TABLE IF NOT EXISTS t (k INT PRIMARY KEY)");
                query(session, "COPY t FROM STDIN");
            }
            if (isNodeKilled) {
                world.clusters().node("n3").kill();
            }

            for (long session = 1; session <= SESSIONS; session++) {
                long canceller = SESSIONS + session;
                submit(
                        connected(canceller, ""),
                        received(canceller, cancelRequest(session)),
                        new BorderInput.HungUp(canceller));
                submit(received(session, RawClient.message('c', "")));
            }
            world.simulation().runFor(15 * SECOND);

            assertThat(answers.values()).hasSize(SESSIONS).allMatch(text -> text.contains("57014"));
        }
    }

    private void query(long session, String sql) {
        submit(received(session, RawClient.message('Q', sql + "\0")));
        world.simulation().runFor(3 * SECOND);
    }
}
