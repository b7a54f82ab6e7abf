package io.biplane.gateway.secret;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.biplane.sql.types.style.Utf8;
import io.biplane.sql.user.ScramVerifier;
import io.biplane.sqlserver.pgwire.message.ClientStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.ByteBuffer;

/** Each character of the strings here stands for one byte. */
class PasswordFilterTest {
    private static final String SSL_REQUEST = i32(8) + i32(80_877_103);
    private static final String STARTUP = i32(9) + i32(196_608) + "\0";
    private static final String AUTHENTICATION_OK = message('R', i32(0));

    private final PasswordFilter filter = new PasswordFilter(new StandIns());

    private static String i32(int value) {
        return new String(ByteBuffer.allocate(4).putInt(value).array(), ISO_8859_1);
    }

    private static String message(char type, String body) {
        return type + i32(4 + body.length()) + body;
    }

    private String take() {
        StringBuilder passed = new StringBuilder();
        while (filter.canProceed()) {
            passed.append(new String(filter.take(1_000), ISO_8859_1));
        }
        return passed.toString();
    }

    private String send(String bytes, int chunk) {
        StringBuilder passed = new StringBuilder();
        for (int at = 0; at < bytes.length(); at += chunk) {
            assertThat(filter.isDrained()).isTrue();
            filter.add(
                    bytes.substring(at, Math.min(bytes.length(), at + chunk)).getBytes(ISO_8859_1));
            passed.append(take());
        }
        return passed.toString();
    }

    private void logIn() {
        assertThat(send(SSL_REQUEST + STARTUP, 3)).isEqualTo(SSL_REQUEST + STARTUP);
        filter.onServerBytes(("N" + AUTHENTICATION_OK).getBytes(ISO_8859_1));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 10_000})
    void when_bytesAreCutAnywhere_then_onlyThePasswordChanges(int chunk) {
        logIn();
        String others = message('Q', "SELECT password FROM t\0")
                + message('Q', "")
                + message('d', message('Q', "CREATE USER data PASSWORD 'kept'\0"))
                + message('S', "");

        String passed =
                send(others + message('P', "s\0CREATE USER a PASSWORD 'x'\0\0\0") + others, chunk);

        String verifier = passed.replaceFirst("(?s).*'(SCRAM[^']*)'.*", "$1");
        assertThat(ScramVerifier.parse(verifier).orElseThrow().matches("x")).isTrue();
        assertThat(passed)
                .isEqualTo(others
                        + message('P', "s\0CREATE USER a PASSWORD '" + verifier + "'\0\0\0")
                        + others);
    }

    @Test
    void when_aPasswordIsEmptyOrAVerifier_then_theServerGetsItUnchanged() {
        logIn();
        String query = message(
                'Q',
                "ALTER USER a PASSWORD ''; ALTER USER a PASSWORD '" + Entropy.verifier("x")
                        + "'\0");

        assertThat(send(query, 100)).isEqualTo(query);
    }

    @Test
    void when_aStatementPrecedesTheLogin_then_itWaits() {
        String query = message('Q', "SELECT 1\0");
        assertThat(send(STARTUP + query, 100)).isEqualTo(STARTUP);

        // The server echoes the client's nonce.
        filter.onServerBytes(message('R', i32(11) + AUTHENTICATION_OK).getBytes(ISO_8859_1));
        assertThat(take()).isEmpty();

        filter.onServerBytes(AUTHENTICATION_OK.getBytes(ISO_8859_1));
        assertThat(take()).isEqualTo(query);
    }

    @Test
    void when_aPasswordIsNotUtf8_then_theStatementRemainsInvalid() {
        logIn();

        String passed = send(message('Q', "ALTER USER a PASSWORD 'hush\u00e9'\0"), 100);

        assertThat(passed).doesNotContain("hush");
        byte[] sql = passed.substring(5, passed.length() - 1).getBytes(ISO_8859_1);
        assertThatThrownBy(() -> Utf8.decode(sql)).hasMessageContaining("invalid byte sequence");
    }

    @Test
    void when_aQueryIsTooLongForTheServer_then_itsTextIsBlanked() {
        logIn();
        String header = "Q" + i32(ClientStream.MESSAGE_BYTES_MAX + 1);

        assertThat(send(header + "hush", 100)).isEqualTo(header + "\0\0\0\0");
    }
}
