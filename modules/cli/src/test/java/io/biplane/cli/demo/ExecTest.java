package io.biplane.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.cli.Session;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** {@code biplane exec} with shell scripts as commands. */
@Timeout(120)
class ExecTest {
    private final Session session = new Session();

    @TempDir
    private Path folder;

    private String scenario(boolean isSecure) throws IOException {
        session.with("BIPLANE_OUT", folder.resolve("store").toString());
        return Files.writeString(folder.resolve("late.yaml"), """
                scenario: an early and a late fault
                clusters:
                  e: { nodes: 3, storage: heap, secure: %s, virtual_clusters: { main: { ranges: 1 } } }
                timeline:
                  - { at: 0s, id: early, isolate: n3, for: 10ms }
                  - { at: 50m, id: late, kill: n1 }
                horizon: 1h
                """.formatted(isSecure))
                .toString();
    }

    @Test
    void when_theCommandEnds_then_itsCodeIsReturned_and_theSessionReplays() throws IOException {
        String atFile = "@" + Files.writeString(folder.resolve("words"), "expanded");
        Path seen = folder.resolve("seen");
        String script = "sleep 1; printf '%s\\n' \"$DATABASE_URL\" \"$@\" >\"$0\"; exit 7";

        int code = session.run(
                "exec",
                scenario(false),
                "--seed",
                "5",
                "--",
                "sh",
                "-c",
                script,
                seen.toString(),
                atFile,
                "--",
                "--help",
                "",
                "a 'secret' ${HOME} *");

        assertThat(code).as(session.err()).isEqualTo(7);
        List<String> lines = Files.readAllLines(seen);
        assertThat(lines.get(0))
                .matches(
                        "postgresql://root@127.0.0.1:\\d+/defaultdb\\?options=-ccluster%3Dmain&sslmode=disable");
        assertThat(lines.subList(1, lines.size()))
                .containsExactly(atFile, "--", "--help", "", "a 'secret' ${HOME} *");
        assertThat(session.out()).isEmpty();
        assertThat(session.err())
                .contains("seed 5", "isolate n3", "ended before the timeline had fired late;");

        Path recording = Path.of(session.err().split("biplane replay ", -1)[1].strip());
        assertThat(recording).startsWith(folder.resolve("store"));
        assertThat(Files.readString(recording, StandardCharsets.ISO_8859_1))
                .doesNotContain("secret");
        Session replay = new Session();
        assertThat(replay.run("replay", recording.toString())).isZero();
        assertThat(replay.err()).contains("equal to the recorded one");
    }

    @Test
    void when_theInputIsBad_then_theMessageNamesTheFix() throws IOException {
        assertThat(session.run("exec", scenario(false), "true")).isEqualTo(2);
        assertThat(session.run("exec", scenario(false), "--")).isEqualTo(2);
        assertThat(session.err()).contains("then --, then the command");

        Path invalid =
                Files.writeString(folder.resolve("invalid.yaml"), "scenario: x\nclustres: {}\n");
        assertThat(session.run("exec", invalid.toString(), "--", "true")).isEqualTo(4);
        assertThat(session.err()).contains("invalid.yaml:2");

        assertThat(session.run("exec", scenario(false), "--", "no-such-program"))
                .isEqualTo(2);
        assertThat(session.err())
                .contains(
                        "cannot start 'no-such-program': ",
                        "No such file",
                        "add its folder to PATH");
    }

    @Test
    @Tag("slow")
    void when_aScriptPostsAFault_then_itGetsTheAnswer_and_ctrlCEndsIt() throws Exception {
        Path seen = folder.resolve("seen");
        String script = "sleep 100 & printf '%s\\n' \"$DATABASE_URL\" \"$BIPLANE_CONSOLE_URL\""
                + " \"$BIPLANE_CONSOLE_COOKIE\" $$ >\"$0.new\"; mv \"$0.new\" \"$0\"; wait";
        String file = scenario(true);
        CompletableFuture<Integer> code = CompletableFuture.supplyAsync(
                () -> session.run("exec", file, "--", "sh", "-c", script, seen.toString()));
        List<String> lines;
        try {
            while (!Files.exists(seen) && !code.isDone()) {
                Thread.sleep(20);
            }
            lines = Files.readAllLines(seen);
            assertThat(lines.get(0)).contains("//demo:demo@", "sslmode=verify-full&sslrootcert=");
            String url = lines.get(1);
            String cookie = lines.get(2);
            assertThat(post(url, cookie, "\\fault kill n2"))
                    .startsWith("202 ")
                    .contains("\"answer\":\"fault-1");
            assertThat(post(url, cookie, "\\fault kill n9")).startsWith("400 ").contains("n9");
            assertThat(post(url, "none=1", "\\fault kill n1")).startsWith("401 ");
        } finally {
            session.interruption().signal();
        }
        assertThat(code.get()).isEqualTo(130);
        assertThat(ProcessHandle.of(Long.parseLong(lines.get(3)))).isEmpty();
        assertThat(session.err()).contains("kill n2", "biplane replay").doesNotContain("kill n1");
    }

    private static String post(String console, String cookie, String line) throws Exception {
        HttpResponse<String> response = HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create(console + "/api/v1/prompt"))
                                .header("Cookie", cookie)
                                .header("Content-Type", "application/vnd.biplane.line")
                                .POST(HttpRequest.BodyPublishers.ofString(line))
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }
}
