package io.biplane.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.gateway.live.Endpoints;
import io.biplane.gateway.live.LiveSession;
import io.biplane.gateway.live.Ports;
import io.biplane.gateway.live.Sessions;

import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** A monitor gets no answer from a node that SQL clients get none from. */
@Timeout(300)
class PausedNodeTest {
    private final HttpClient client = HttpClient.newHttpClient();

    @TempDir
    Path folder;

    private CompletableFuture<HttpResponse<String>> get(int port, String path) {
        return client.sendAsync(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                        .build(),
                BodyHandlers.ofString());
    }

    /** Returns when a page shows the state after the line. */
    private void type(int port, String line) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + port + "/api/v1/prompt"))
                .header("Content-Type", "application/vnd.biplane.line")
                .POST(HttpRequest.BodyPublishers.ofString(line))
                .build();
        assertThat(client.send(request, BodyHandlers.ofString()).statusCode()).isEqualTo(202);
        int code = 0;
        while (code != 200) {
            code = get(port, "/api/v1/cluster").join().statusCode();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"pause n2", "isolate n2"})
    void when_aNodeIsSilent_then_itsHttpPortAnswersOnlyAfterwards(String fault) throws Exception {
        InetAddress host = InetAddress.getByName("127.0.0.1");
        int n1 = Ports.freeBlock(host, 15_400, 3);
        Endpoints endpoints = new Endpoints(
                Ports.free(host, 13_400, 3),
                Optional::empty,
                Optional.empty(),
                Optional.of(new Endpoints.Web(n1, false)));
        try (LiveSession _ = new LiveSession(
                Sessions.plan(1), endpoints, folder.resolve("s"), Sessions.SILENT)) {
            assertThat(get(n1 + 1, "/health").join().statusCode()).isEqualTo(200);
            type(n1, "\\fault " + fault);
            type(n1, "\\time run 1s");

            List<CompletableFuture<HttpResponse<String>>> held = Stream.of(
                            "/health", "/_status/vars", "/")
                    .map(path -> get(n1 + 1, path))
                    .toList();
            type(n1, "\\time run 1s");
            assertThat(get(n1 + 2, "/_status/vars").join().statusCode()).isEqualTo(200);
            assertThat(held).noneMatch(CompletableFuture::isDone);

            type(n1, "\\fault heal");
            assertThat(held).allMatch(answer -> answer.join().statusCode() == 200);
        }
    }
}
