package io.biplane.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The walkthroughs of {@code docs/demo.md}, {@code docs/ranges.md}, {@code docs/regions.md},
 * {@code docs/backup.md}, {@code docs/changefeeds.md} and {@code docs/replication.md}, command by
 * command. They need psql on the PATH.
 */
@Timeout(600)
class DemoWalkTest {
    private static final Pattern VARIABLE = Pattern.compile("(\\w+)=\"(.*)\"");
    private static final Pattern PSQL = Pattern.compile("psql \"([^\"]*)\" -c \"(.*)\"");

    private static final Pattern CAPTURE =
            Pattern.compile("\\$ (\\w+)=\\$\\(psql \"([^\"]*)\" -Atc \"(.*)\"\\)");

    @TempDir
    Path folder;

    /** A command and the lines that have to appear after it, in order. */
    private record Step(String command, List<String> expected) {}

    private static List<Step> steps(String file, String walk) throws IOException {
        List<Step> steps = new ArrayList<>();
        boolean isConsole = false;
        String page = Files.readString(Path.of("../../docs", file));
        String section =
                walk.isEmpty() ? page : page.split("## Walkthrough: " + walk)[1].split("\n## ")[0];
        for (String line : section.lines().toList()) {
            if (line.startsWith("```")) {
                isConsole = line.equals("```console");
            } else if (isConsole && (line.startsWith("$ ") || line.startsWith("biplane> "))) {
                steps.add(new Step(line, new ArrayList<>()));
            } else if (isConsole) {
                steps.get(steps.size() - 1).expected().add(line);
            }
        }
        return steps;
    }

    @Test
    @Tag("slow")
    void when_somebodyFollowsTheWalk_then_everythingIsAsThePageSays() throws Exception {
        follow("demo.md", "faults and time");
    }

    @Test
    @Tag("slow")
    void psql_sees_virtual_clusters() throws Exception {
        follow("demo.md", "virtual clusters");
    }

    @Test
    @Tag("slow")
    void psql_splits_a_table_and_sees_its_ranges() throws Exception {
        follow("ranges.md", "ranges");
    }

    @Test
    @Tag("slow")
    void psql_follows_a_changefeed_and_loses_its_sink() throws Exception {
        follow("changefeeds.md", "changefeeds");
    }

    /** Its latencies are in virtual time. */
    @Test
    @Tag("slow")
    void psql_feels_the_distance_to_a_region_and_loses_it() throws Exception {
        follow("regions.md", "regions");
    }

    /** The recordings replay without the folder, do not create it, and hold no credentials. */
    @Test
    @Tag("slow")
    void psql_restores_a_backup_in_a_second_demo() throws Exception {
        follow("backup.md", "backup and restore");
        Files.move(folder.resolve("backups"), folder.resolve("moved"));

        try (LiveCommand replay = new LiveCommand(folder)) {
            for (String recording : List.of("first.session", "second.session")) {
                replay.run("replay", recording);
                replay.await(Pattern.compile("equal to the recorded one"), recording);
            }
        }
        assertThat(folder.resolve("backups")).doesNotExist();
        assertThat(Files.readString(folder.resolve("second.session"), StandardCharsets.ISO_8859_1))
                .contains("AWS_SECRET_ACCESS_KEY=redacted")
                .doesNotContain("hush");
    }

    @Test
    @Tag("slow")
    void psql_fails_over_to_a_standby_and_back() throws Exception {
        follow("replication.md", "fail over and back");

        assertThat(Files.readString(
                        folder.resolve("failover.session"), StandardCharsets.ISO_8859_1))
                .contains("replicator:stand-in-")
                .doesNotContain("wingspan", "demo:demo");
    }

    @Test
    @Tag("slow")
    void psql_follows_the_page_on_virtual_clusters() throws Exception {
        follow("virtual-clusters.md", "");
    }

    /** @param walk the title of a walkthrough; empty for the whole page */
    private void follow(String file, String walk) throws Exception {
        // A name is expanded before any name that is its prefix.
        Map<String, String> variables = new TreeMap<>(Comparator.reverseOrder());
        variables.put("$HOME", folder.toString());
        int commands = 0;
        try (LiveCommand demo = new LiveCommand(folder)) {
            for (Step step : steps(file, walk)) {
                Matcher variable = VARIABLE.matcher(step.command().substring(2));
                Matcher psql = PSQL.matcher(step.command());
                Matcher capture = CAPTURE.matcher(step.command());
                if (step.command().startsWith("biplane> ")) {
                    demo.type(step.command().substring("biplane> ".length()));
                } else if (capture.matches()) {
                    String value = demo.query(
                            expanded(capture.group(2), variables), "-Atc", capture.group(3));
                    variables.put("$" + capture.group(1), value.strip());
                } else if (variable.matches()) {
                    variables.put("$" + variable.group(1), variable.group(2));
                } else if (psql.find()) {
                    demo.psql(
                            expanded(psql.group(1), variables), expanded(psql.group(2), variables));
                } else if (step.command().startsWith("$ curl -s ")) {
                    demo.curl(step.command().split("\"", -1)[1]);
                } else if (step.command().startsWith("$ grep ")) {
                    String[] words = step.command().split(" ", -1);
                    demo.grep(words[2], words[3]);
                } else {
                    String line = step.command().substring("$ ./biplane ".length());
                    demo.run(expanded(line, variables).replace("\"", "").split(" "));
                }
                for (String line : step.expected()) {
                    demo.await(pattern(line), step.command());
                }
                commands++;
            }
        }
        assertThat(commands).isGreaterThan(file.equals("demo.md") ? 20 : 12);
    }

    private static String expanded(String text, Map<String, String> variables) {
        String expanded = text;
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            expanded = expanded.replace(variable.getKey(), variable.getValue());
        }
        return expanded;
    }

    /** The words of a line, whatever is between them; three dots stand for anything. */
    private static Pattern pattern(String line) {
        StringBuilder words = new StringBuilder();
        for (String word : line.replace("|", " ").strip().split("\\s+")) {
            StringBuilder parts = new StringBuilder();
            for (String part : word.split("…", -1)) {
                parts.append(parts.isEmpty() ? "" : "[^\\n]*?").append(Pattern.quote(part));
            }
            words.append(words.isEmpty() ? "" : "[\\s|]+").append(parts);
        }
        return Pattern.compile(words.toString());
    }
}
