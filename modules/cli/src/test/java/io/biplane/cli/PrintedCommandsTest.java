package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Printed commands are pasted into a shell, and the arguments that it makes of them are run. */
class PrintedCommandsTest {
    private static final Pattern ON_CONSOLE = Pattern.compile("(?m)^ *\\w+ +(biplane .*)$");
    private static final Pattern ON_PAGE = Pattern.compile("<code>(biplane [^<]*)</code>");

    @TempDir
    Path folder;

    private Path file;
    private Path store;

    @BeforeEach
    void writeAFailingScenario() throws Exception {
        store = folder.resolve("my $(echo store)");
        file = Files.writeString(folder.resolve("it's $HOME --seed 1\n::x\u001b[2J.yaml"), """
                scenario: a failing check
                clusters:
                  east: { nodes: 1, storage: heap }
                load:
                  kv: { workload: kv, clients: 1, rate: 5/s }
                timeline:
                  - { at: 100ms, id: user, sql: "CREATE USER a PASSWORD 'hush'" }
                  - { at: 300ms, pause: n1, for: 100ms }
                horizon: 1s
                expect:
                  always:
                    - { sql: "SELECT e'a\\\\x1b[2J\\\\n::b'", name: "c\\a", rows: [[d]] }
                """);
    }

    private Session run(String verb, String... flags) {
        Session session = new Session();
        List<String> arguments =
                new ArrayList<>(List.of(verb, file.toString(), "-o", store.toString()));
        arguments.addAll(List.of("--set", "timeline.user.sql=CREATE USER b PASSWORD $$hush2$$"));
        arguments.addAll(List.of("--annotate", "github"));
        arguments.addAll(List.of(flags));
        assertThat(session.run(arguments.toArray(String[]::new)))
                .as(session.err())
                .isEqualTo(1);
        assertThat(session.out() + session.err())
                .doesNotContain("hush")
                .doesNotContainPattern("[\\p{Cc}&&[^\n]]|(?m)^\\s*::[xb]");
        return session;
    }

    private static List<String> commands(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .map(found -> found.group(1))
                .distinct()
                .toList();
    }

    /** Moves the latest results away, and deletes the scenario. */
    private Path moved() throws Exception {
        Files.delete(file);
        return Files.move(store.resolve("latest").toRealPath(), folder.resolve("moved $PWD run"));
    }

    private static List<String> commandsOn(Path page) throws Exception {
        return commands(ON_PAGE, Files.readString(page).replaceAll("</?span>", "")).stream()
                .map(html ->
                        html.replace("&#39;", "'").replace("&quot;", "\"").replace("&amp;", "&"))
                .toList();
    }

    /** Runs a command as if it were pasted in a folder, and returns what it printed. */
    private String paste(String command, Path in) throws Exception {
        Process shell = new ProcessBuilder(
                        "bash", "-c", "biplane() { printf '%s\\0' \"$@\"; }; " + command)
                .redirectErrorStream(true)
                .start();
        String[] arguments = new String(shell.getInputStream().readAllBytes(), UTF_8).split("\0");
        assertThat(shell.waitFor()).as(command).isZero();
        arguments[1] = in.resolve(arguments[1]).toString();
        Session session =
                new Session().with("BIPLANE_OUT", folder.resolve("pasted").toString());
        assertThat(session.run(arguments)).as(command + session.err()).isIn(0, 1);
        assertThat(session.out() + session.err()).as(command).doesNotContain("hush", "\u001b");
        return session.out() + session.err();
    }

    @Test
    void when_aRunFails_then_itsCommandsWork_andThoseOfItsReportInAMovedFolder() throws Exception {
        String printed = run("run", "--summary", "full").out();
        String trace = printed.replaceFirst("(?s).*( trace \\w+).*", "$1");

        List<String> onConsole = commands(ON_CONSOLE, printed);
        assertThat(onConsole).hasSize(2);
        assertThat(paste(onConsole.get(0) + " --summary full", folder)).contains(trace);
        paste(onConsole.get(1), folder);

        Path moved = moved();
        List<String> onPage = commandsOn(moved.resolve("report.html"));
        assertThat(onPage)
                .map(command -> command.split(" ", -1)[1])
                .containsExactly("replay", "explain", "replay", "run", "report");
        assertThat(paste(onPage.getFirst(), moved)).contains("the trace equals the recorded one");
        for (String command : onPage.subList(1, onPage.size())) {
            paste(command, moved);
        }
    }

    @Test
    void when_seedsFail_then_theCommandsOfTheirPageWorkInAMovedFolder() throws Exception {
        run("run", "--seeds", "2");

        Path moved = moved();

        assertThat(moved.resolve("source.yaml")).content().doesNotContain("hush");
        assertThat(commandsOn(moved.resolve("summary.html")))
                .singleElement()
                .satisfies(
                        command -> assertThat(paste(command, moved)).contains("FAILED", "seed=2"));
    }

    @Test
    void when_aSwarmFails_then_theCommandsOfItsPageWorkInAMovedFolder() throws Exception {
        run("swarm", "--seeds", "2");

        Path moved = moved();

        assertThat(commandsOn(moved.resolve("summary.html")))
                .singleElement()
                .satisfies(
                        command -> assertThat(paste(command, moved)).contains("FAILED", "seed=2"));
        try (var files = Files.walk(moved)) {
            assertThat(files.filter(Files::isRegularFile))
                    .allSatisfy(stored -> assertThat(stored).content(UTF_8).doesNotContain("hush"));
        }
    }
}
