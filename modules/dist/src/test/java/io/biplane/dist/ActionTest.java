package io.biplane.dist;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The GitHub action: which seeds it takes, what it tells, when it fails. In most tests a script
 * stands for the command, which keeps what it was asked and ends as it is told.
 */
class ActionTest {
    private static final String COMMAND = """
            #!/bin/sh
            printf '%s\\n' "$@" >"$ASKED"
            if [ "$CODE" = 1 ]; then
                mkdir "$RUNNER_TEMP/biplane/latest"
                echo 'file seed verdict' >"$RUNNER_TEMP/biplane/latest/seeds.tsv"
            fi
            exit "$CODE"
            """;

    /** Some seeds keep the client waiting longer than it allows: all of them. */
    private static final String BROKEN = """
            scenario: a node dies
            horizon: 4s
            clusters: { e: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
            load: { kv: { workload: kv, clients: 2, rate: 20/s, keys: 5 } }
            timeline:
              - { at: 1s, id: crash, kill: { node: leaseholder(main.kv) }, for: 500ms }
            expect:
              overall: { kv.max: < 1us }
            """;

    @TempDir
    private Path folder;

    private Action action;

    @BeforeEach
    void layOut() throws Exception {
        action = new Action(folder);
        Files.createDirectories(action.workspace().resolve("scenarios"));
        for (String name : List.of("a", "b")) {
            Files.writeString(action.workspace().resolve("scenarios/" + name + ".yaml"), BROKEN);
        }
        Path command = Files.writeString(folder.resolve("command"), COMMAND);
        assertThat(command.toFile().setExecutable(true)).isTrue();
    }

    private Action.Ended run(int code, String... inputs) throws Exception {
        Map<String, String> with = new TreeMap<>(Map.of("scenarios", "scenarios/*.yaml"));
        for (int i = 0; i < inputs.length; i += 2) {
            with.put(inputs[i], inputs[i + 1]);
        }
        return action.run(
                with,
                Map.of(
                        "BIPLANE", folder.resolve("command").toString(),
                        "ASKED", folder.resolve("asked").toString(),
                        "CODE", String.valueOf(code)));
    }

    private void script(String name, String text) throws Exception {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        assertThat(Files.writeString(file, "#!/bin/sh\n" + text).toFile().setExecutable(true))
                .isTrue();
    }

    private List<String> asked() throws Exception {
        return Files.readAllLines(folder.resolve("asked"));
    }

    private String seeds() throws Exception {
        return asked().get(asked().indexOf("--seeds") + 1);
    }

    private void git(String... arguments) throws Exception {
        String[] command = new String[arguments.length + 1];
        command[0] = "git";
        System.arraycopy(arguments, 0, command, 1, arguments.length);
        Unpacked.Ended ended = Unpacked.run(
                action.workspace(),
                Map.of("PATH", System.getenv("PATH"), "HOME", folder.toString()),
                command);
        assertThat(ended.code()).as(ended.text()).isZero();
    }

    private void commit() throws Exception {
        git("add", ".");
        git("-c", "user.name=a", "-c", "user.email=a@example.org", "commit", "-q", "-m", "a");
    }

    /** With others a second try could be green by chance. */
    @Test
    void when_theTreeIsTheSame_then_soAreTheSeedsOfAGate() throws Exception {
        git("init", "-q");
        commit();
        run(0);
        String first = seeds();
        assertThat(first).matches("\\d+\\.\\.\\d+");
        assertThat(asked()).contains("--gate", "--no-explore");
        String[] ends = first.split("\\.\\.");
        assertThat(Long.parseLong(ends[1]) - Long.parseLong(ends[0])).isEqualTo(19);
        run(0);
        assertThat(seeds()).isEqualTo(first);
        Files.writeString(action.workspace().resolve("another"), "file");
        commit();
        run(0);
        assertThat(seeds()).isNotEqualTo(first);
    }

    @Test
    void when_thereIsNoRepository_then_theSeedsFollowFromTheFiles() throws Exception {
        run(0);
        String first = seeds();
        run(0);
        assertThat(seeds()).isEqualTo(first);
        Files.writeString(action.workspace().resolve("scenarios/a.yaml"), "another");
        run(0);
        assertThat(seeds()).isNotEqualTo(first);
    }

    @Test
    void when_itIsNight_then_theSeedsAreThoseOfTheDayAndTheFloorIsWhatWasAskedFor()
            throws Exception {
        long before = LocalDate.now(ZoneOffset.UTC).toEpochDay();
        run(0, "mode", "nightly", "seeds-min", "30", "budget", "1h");
        long after = LocalDate.now(ZoneOffset.UTC).toEpochDay();
        assertThat(seeds())
                .isIn(
                        before * 1000 + ".." + (before * 1000 + 999),
                        after * 1000 + ".." + (after * 1000 + 999));
        assertThat(asked())
                .startsWith("swarm", "scenarios/a.yaml", "scenarios/b.yaml")
                .contains("--floor=runs=60")
                .doesNotContain("--gate")
                .containsSubsequence("--budget", "1h", "--annotate", "github");
    }

    @Test
    void when_seedsWereBrokenOnce_then_theyAreRunToo() throws Exception {
        assertThat(run(0, "mode", "replay", "corpus", "seeds.tsv").outputs())
                .containsEntry("verdict", "held")
                .containsEntry("seeds-run", "0");
        assertThat(folder.resolve("asked")).as("there is no corpus yet").doesNotExist();
        Files.writeString(action.workspace().resolve("seeds.tsv"), "9\tx\tscenarios/a.yaml\t1,2\n");
        assertThat(run(3, "mode", "replay", "corpus", "seeds.tsv").outputs())
                .containsEntry("verdict", "inconclusive");
        Files.writeString(
                action.workspace().resolve("seeds.tsv"),
                "7\tx\tscenarios/a.yaml\n4\tx\tscenarios/b.yaml\n7\tx\tscenarios/b.yaml\n"
                        + "9\tx\tscenarios/a.yaml\t1,2\n\n");
        assertThat(run(0, "mode", "replay", "corpus", "seeds.tsv").log())
                .contains("biplane shrink scenarios/a.yaml --seed 9 --swarm --draws-of 1,2");
        assertThat(seeds()).isEqualTo("4,7");
        assertThat(asked()).contains("--gate");
        run(0, "corpus", "seeds.tsv");
        assertThat(seeds()).matches("4,7,\\d+\\.\\.\\d+");
        run(0, "mode", "nightly", "corpus", "seeds.tsv", "floors", "served=0 drained=2");
        assertThat(asked())
                .containsSubsequence("--floor=runs=44", "--floor=served=0", "--floor=drained=2");
    }

    @Test
    void when_aKnownSeedLiesBehindThoseOfTheNight_then_theNightBeginsWithIt() throws Exception {
        Path corpus = Files.writeString(action.workspace().resolve("seeds.tsv"), "200000000\n");

        Action.Ended ended = action.run(
                Map.of(
                        "scenarios",
                        "./scenarios/a.yaml",
                        "mode",
                        "nightly",
                        "corpus",
                        "seeds.tsv",
                        "budget",
                        "1h"),
                Map.of(
                        "BIPLANE",
                        Files.writeString(
                                        folder.resolve("command"),
                                        "#!/bin/sh\ncat \"$RUNNER_TEMP/biplane/swarm-corpus.tsv\"\n")
                                .toString()));

        assertThat(ended.log()).contains("200000000\tunknown\tscenarios/a.yaml");
        assertThat(corpus).hasContent("200000000");
    }

    @Test
    void when_aSeedOfTheNightRunsOut_then_itIsTold_andOfTheCorpusNoneMay() throws Exception {
        Files.writeString(folder.resolve("command"), """
                #!/bin/sh
                mkdir "$RUNNER_TEMP/biplane/latest"
                printf 'file\\tseed\\tverdict\\na.yaml\\t7\\theld\\nb.yaml\\t7\\theld\\na.yaml\\t8\\theld\\na.yaml\\t17\\tran_out\\n' >"$RUNNER_TEMP/biplane/latest/seeds.tsv"
                """);
        Path corpus = action.workspace().resolve("seeds.tsv");

        Action.Ended ended = run(0, "mode", "nightly", "corpus", "seeds.tsv");
        assertThat(ended.code()).isZero();
        assertThat(ended.log()).contains("::warning::seed 17 of a.yaml ran out");
        assertThat(corpus).doesNotExist();

        Files.writeString(corpus, "7\n");
        assertThat(run(0, "mode", "nightly", "corpus", "seeds.tsv").code()).isZero();
        Files.writeString(corpus, "7\n8\n");
        ended = run(0, "mode", "nightly", "corpus", "seeds.tsv");
        assertThat(ended.code()).isEqualTo(3);
        assertThat(ended.log()).contains("::error::seed 8 of the corpus was not over");
        Files.writeString(corpus, "7\n17\n");
        assertThat(run(0, "mode", "nightly", "corpus", "seeds.tsv").code()).isEqualTo(3);
    }

    @Test
    void when_aFileNameIsEscapedForSpreadsheets_then_itMatchesTheCorpus() throws Exception {
        Files.writeString(folder.resolve("command"), """
                #!/bin/sh
                mkdir "$RUNNER_TEMP/biplane/latest"
                printf 'file\\tseed\\tverdict\\n\\047@b.yaml\\t7\\tvacuous\\n' >"$RUNNER_TEMP/biplane/latest/seeds.tsv"
                """);
        Files.writeString(action.workspace().resolve("seeds.tsv"), "7\tx\t@b.yaml\n");

        assertThat(run(0, "mode", "replay", "corpus", "seeds.tsv").log())
                .contains("::error::seed 7 of @b.yaml was broken once");
    }

    @Test
    void when_aSeedOfTheCorpusTriesNothingInItsOwnFile_then_noOtherFileMakesUpForIt()
            throws Exception {
        Files.writeString(folder.resolve("command"), """
                #!/bin/sh
                mkdir "$RUNNER_TEMP/biplane/latest"
                printf 'file\\tseed\\tverdict\\na.yaml\\t7\\theld\\nb.yaml\\t7\\tvacuous\\n' >"$RUNNER_TEMP/biplane/latest/seeds.tsv"
                """);
        Path corpus = Files.writeString(action.workspace().resolve("seeds.tsv"), "7\tx\ta.yaml\n");
        assertThat(run(0, "mode", "replay", "corpus", "seeds.tsv").code()).isZero();

        Files.writeString(corpus, "7\tx\tb.yaml\n");
        Action.Ended ended = run(0, "mode", "replay", "corpus", "seeds.tsv");

        assertThat(ended.code()).isEqualTo(3);
        assertThat(ended.log())
                .contains("::error::seed 7 of b.yaml was broken once, and tries nothing now");
    }

    /** As a checkout with a path, a block of YAML and a link make them. */
    @Test
    void when_aGateIsWrittenOtherwise_then_itHasItsCorpusFirstAndSeedsOfItsTree() throws Exception {
        assertThat(run(0, "corpus", "seeds.tsv").log())
                .contains("::warning::there is no file seeds.tsv");
        Files.writeString(action.workspace().resolve("seeds.tsv"), "9000000000\n");
        Files.createSymbolicLink(action.workspace().resolve("scenarios/c.yaml"), Path.of("a.yaml"));
        List<String> seeds = new ArrayList<>();
        for (String code : List.of("one", "another")) {
            Files.writeString(action.workspace().resolve("scenarios/code"), code);
            git("-C", "scenarios", "init", "-q");
            git("-C", "scenarios", "add", ".");
            git(
                    "-C",
                    "scenarios",
                    "-c",
                    "user.name=a",
                    "-c",
                    "user.email=a@example.org",
                    "commit",
                    "-q",
                    "-m",
                    "a");
            run(0, "corpus", "seeds.tsv\n", "mode", "gate\n");
            seeds.add(seeds());
        }

        assertThat(seeds).doesNotHaveDuplicates().allMatch(some -> some.startsWith("9000000000,"));
        assertThat(asked()).startsWith("swarm", "scenarios/a.yaml", "scenarios/b.yaml", "--seeds");
        assertThat(folder.resolve("temp/biplane/swarm-corpus.tsv"))
                .content()
                .contains("9000000000\tunknown\tscenarios/a.yaml");
    }

    @Test
    void when_theCorpusOrItsFilesAreNotThoseThatAreNamed_then_thatIsAWarning() throws Exception {
        assertThat(run(0, "mode", "replay", "corpus", "seeds.tsv").log())
                .contains("::warning::there is no file seeds.tsv");
        Files.writeString(
                action.workspace().resolve("seeds.tsv"),
                "7\tx\tscenarios/a.yaml\n8\tx\tscenarios/b.yaml\n");

        assertThat(run(
                                0,
                                "mode",
                                "replay",
                                "corpus",
                                "seeds.tsv",
                                "scenarios",
                                "./scenarios/b.yaml")
                        .log())
                .contains("seeds of scenarios/a.yaml, which is not among the scenarios")
                .doesNotContain("seeds of scenarios/b.yaml");
    }

    @Test
    void when_linesOfTheCorpusAreOfOtherRuns_then_thatIsSaid() throws Exception {
        Files.writeString(
                action.workspace().resolve("seeds.tsv"),
                "5\n7\tx --set horizon=9s\tscenarios/a.yaml\n8\tx\tgone.yaml\n");

        Action.Ended ended = run(0, "mode", "replay", "corpus", "seeds.tsv");

        assertThat(seeds()).isEqualTo("5,8");
        assertThat(ended.log())
                .contains("biplane shrink scenarios/a.yaml --seed 7 --swarm --set horizon=9s")
                .contains("::warning::the corpus has seeds of gone.yaml");
        assertThat(action.workspace().resolve("seeds.tsv")).content().hasLineCount(3);
    }

    /** A floor above what can be run is wrong usage. */
    @Test
    void when_aNightHasFilesOrSeedsTwice_then_itsFloorCountsThemOnce() throws Exception {
        run(0, "mode", "nightly");
        Files.writeString(action.workspace().resolve("seeds.tsv"), seeds().split("\\.")[0] + "\n");

        run(
                0,
                "mode",
                "nightly",
                "corpus",
                "seeds.tsv",
                "scenarios",
                "./scenarios/a.yaml scenarios/*.yaml");

        boolean isSameDay = seeds().matches("(\\d+),\\1\\..*");
        assertThat(asked()).contains("--floor=runs=" + (isSameDay ? 40 : 42));
    }

    @Test
    void when_javaEndsWithOneAndHasRunNothing_then_theStepFailsWhateverWasAsked() throws Exception {
        Files.writeString(folder.resolve("command"), "#!/bin/sh\nexit 1\n");

        Action.Ended ended = run(1, "fail-on", "never");

        assertThat(ended.code()).isEqualTo(70);
        assertThat(ended.outputs()).containsEntry("verdict", "failed");
    }

    /** GitHub signals the process of the step, and none of its children. */
    @Test
    void when_theJobIsCancelled_then_whatWasFoundIsToldAndKept() throws Exception {
        Files.writeString(folder.resolve("command"), """
                #!/bin/sh
                found() {
                    mkdir "$RUNNER_TEMP/biplane/latest"
                    printf 'file\\tseed\\tverdict\\na.yaml\\t7\\tbroken\\n' >"$RUNNER_TEMP/biplane/latest/seeds.tsv"
                    printf '7\\tx\\ta.yaml\\n' >"$RUNNER_TEMP/biplane/swarm-corpus.tsv"
                    exit 130
                }
                trap found TERM
                kill -TERM $PPID
                while kill -0 $PPID; do :; done
                """);

        Action.Ended ended = run(0, "mode", "nightly", "corpus", "seeds.tsv", "fail-on", "never");

        assertThat(ended.code()).as(ended.log()).isEqualTo(130);
        assertThat(ended.outputs())
                .containsEntry("verdict", "broken")
                .containsEntry("failing", "a.yaml:7");
        assertThat(action.workspace().resolve("seeds.tsv")).hasContent("7\tx\ta.yaml");
    }

    /** Rows: what fails the step. Columns: how a swarm ends. */
    @Test
    void when_theCommandHasEnded_then_theStepFailsAsItWasAskedTo() throws Exception {
        int[] codes = {0, 1, 2, 3, 5, 70};
        Map<String, int[]> expected = new TreeMap<>(Map.of(
                "inconclusive", codes,
                "broken", new int[] {0, 1, 2, 0, 5, 70},
                "never", new int[] {0, 0, 2, 0, 0, 70}));
        List<String> verdicts =
                List.of("held", "broken", "failed", "inconclusive", "diverged", "failed");
        for (Map.Entry<String, int[]> row : expected.entrySet()) {
            for (int i = 0; i < codes.length; i++) {
                Action.Ended ended = run(codes[i], "fail-on", row.getKey());
                assertThat(ended.code())
                        .as(row.getKey() + " " + codes[i])
                        .isEqualTo(row.getValue()[i]);
                assertThat(ended.outputs()).containsEntry("verdict", verdicts.get(i));
            }
        }
    }

    @Test
    void when_anInputIsWrong_then_itIsNamedWithWhatToWrite() throws Exception {
        String[][] wrong = {
            {"mode", "weekly", "mode: 'weekly' is not gate, nightly or replay"},
            {"fail-on", "", "fail-on: '' is not inconclusive, broken or never"},
            {"seeds-min", "0", "seeds-min: '0' is not a number from 1 to 9999"},
            {"mode", "replay", "corpus: there is none, and mode replay runs nothing else"},
            {"corpus", "scenarios", "corpus: scenarios is a folder; name a file"},
            {
                "corpus",
                "scenarios/a.yaml",
                "corpus: scenarios/a.yaml:1 is neither a seed, nor a seed, build and file with tabs between; remove the line"
            },
            {"scenarios", " ", "scenarios: there is none"},
            {"scenarios", "**/a.yaml", "scenarios: ** stands for one folder here"},
            {"regressions", "**/a.yaml", "regressions: ** stands for one folder here"},
            {"scenarios", "nowhere/*.yaml", "scenarios: there is no file nowhere/*.yaml"},
        };
        for (String[] one : wrong) {
            Action.Ended ended = run(0, one[0], one[1]);
            assertThat(ended.code()).isEqualTo(2);
            assertThat(ended.log()).contains("::error::" + one[2]);
            assertThat(ended.outputs()).containsEntry("verdict", "failed");
        }
    }

    /** Where GitHub has checked this repository out, and the workspace cannot be written. */
    @Test
    void when_noCommandIsNamed_then_itsRepositoryIsBuiltWithANewMaven_andALostCorpusOnlyWarns()
            throws Exception {
        Path home = Files.createDirectories(folder.resolve("checkout/modules/dist/action"));
        Files.copy(Path.of("action/run.sh"), home.resolve("run.sh"));
        script("checkout/biplane", "mvn -v\necho 7 >\"$RUNNER_TEMP/biplane/swarm-corpus.tsv\"\n");
        // The runner's Maven packs the artifact that it is asked to download.
        script("bin/mvn", """
                [ "$1" != -v ] || exec echo 'builds with 3.9'
                version=$(echo "$@" | sed 's/.*apache-maven:\\([0-9.]*\\):tar.gz:bin.*/\\1/')
                mkdir -p "made/apache-maven-$version/bin"
                printf '#!/bin/sh\\necho builds with %s\\n' "$version" >"made/apache-maven-$version/bin/mvn"
                chmod -R +x made
                tar czf "apache-maven-$version-bin.tar.gz" -C made .
                """);

        Action.Ended ended = action.run(
                Map.of("scenarios", "scenarios/a.yaml", "corpus", "scenarios/a.yaml/seeds"),
                Map.of(
                        "GITHUB_ACTION_PATH",
                        home.toString(),
                        "PATH",
                        folder.resolve("bin") + ":" + System.getenv("PATH")));

        assertThat(ended.log()).contains("builds with 3.10.");
        assertThat(ended.code()).as(ended.log()).isZero();
        assertThat(ended.log()).contains("::warning::the corpus scenarios/a.yaml/seeds cannot be");
    }

    /** Inputs that do not exist, or are not understood, would show here. */
    @Test
    void when_aWorkflowIsTakenFromTheDocuments_then_itsStepRuns() throws Exception {
        Matcher blocks = Pattern.compile("```yaml\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(Path.of("../../docs/swarm.md"))
                        .split("## GitHub action")[1]);
        int count = 0;
        while (blocks.find()) {
            for (Map<String, String> with : Action.uses(blocks.group(1))) {
                String[] inputs = with.entrySet().stream()
                        .flatMap(input -> Stream.of(input.getKey(), input.getValue()))
                        .toArray(String[]::new);
                Action.Ended ended = run(0, inputs);
                assertThat(ended.code()).as(ended.log()).isZero();
                assertThat(asked()).contains("scenarios/a.yaml", "scenarios/b.yaml");
                count++;
            }
        }
        assertThat(count).isEqualTo(2);
    }

    /** With the command itself, as it is delivered. */
    @Test
    @Tag("slow")
    void when_aPromiseIsBroken_then_theWorkflowIsToldWhereAndHowToSeeItAgain() throws Exception {
        Unpacked archive = Unpacked.into(
                Files.createDirectory(folder.resolve("unpacked")),
                Path.of(System.getProperty("biplane.archive")));
        Action.Ended ended = action.run(
                Map.of("scenarios", "scenarios/a.yaml", "seeds-min", "1", "corpus", "kept/seeds"),
                Map.of("BIPLANE", archive.root().resolve("biplane").toString()));
        assertThat(ended.code()).as(ended.log()).isEqualTo(1);
        assertThat(ended.log()).contains("::error file=scenarios/a.yaml,line=8,");
        String failing = ended.outputs().get("failing");
        assertThat(failing).matches("scenarios/a\\.yaml:\\d+");
        String seed = failing.substring(failing.indexOf(':') + 1);
        assertThat(ended.outputs())
                .containsEntry("verdict", "broken")
                .containsEntry("seeds-run", "1")
                .containsEntry(
                        "replay", "biplane replay scenarios/a.yaml --seed " + seed + " --swarm");
        assertThat(Path.of(ended.outputs().get("report")))
                .isDirectoryContaining("glob:**/summary.html")
                .isDirectoryContaining("glob:**/junit.xml");
        assertThat(action.workspace().resolve("kept/seeds"))
                .content()
                .matches(seed + "\t\\S+\tscenarios/a.yaml\n");
        assertThat(ended.summary())
                .contains(
                        "### Biplane: broken",
                        "    biplane replay scenarios/a.yaml --seed " + seed);
    }

    /** With a fault that never comes: one seed need not have them all. */
    @Test
    @Tag("slow")
    void when_aBrokenSeedIsMended_then_itsReplayIsGreenAndItIsKept() throws Exception {
        Unpacked archive = Unpacked.into(
                Files.createDirectory(folder.resolve("unpacked")),
                Path.of(System.getProperty("biplane.archive")));
        String seed = "3670769643";
        Files.writeString(
                Files.createDirectory(action.workspace().resolve("kept")).resolve("seeds"),
                seed + "\tbound\tscenarios/a.yaml\n");
        Files.writeString(
                action.workspace().resolve("scenarios/a.yaml"),
                BROKEN.replace(
                                "overall: { kv.max: < 1us }",
                                "always: [no_lost_writes(kv)]\n  sometimes: [drained]")
                        .replace("expect:", "  - { when: drained(n1), pause: n2 }\nexpect:"));
        Action.Ended mended = action.run(
                Map.of("scenarios", "scenarios/a.yaml", "mode", "replay", "corpus", "kept/seeds"),
                Map.of("BIPLANE", archive.root().resolve("biplane").toString()));
        assertThat(mended.code()).as(mended.log()).isZero();
        assertThat(action.workspace().resolve("kept/seeds"))
                .content()
                .startsWith(seed + "\t")
                .hasLineCount(1);
    }

    /** A swarm leaves out what is expected as it is written, and takes other seeds. */
    @Test
    @Tag("slow")
    void when_aKeptFileIsBrokenAsItIsWritten_then_theStepFailsWithItsSeed() throws Exception {
        Unpacked archive = Unpacked.into(
                Files.createDirectory(folder.resolve("unpacked")),
                Path.of(System.getProperty("biplane.archive")));
        Files.writeString(
                action.workspace().resolve("kept.yaml"),
                "seed: 7\n" + BROKEN.replace("  overall:", "  as_written:\n    overall:"));

        Action.Ended ended = action.run(
                Map.of("scenarios", "kept.yaml", "regressions", "k*.yaml"),
                Map.of("BIPLANE", archive.root().resolve("biplane").toString()));

        assertThat(ended.code()).as(ended.log()).isEqualTo(1);
        assertThat(ended.outputs())
                .containsEntry("verdict", "broken")
                .containsEntry("failing", "kept.yaml:7")
                .containsEntry("replay", "biplane replay kept.yaml --seed 7");
        assertThat(Path.of(ended.outputs().get("report")))
                .isDirectoryContaining("glob:**/report.html");
    }

    @Test
    void when_keptFilesHoldOrAreUndecided_then_theSwarmRuns_andTheWorseCounts() throws Exception {
        assertThat(run(0, "regressions", "scenarios/a.yaml").code()).isZero();
        assertThat(asked()).startsWith("swarm");

        Action.Ended undecided =
                run(3, "regressions", "scenarios/a.yaml", "mode", "replay", "corpus", "none");

        assertThat(undecided.code()).isEqualTo(3);
        assertThat(undecided.outputs()).containsEntry("verdict", "inconclusive");
        assertThat(undecided.summary()).contains("scenarios/a.yaml is undecided");
        assertThat(run(0, "regressions", "gone.yaml").log())
                .contains("::error::regressions: there is no file gone.yaml");
    }
}
