package io.biplane.integration.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.integration.fixture.PortClient;
import io.biplane.integration.fixture.PostgresMessages;
import io.biplane.integration.fixture.TestCluster;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;

import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/** Logins by SCRAM-SHA-256, with a client written from RFC 5802 alone. */
class PasswordLoginTest {
    private static final String CLIENT_NONCE = "fyko+d2lbbFgONRv9qkxdawL";
    private static TestCluster test;
    private static PortClient outside;

    @BeforeAll
    static void start() {
        test = TestCluster.up(TestCluster.standard(TestCluster.V25_2));
        outside = PortClient.create(test.sim, "outside");
        assertThat(test.sql("main", "CREATE USER ada WITH PASSWORD 'analytical'")
                        .isSuccess())
                .isTrue();
    }

    @AfterAll
    static void stop() {
        test.close();
    }

    private static String last(PortClient.Connection connection) {
        List<String> lines = PostgresMessages.lines(connection.heard.toByteArray());
        return lines.isEmpty() ? "" : lines.get(lines.size() - 1);
    }

    private static String say(PortClient.Connection connection, byte[] message) {
        int before = connection.heard.size();
        connection.send(message);
        test.runUntil(() -> connection.heard.size() > before, 30);
        test.runFor(0.1);
        return last(connection);
    }

    private static byte[] hmac(byte[] key, String text) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(key, "HmacSHA256"));
        return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] sasl(String text) {
        return PostgresMessages.content()
                .raw(text.getBytes(StandardCharsets.UTF_8))
                .as('p');
    }

    /** What the server says in the end; checks its signature on the way. */
    private static String logIn(String virtualCluster, String user, String password)
            throws GeneralSecurityException {
        return logIn(virtualCluster, user, password, () -> {});
    }

    /** @param meanwhile happens before the client sends its proof */
    private static String logIn(
            String virtualCluster, String user, String password, Runnable meanwhile)
            throws GeneralSecurityException {
        PortClient.Connection connection = outside.connect("n2");
        String asked = say(
                connection,
                PostgresMessages.startup("user", user, "options", "-ccluster=" + virtualCluster));
        assertThat(asked).isEqualTo("Authentication 10 SCRAM-SHA-256");
        String first = "n=,r=" + CLIENT_NONCE;
        byte[] initial = ("n,," + first).getBytes(StandardCharsets.UTF_8);
        say(
                connection,
                PostgresMessages.content()
                        .text("SCRAM-SHA-256")
                        .i32(initial.length)
                        .raw(initial)
                        .as('p'));
        String all = new String(connection.heard.toByteArray(), StandardCharsets.UTF_8);
        String challenge = all.substring(all.indexOf("r=" + CLIENT_NONCE));
        String[] parts = challenge.split(",");
        int iterations = Integer.parseInt(parts[2].substring(2));
        byte[] salt = Base64.getDecoder().decode(parts[1].substring(2));
        byte[] salted = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                .generateSecret(new PBEKeySpec(password.toCharArray(), salt, iterations, 256))
                .getEncoded();
        String withoutProof = "c=biws," + parts[0];
        String exchanged = first + "," + challenge + "," + withoutProof;
        byte[] proof = hmac(salted, "Client Key");
        byte[] stored = MessageDigest.getInstance("SHA-256").digest(proof);
        byte[] signature = hmac(stored, exchanged);
        for (int i = 0; i < proof.length; i++) {
            proof[i] ^= signature[i];
        }
        meanwhile.run();
        int before = connection.heard.size();
        String end = say(
                connection, sasl(withoutProof + ",p=" + Base64.getEncoder().encodeToString(proof)));
        if (!connection.isEnded) {
            String said = new String(connection.heard.toByteArray(), StandardCharsets.UTF_8);
            byte[] proven = hmac(hmac(salted, "Server Key"), exchanged);
            assertThat(said.substring(before))
                    .contains("v=" + Base64.getEncoder().encodeToString(proven));
        }
        return end;
    }

    @Test
    void the_right_password_is_let_in() throws GeneralSecurityException {
        assertThat(logIn("main", "ada", "analytical")).isEqualTo("ReadyForQuery I");
    }

    /** A user that does not exist is asked the same, and told the same. */
    @Test
    void others_learn_nothing() throws GeneralSecurityException {
        String refused = "ErrorResponse S=FATAL C=28P01 M=password authentication failed for user ";
        assertThat(logIn("main", "ada", "Analytical")).isEqualTo(refused + "\"ada\"");
        assertThat(logIn("main", "eve", "analytical")).isEqualTo(refused + "\"eve\"");
    }

    /** Source: docs/reference/cockroachdb-virtual-clusters.md §8. */
    @Test
    void a_user_of_one_virtual_cluster_is_none_of_another() throws GeneralSecurityException {
        assertThat(logIn("system", "ada", "analytical"))
                .startsWith("ErrorResponse S=FATAL C=28P01");
    }

    @Test
    void a_password_lets_nobody_in_who_may_not_log_in_and_is_kept_for_when_they_may()
            throws Exception {
        test.sql("main", "CREATE ROLE lin");
        test.sql("main", "ALTER USER lin PASSWORD 'first'");
        assertThat(logIn("main", "lin", "first")).contains("C=28P01");
        test.sql("main", "ALTER USER lin LOGIN");
        assertThat(logIn("main", "lin", "first")).isEqualTo("ReadyForQuery I");
        test.sql("main", "ALTER USER lin NOLOGIN");
        assertThat(logIn("main", "lin", "first")).contains("C=28P01");
        test.sql("main", "ALTER USER lin LOGIN");
        assertThat(logIn("main", "lin", "first")).isEqualTo("ReadyForQuery I");
    }

    @Test
    void a_proof_opens_no_session_in_the_virtual_cluster_that_has_become_the_default()
            throws Exception {
        String target = "SET CLUSTER SETTING server.controller.default_target_cluster = ";
        Consumer<String> aim = name -> {
            test.rows("system", target + "'" + name + "'");
            test.runFor(3);
        };
        aim.accept("main");
        assertThat(logIn("", "ada", "analytical")).isEqualTo("ReadyForQuery I");

        assertThat(logIn("", "ada", "analytical", () -> aim.accept("system"))).contains("C=28P01");
    }
}
