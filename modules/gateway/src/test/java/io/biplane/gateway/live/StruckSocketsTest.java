package io.biplane.gateway.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.Optional;

/** Faults of commits reach a client on a real socket, from the prompt and from the HTTP API. */
@Timeout(300)
class StruckSocketsTest {
    @Test
    void when_aStepWaitsForACommit_then_itStrikesASocketOnce(@TempDir Path folder)
            throws Exception {
        InetAddress host = InetAddress.getByName("127.0.0.1");
        Ports ports = Ports.free(host, 13_470, 3);
        int web = Ports.freeBlock(host, 15_470, 3);
        Endpoints endpoints = new Endpoints(
                ports,
                Optional::empty,
                Optional.empty(),
                Optional.of(new Endpoints.Web(web, false)));
        Sessions.Typist typist = new Sessions.Typist();
        try (LiveSession session =
                        new LiveSession(Sessions.plan(1), endpoints, folder.resolve("s"), typist);
                HttpClient http = HttpClient.newHttpClient();
                RawClient client = new RawClient(ports.of("n1"), "root");
                RawClient other = new RawClient(ports.of("n2"), "root")) {
            client.untilReady();
            other.untilReady();
            client.query("CREATE TABLE t (k STRING PRIMARY KEY)");

            assertThat(typist.type(session, "\\fault fail_commit")).contains("heal fault-1");
            assertThat(client.query("INSERT INTO t VALUES ('refused')")).contains("40001");

            typist.type(session, "\\fault ambiguous_rollback");
            assertThat(typist.type(session, "\\fault heal fault-2")).isEqualTo("fault-3");
            assertThat(client.query("INSERT INTO t VALUES ('spared')")).contains("INSERT 0 1");
            assertThat(typist.type(session, "\\fault fail_commit kv")).contains("no load 'kv'");

            HttpRequest request = HttpRequest.newBuilder(
                            URI.create("http://127.0.0.1:" + web + "/api/v1/prompt"))
                    .header("Content-Type", "application/vnd.biplane.line")
                    .POST(HttpRequest.BodyPublishers.ofString(
                            "\\fault lose_commit_reply { table: t }"))
                    .build();
            assertThat(http.send(request, BodyHandlers.discarding()).statusCode())
                    .isEqualTo(202);
            client.query("SELECT 1");
            assertThatThrownBy(() -> client.query("INSERT INTO t VALUES ('unknown')"))
                    .isInstanceOf(IOException.class);

            assertThat(other.query("SELECT k FROM t"))
                    .contains("spared", "unknown")
                    .doesNotContain("refused");
        }
    }
}
