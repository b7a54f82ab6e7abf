package io.biplane.cli.blame;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.cli.Session;
import io.biplane.runner.BiplaneEngine;
import io.biplane.runner.api.ScenarioEngine;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.testkit.Golden;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** {@code blame}, of a run whose point of no return is known. */
class BlameTest {
    /**
     * One pause of six is too long for the bound; which one it is, is drawn. So the run can be
     * saved until the leaseholder stands still, and not from there on.
     */
    private static final String STILL = """
            scenario: a leaseholder stands still, sometimes for long
            clusters: { east: { nodes: 3, storage: heap } }
            load: { kv: { workload: kv, clients: 2, rate: 10/s, keys: 10 } }
            timeline:
              - at: 4s
                id: still
                pause: leaseholder(main.kv)
                for: { one_of: [100ms, 200ms, 300ms, 400ms, 500ms, 3s] }
            horizon: 8s
            expect:
              overall: { kv.unavailable: < 2s }
            """;

    @TempDir
    private Path folder;

    private Path file() throws Exception {
        return Files.writeString(folder.resolve("still.yaml"), STILL);
    }

    /**
     * Seen to fail: with streams that go on under their old seed and the steps of the run itself,
     * every future fails, and it is said that there is no way back from the beginning.
     */
    @Test
    void the_point_of_no_return_is_where_the_long_pause_begins() throws Exception {
        Path out = folder.resolve("still.svg");
        Session session = new Session();
        int code = session.run(
                "blame",
                file().toString(),
                "--seed",
                "10",
                "--futures",
                "8",
                "--moments",
                "3",
                "--out",
                out.toString());
        assertThat(code).as(session.out() + session.err()).isZero();
        assertThat(session.out())
                .startsWith("kv.unavailable < 2s\n")
                .contains(
                        "    6.000s    8 of 8 ",
                        "point of no return: between 4.000s and 6.000s the probability",
                        "to 100%\n      4.000s  still: pause n",
                        "  At 6.000 s:\n    pause n",
                        "biplane replay " + file()
                                + " --seed 10 --step --from 4.000s --until 6.000s");
        assertThat(out)
                .content()
                .startsWith("<svg ")
                .contains("point of no return", "6.000 s: 8 of 8 fail");
    }

    /** The outage begins at 4 s and has passed its bound at 6 s. */
    @Test
    void futures_end_five_seconds_after_a_wait_has_passed_its_bound() throws Exception {
        Session session = new Session();

        int code = session.run(
                "blame",
                file().toString(),
                "--seed=10",
                "--duration=60s",
                "--futures=1",
                "--moments=1",
                "--out=" + folder.resolve("still.svg"));

        assertThat(code).as(session.out() + session.err()).isZero();
        assertThat(session.out())
                .contains("not counted: futures end at 11.000s, and may fail later");
    }

    @Test
    @Tag("slow")
    void futures_from_before_a_mark_are_not_the_run_itself_behind_it() throws Exception {
        Path file = Files.writeString(folder.resolve("forked.yaml"), """
                scenario: forked
                clusters: { east: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
                load: { kv: { workload: kv, clients: 2, rate: 10/s, keys: 10 } }
                timeline: [{ at: 500ms, mark: here }, { at: 1s, id: still, pause: any_node, for: 3s }]
                horizon: 5s
                expect: { overall: { kv.unavailable: < 2s } }
                from: { mark: here, seed: 1 }
                """);
        Session session = new Session();

        int code = session.run(
                "blame",
                file.toString(),
                "--seed=2",
                "--futures=6",
                "--moments=1",
                "--out=" + folder.resolve("forked.svg"));

        assertThat(code).as(session.out() + session.err()).isZero();
        assertThat(session.out()).containsPattern("0.000s    [0-5] of 6 ");
    }

    /** The clock goes on by a second at each look; after the first moment time is up. */
    @Test
    @Tag("slow")
    void a_budget_that_ends_leaves_what_was_tried() throws Exception {
        long[] seconds = {0};
        Session session = new Session().with(() -> seconds[0]++ * 1_000_000_000L);
        int code = session.run(
                "blame",
                file().toString(),
                "--seed",
                "10",
                "--futures",
                "1",
                "--jobs",
                "1",
                "--set",
                "horizon=9s",
                "--budget",
                "200s",
                "--format",
                "json",
                "--out",
                folder.resolve("out.svg").toString());
        assertThat(code).as(session.out() + session.err()).isEqualTo(3);
        assertThat(session.err()).contains("give a larger --budget");
        assertThat(session.out())
                .startsWith("{\n")
                .contains("\"failure\" : \"kv.unavailable < 2s\"", "\"tried\" : 1")
                .contains(" --seed 10 --set horizon=9s --step ");
    }

    /** A run's folder has the pause as it was drawn; while the file is there, it is drawn anew. */
    @Test
    @Tag("slow")
    void a_past_run_is_drawn_anew_from_its_file() throws Exception {
        Path file = file();
        Path store = folder.resolve("store");
        Session run = new Session().with("BIPLANE_OUT", store.toString());
        assertThat(run.run(
                        "run",
                        file.toString(),
                        "--seed",
                        "10",
                        "--set",
                        "scenario=it's still",
                        "-q"))
                .isEqualTo(1);
        assertThat(fromTheBeginning(store)).as("with its flags").matches("[0-3] of 4");
        assertThat(run.run("run", file.toString(), "--seed", "10", "-q")).isEqualTo(1);
        assertThat(fromTheBeginning(store)).matches("[0-3] of 4");
        Files.writeString(file, STILL.replace("rate: 10", "rate: 11"));
        assertThat(fromTheBeginning(store)).isEqualTo("4 of 4");

        Path kept = store.resolve("latest/scenario.yaml");
        Files.writeString(kept, Files.readString(kept).replace("rate: 10", "rate: 11"));
        assertRefused(
                5,
                "diverges from its recording; blame the file: biplane blame " + file
                        + " --seed 10\n",
                "blame",
                "" + store.resolve("latest"),
                "--out",
                "" + folder.resolve("past.svg"));
    }

    /** Without its flags the file would make another run. */
    @Test
    void a_run_of_another_build_is_told_with_the_command_that_blames_its_file() throws Exception {
        Path run = Files.createDirectories(folder.resolve("run"));
        Files.writeString(run.resolve("scenario.yaml"), STILL);
        Files.writeString(
                run.resolve("replay.txt"),
                "biplane replay still.yaml --seed 10 --set horizon=8s"
                        + "  # seed=10 build=0.0.1-old trace=00000000000000aa\n");
        assertRefused(
                5,
                "it was recorded by 0.0.1-old; blame it with that one, or blame the file:"
                        + " biplane blame still.yaml --seed 10 --set horizon=8s\n",
                "blame",
                run.toString(),
                "--out",
                folder.resolve("out.svg").toString());
    }

    @Test
    @Tag("slow")
    void one_future_does_not_show_that_all_fail() throws Exception {
        Path file = Files.writeString(
                folder.resolve("always.yaml"), STILL.replaceAll("\\{ one_of.*", "3s"));
        Session session = new Session();

        session.run(
                "blame",
                "" + file,
                "--futures=1",
                "--moments=1",
                "--out=" + folder.resolve("b.svg"));

        assertThat(session.out())
                .contains("1 of 1 futures fail from the beginning, too few")
                .doesNotContain("no way back");
    }

    @Test
    @Tag("slow")
    void one_job_tells_of_a_future_before_the_next_begins() throws Exception {
        Path file = Files.writeString(
                folder.resolve("always.yaml"), STILL.replaceAll("\\{ one_of.*", "3s"));
        AtomicLong now = new AtomicLong();
        ScenarioEngine real = new BiplaneEngine();
        // Each run takes ten seconds, and nothing else takes any.
        Session session = new Session().with(now::get).with((request, observer) -> {
            now.addAndGet(10_000_000_000L);
            return real.run(request, observer);
        });

        session.run(
                "blame",
                "" + file,
                "--futures=4",
                "--moments=1",
                "--jobs=1",
                "--out=" + folder.resolve("b.svg"));

        assertThat(session.err())
                .contains("from 0.000s on 2 of 4 are tried")
                .doesNotContain("1 of 4 are tried");
    }

    @Test
    @Tag("slow")
    void a_moment_that_takes_long_says_how_far_it_is() throws Exception {
        Path file = Files.writeString(
                folder.resolve("always.yaml"), STILL.replaceAll("\\{ one_of.*", "3s"));
        Thread command = Thread.currentThread();
        AtomicLong now = new AtomicLong();
        // Ten seconds go by between two looks of the command.
        Session session = new Session()
                .with(() -> now.addAndGet(Thread.currentThread() == command ? 10_000_000_000L : 0));

        session.run(
                "blame",
                "" + file,
                "--futures=4",
                "--moments=1",
                "--jobs=2",
                "--budget=1h",
                "--out=" + folder.resolve("b.svg"));

        assertThat(session.err())
                .contains("from 0.000s on 2 of 4 are tried", "from 0.000s on 4 of 4 fail")
                .doesNotContain("1 of 4 are tried", "4 of 4 are tried");
    }

    /** How many futures fail that begin with the run. */
    private String fromTheBeginning(Path store) {
        Session session = new Session();
        int code = session.run(
                "blame",
                store.resolve("latest").toString(),
                "--futures",
                "4",
                "--moments",
                "1",
                "--out",
                folder.resolve("past.svg").toString());
        assertThat(code).as(session.err()).isZero();
        assertThat(session.out())
                .contains("biplane replay " + store.resolve("latest") + " --step ");
        return session.out().replaceAll("(?s).*\\n +0\\.000s +(\\d of \\d).*", "$1");
    }

    private void assertRefused(int code, String message, String... arguments) {
        Session session = new Session();
        assertThat(session.run(arguments)).as(session.err()).isEqualTo(code);
        assertThat(session.err()).contains(message).doesNotContain("internal error");
    }

    @Test
    void what_cannot_be_blamed_is_refused_with_a_remedy() throws Exception {
        String file = file().toString();
        String out = folder.resolve("out.svg").toString();
        assertRefused(
                2,
                "biplane run " + file + " --set warmup=0s --seeds 1..200",
                "blame",
                file,
                "--seed",
                "1",
                "--set",
                "warmup=0s",
                "--out",
                out);
        assertRefused(
                2,
                "nothing fails with seed 1; find a seed that does: biplane run " + file
                        + " --seeds 1..200",
                "blame",
                file,
                "--seed",
                "1",
                "--out",
                out);
        assertRefused(2, "--moments has to be 1 or more, is 0", "blame", file, "--moments", "0");
        assertRefused(2, "--futures has to be 1 or more, is 0", "blame", file, "--futures", "0");
        assertRefused(2, "--budget has to be more than 0s", "blame", file, "--budget", "0s");
        assertRefused(2, "name another file with --out", "blame", file, "--out", folder.toString());
        assertRefused(2, "is no run's folder", "blame", folder.toString());
        assertThat(Path.of(out)).doesNotExist();
    }

    @Test
    void the_help_says_what_there_is() throws Exception {
        Session session = new Session();
        assertThat(session.run("blame", "--help")).isZero();
        Golden.check(Path.of("src/test/resources/help/blame.txt"), session.out());
    }

    @Test
    void the_variant_that_fails_is_named_and_replayed_alone() throws Exception {
        Path file = Files.writeString(folder.resolve("two.yaml"), """
                scenario: one variant fails
                clusters: { east: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 5/s } }
                timeline: [{ at: 1s, id: p, pause: n1, for: 1s }]
                compare: { timeline.p.for: [100ms, 1s] }
                horizon: 3s
                expect: { overall: { kv.max: < 500ms } }
                """);
        Path store = folder.resolve("store");
        assertThat(new Session().with("BIPLANE_OUT", "" + store).run("run", "" + file, "-q"))
                .isEqualTo(1);

        for (Path target : List.of(file, store.resolve("latest"))) {
            Session session = new Session();
            session.run(
                    "blame",
                    "" + target,
                    "--futures",
                    "2",
                    "--moments",
                    "2",
                    "--out",
                    "" + folder.resolve("two.svg"));

            assertThat(session.err()).contains("(variant for=1s)");
            String line = session.out().replaceFirst("(?s).*biplane (replay .*?) --step.*", "$1");
            Session replay = new Session().with("BIPLANE_OUT", "" + folder.resolve("again"));
            assertThat(line).endsWith(".yaml --seed 1 --set timeline.p.for=1s");
            assertThat(replay.run(line.split(" "))).as(replay.err()).isEqualTo(1);
        }
    }

    /** The slow operation is due before the mark, and the heal behind it decides how slow it is. */
    @Test
    @Tag("slow")
    void a_bound_may_be_decided_behind_its_scope() throws Exception {
        Path file = Files.writeString(folder.resolve("late.yaml"), """
                scenario: late
                clusters: { east: { nodes: 3, storage: heap } }
                load: { kv: { workload: kv, clients: 2, rate: 10/s, keys: 10 } }
                timeline:
                  - { at: 1s, id: still, pause: leaseholder(main.kv) }
                  - { at: 1500ms, id: m, mark: m }
                  - { at: 1600ms..3200ms, id: back, heal: still }
                horizon: 9s
                expect: { before m: { kv.max: < 1800ms } }
                """);
        String out = "--out=" + folder.resolve("late.svg");
        Session session = new Session();

        session.run("blame", file.toString(), "--seed=7", "--moments=3", "--futures=6", out);

        assertThat(session.out())
                .contains("between 1.625s and 3.250s", "futures end at 6.500s, and may fail later");

        // What a crash leaves: the scenario as it was drawn, and no results.
        Path crashed = Files.createDirectory(folder.resolve("crashed"));
        Files.writeString(
                crashed.resolve("scenario.yaml"),
                ScenarioFile.load(file, Overrides.NONE).expanded(7));
        Session ofFolder = new Session();

        ofFolder.run("blame", crashed.toString(), "--moments=1", "--futures=2", out);

        assertThat(ofFolder.out())
                .contains(
                        "the steps were not sampled again",
                        "replay " + crashed.resolve("scenario.yaml") + " --seed 7");
    }
}
