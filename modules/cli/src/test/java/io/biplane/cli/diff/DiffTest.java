package io.biplane.cli.diff;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;

import io.biplane.cli.Session;
import io.biplane.kernel.sim.HostSpec;
import io.biplane.kernel.sim.Simulation;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.RunResult;
import io.biplane.scenario.model.Scenario;
import io.biplane.testkit.Golden;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code diff}, on clusters and on two actors whose every event is known. */
class DiffTest {
    private static final String SMALL = """
            scenario: a small cluster under a light load
            horizon: 2s
            clusters: { e: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
            load: { kv: { workload: kv, clients: 2, rate: 20/s, keys: 5 } }
            """;

    private static final String PAUSE =
            "timeline: [ { at: 1s, id: still, pause: n2, for: 100ms } ]\n";

    @TempDir
    private Path folder;

    private Session session() {
        return new Session()
                .with("BIPLANE_OUT", folder.resolve("store").toString())
                .with("LANG", "C.UTF-8");
    }

    private Path file(String name, String text) throws Exception {
        return Files.writeString(folder.resolve(name), text);
    }

    private Path run(Path file, String... flags) throws Exception {
        Session session = session();
        String[] arguments = new String[flags.length + 3];
        arguments[0] = "run";
        arguments[1] = file.toString();
        arguments[2] = "-q";
        System.arraycopy(flags, 0, arguments, 3, flags.length);
        assertThat(session.run(arguments)).as(session.err()).isZero();
        return folder.resolve("store/latest").toRealPath();
    }

    private record Ping(int round, ActorRef<Integer> replyTo) {}

    private static Behavior<Ping> ponger() {
        return Behaviors.receiveMessage(ping -> {
            ping.replyTo().tell(ping.round());
            return Behaviors.same();
        });
    }

    private static Behavior<Integer> pinger(ActorRef<Ping> ponger) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            timers.startTimerAtFixedRate(0, Duration.ofMillis(500));
            return Behaviors.receiveMessage(round -> {
                if (round == 0) {
                    ponger.tell(new Ping(1, context.getSelf()));
                }
                return Behaviors.same();
            });
        }));
    }

    /**
     * Two actors that play, instead of a cluster. They are cut apart in the second second when the
     * scenario has a timeline; latencies are drawn from the seed.
     */
    private static RunResult play(RunRequest request, RunObserver observer) {
        Scenario scenario = request.header().first();
        try (Simulation simulation = Simulation.builder().seed(scenario.seed()).build()) {
            observer.simulationMade(scenario, simulation);
            ActorRef<Ping> ponger =
                    simulation.addHost("n1", HostSpec.defaults()).boot(services -> ponger());
            simulation.addHost("n2", HostSpec.defaults()).boot(services -> pinger(ponger));
            observer.progress(scenario, 0);
            if (!scenario.timeline().isEmpty()) {
                simulation.at(
                        1_200_000_000L,
                        () -> simulation.network().isolate("n1").until(1_800_000_000L));
            }
            simulation.runUntil(scenario.horizonNanos() + 500_000_000L);
        }
        return RunResult.of(request.header(), List.of());
    }

    /**
     * The whole text, of runs whose events can be counted by hand. Seen to fail: when the causes of
     * a message that is sent again and again were looked for after it, too, they were two seconds
     * later than what they led to.
     */
    @Test
    void when_twoRunsPart_then_theFirstEventIsToldWithWhatLedToIt() throws Exception {
        Path plain = file("plain.yaml", SMALL);
        Path cut = file("cut.yaml", SMALL + PAUSE);
        Session faults = session().with(DiffTest::play);
        assertThat(faults.run("diff", plain.toString(), cut.toString(), "--seed", "1"))
                .as(faults.err())
                .isEqualTo(1);
        Session latencies = session().with(DiffTest::play);
        assertThat(latencies.run("diff", plain.toString(), "--set", "seed=2")).isEqualTo(1);
        Session shorter = session().with(DiffTest::play);
        assertThat(shorter.run("diff", plain.toString(), "--duration", "1s")).isEqualTo(1);
        Session json = session().with(DiffTest::play);
        assertThat(json.run("diff", plain.toString(), cut.toString(), "--format", "json"))
                .isEqualTo(1);
        String all =
                String.join("----\n", faults.out(), latencies.out(), shorter.out(), json.out());
        Golden.check(
                Path.of("src/test/resources/diff/ping-pong.txt"), all.replace(folder + "/", ""));
    }

    /** Folders of this build are known by their digests; a file has to be run. */
    @Test
    void when_allEventsAreTheSame_then_itIsSaid() throws Exception {
        Path plain = file("plain.yaml", SMALL);
        Path one = run(plain);
        Path other = run(plain);
        Session folders = session();
        assertThat(folders.run("diff", one.toString(), other.toString())).isZero();
        assertThat(folders.out()).isEqualTo("all events are the same\n");
        assertThat(folders.err()).isEmpty();
        Session files = session();
        assertThat(files.run("diff", one.toString(), plain.toString()))
                .as(files.err())
                .isZero();
        assertThat(files.out()).startsWith("all events are the same\n");
        Session json = session();
        assertThat(json.run("diff", one.toString(), other.toString(), "--format", "json"))
                .isZero();
        assertThat(json.out()).isEqualTo("[ ]\n");
    }

    /** The recorded runs are made again, and part where the fault is. */
    @Test
    void when_oneRunHasAFault_then_theyPartAtItsInstant() throws Exception {
        Path one = run(file("plain.yaml", SMALL));
        Path other = run(file("still.yaml", SMALL + PAUSE));
        Session session = session();
        assertThat(session.run("diff", one.toString(), other.toString()))
                .as(session.err())
                .isEqualTo(1);
        assertThat(session.out())
                .startsWith("the runs diverge at 1.000000000s, after ")
                .containsPattern(other + " goes on with\n> +1\\.000000000s +[0-9]+ +control\n"
                        + " +1\\.000000000s +[0-9]+ +n2 +fault +host.pause\n")
                .contains("the scenarios differ", "  +   - id: still");
    }

    private void assertRefused(int code, String message, String... arguments) {
        Session session = session();
        assertThat(session.run(arguments)).as(session.err()).isEqualTo(code);
        assertThat(session.err()).contains(message).doesNotContain("internal error");
    }

    @Test
    void what_cannot_be_compared_is_refused_with_a_remedy() throws Exception {
        String file = file("plain.yaml", SMALL).toString();
        String run = run(Path.of(file)).toString();
        assertRefused(2, "biplane diff FILE --set PATH=VALUE", "diff", file);
        assertRefused(2, "biplane diff FILE --set PATH=VALUE", "diff", run, "--nodes", "5");
        assertRefused(2, "--nodes 5 changes a file, and", "diff", file, run, "--nodes", "5");
        assertRefused(2, "there is no file", "diff", file, "nowhere.yaml");
        assertRefused(2, "is no run's folder", "diff", file, folder.toString());
        assertRefused(4, "unknown key 'node'", "diff", file, "--set", "clusters.e.node=4");
        Path line = Path.of(run, "replay.txt");
        String recorded = Files.readString(line);
        Files.writeString(line, recorded.replaceAll("build=\\S+", "build=0.0.1-old"));
        assertRefused(5, "was recorded by build 0.0.1-old", "diff", run, file);
        assertRefused(5, "run it again: biplane run " + file + " --seed 1", "diff", run, file);
        Files.writeString(line, recorded.replaceAll("trace=\\S+", "trace=00000000000000aa"));
        assertRefused(5, "diverges from its recording", "diff", run, file);
    }

    @Test
    void the_help_says_what_there_is() throws Exception {
        Session session = new Session();
        assertThat(session.run("diff", "--help")).isZero();
        Golden.check(Path.of("src/test/resources/help/diff.txt"), session.out());
    }

    @Test
    void runs_that_part_while_they_are_set_up_are_told_on_one_scale_from_an_event_that_differs()
            throws Exception {
        String small = file("small.yaml", SMALL).toString();
        for (String change : List.of("disk.sync=2ms", "network.between_zones=3ms")) {
            Session session = session();
            assertThat(session.run("diff", small, "--set", change)).isEqualTo(1);
            Matcher parted = Pattern.compile("the runs diverge at (\\S+)s .*after [1-9]")
                    .matcher(session.out());
            assertThat(parted.find()).as(session.out()).isTrue();
            String lastSame =
                    session.out().lines().skip(6).findFirst().orElseThrow().strip();
            assertThat(Double.parseDouble(lastSame.substring(0, lastSame.indexOf('s'))))
                    .as(session.out())
                    .isLessThan(Double.parseDouble(parted.group(1)) + 0.001);
        }
    }

    @Test
    void a_seed_is_for_the_file_also_if_that_comes_first() throws Exception {
        Path small = file("small.yaml", SMALL);
        Session session = session();

        assertThat(session.run(
                        "diff",
                        small.toString(),
                        run(small, "--seed", "2").toString(),
                        "--seed",
                        "2"))
                .as(session.err())
                .isZero();
    }

    /** They were guessed by time and machine: a clock's ping was told as the cause of a login. */
    @Test
    @Tag("slow")
    void a_message_is_traced_to_its_own_packet_and_that_to_who_sent_it() throws Exception {
        String three = SMALL.replace("clients: 2", "clients: 3")
                .replace("nodes: 3", "nodes: 3, version: \"24.1\"");
        String late = "decisions=network.n3-clients-kv/2=100%";
        Session session = session();

        assertThat(session.run("diff", "" + file("three.yaml", three), "--set", late))
                .isEqualTo(1);
        assertThat(session.out())
                .containsPattern("led to the first.*\n.* n3 +send .*greeted\\(step=TLS.*\n"
                        + ".* n3 +deliver +/user/gateway takes connect.greet\\(step=TLS");
    }

    /** It was told as an effect of whatever another machine had done last. */
    @Test
    void what_the_horizon_sends_has_no_cause_on_another_machine() throws Exception {
        String late = SMALL.replace("2s", "6s") + "timeline: [{ at: 4s, kill: n3, for: 1s }]";
        Session session = session();

        assertThat(session.run("diff", "" + file("late.yaml", late), "--duration", "5s"))
                .isEqualTo(1);
        assertThat(session.out()).doesNotContain("led to the first");
    }

    @Test
    @Tag("slow")
    void fewer_variants_need_their_namesakes_alone_and_one_without_meets_each() throws Exception {
        String file = ""
                + file(
                        "four.yaml",
                        SMALL.replace("2s", "200ms")
                                + "compare: { load.kv.keys: [5, 6], load.kv.clients: [1, 2] }");
        Session half = session();
        Session another = session();

        assertThat(half.run("diff", file, "--set", "load.kv.keys=5"))
                .as(half.err())
                .isZero();
        assertThat(half.err())
                .contains("not compared, as only " + file + " --seed 1 has it: keys=6");
        assertThat(another.run(
                        "diff", file, "--set", "load.kv.keys=5", "--set", "load.kv.clients=3"))
                .as(another.err())
                .isEqualTo(1);
        assertThat(another.out().lines().filter(line -> line.contains("the runs diverge")))
                .hasSize(4);

        Session mirrored = session();
        mirrored.run("diff", "" + file("one.yaml", SMALL.replace("2s", "200ms")), file);
        assertThat(mirrored.out()).contains("keys=6", "clients=1");
    }

    /** Any step of the other run was taken for it, and so was any timer of a machine. */
    @Test
    void a_step_is_looked_for_in_the_other_run_by_what_it_does() throws Exception {
        String steps =
                "timeline: [{ at: %s, pause: n2, for: 10ms }, { at: 1100ms, pause: n3, for: 10ms }]";
        Session session = session();

        assertThat(session.run(
                        "diff",
                        "" + file("early.yaml", SMALL + steps.formatted("1s")),
                        "" + file("late.yaml", SMALL + steps.formatted("1200ms")),
                        "--seed",
                        "1"))
                .isEqualTo(1);
        assertThat(session.out()).contains("the other run has it 200.000000ms later");
    }
}
