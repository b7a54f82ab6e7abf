package io.biplane.cli.explain;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

import io.biplane.cli.Planted;
import io.biplane.cli.Session;
import io.biplane.kernel.fault.HostFault;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.RunObserver;
import io.biplane.runner.api.RunRequest;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.ScenarioEngine;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.detail.Details;
import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.result.Outcome;
import io.biplane.testkit.Golden;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The picture of space and time that {@code explain} draws, one for each kind of failure. */
class PictureTest {
    private static final String SMALL = """
            scenario: a small cluster under a light load
            horizon: 6s
            clusters: { e: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
            load: { kv: { workload: kv, clients: 3, rate: 15/s, keys: 5, read_percent: 50 } }
            """;

    private static final ScenarioEngine REAL = ScenarioEngine.installed().orElseThrow();

    @TempDir
    private Path folder;

    private Session session(ScenarioEngine engine) {
        return new Session()
                .with("BIPLANE_OUT", folder.resolve("store").toString())
                .with("LANG", "C.UTF-8")
                .with(engine);
    }

    /** The folder of a run that ends with a code. */
    private String run(ScenarioEngine engine, int code, String more) throws Exception {
        return runWhole(engine, code, SMALL + more);
    }

    private String runWhole(ScenarioEngine engine, int code, String text) throws Exception {
        Path file = Files.writeString(folder.resolve("small.yaml"), text);
        Session session = session(engine);
        assertThat(session.run("run", file.toString(), "-q"))
                .as(session.out() + session.err())
                .isEqualTo(code);
        return folder.resolve("store/current").toRealPath().toString();
    }

    /** What is said about a run, from the picture on. */
    private String picture(ScenarioEngine engine, String run, String... question) {
        String[] arguments = new String[question.length + 2];
        arguments[0] = "explain";
        arguments[1] = run;
        System.arraycopy(question, 0, arguments, 2, question.length);
        Session session = session(engine);
        assertThat(session.run(arguments)).as(session.err()).isZero();
        String out = session.out().replace(folder + "/", "");
        String lanes = "\n\n            ";
        return out.substring(out.lastIndexOf('\n', out.indexOf(lanes) - 1) + 1)
                .replaceAll("small/[^/]+/", "RUN/");
    }

    private static void check(String name, String text) throws Exception {
        Golden.check(Path.of("src/test/resources/explain/" + name + ".txt"), text);
    }

    /** The expectation is false while the leaseholder stands still. */
    @Test
    void a_bound_is_led_to_by_the_slowest_operation() throws Exception {
        String run = run(REAL, 1, """
                timeline: [{ at: 1s, id: still, pause: leaseholder(main.kv), for: 4s }]
                expect: { overall: { kv.unavailable: < 1s } }
                """);
        check("bound", picture(REAL, run));
        String page = Files.readString(Path.of(run, "explained.html"));
        assertThat(page).contains("<svg ", "raft.leader main.kv/1", "Why: ");
        picture(REAL, run);
        assertThat(Path.of(run, "explained.html")).as("made again").hasContent(page);
    }

    /** It read as if a loss of power alone had broken Raft. */
    @Test
    void a_fault_that_has_harmed_a_disk_is_drawn_though_it_is_long_over() throws Exception {
        String run = runWhole(REAL, 1, """
                scenario: a disk forgets
                seed: 1
                clusters: { e: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 2, rate: 10/s, read_percent: 20, timeout: 1s } }
                budget: { safety_only: true }
                timeline: [{ at: 1s, lost_sync: n1, for: 2s }, { at: 2s, power_off: n1, for: 1s }]
                horizon: 6s
                expect: { always: [no_lost_writes(kv)] }
                """);

        assertThat(picture(REAL, run)).contains("─── lost_sync n1", "─── power_off n1");
    }

    /** Disks that say a write is durable and keep none, without a step that announces it. */
    private static RunResult losingSyncs(RunRequest request, RunObserver observer) {
        return Planted.in((scenario, simulation) -> simulation.at(
                        1_500_000_000L,
                        () -> simulation
                                .hosts()
                                .forEach(host -> host.begin(new HostFault.LostSyncs()))))
                .run(request, observer);
    }

    /**
     * The folder of a run that an invariant has stopped. In later versions stores have promised
     * each other support, and the first such promise ends it.
     */
    private String crashed(ScenarioEngine losing) throws Exception {
        String old = SMALL.replace("nodes: 3", "nodes: 3, version: \"24.1\"");
        return runWhole(losing, 1, old + """
                timeline: [{ at: 2s, power_off: [n1, n2, n3], for: 200ms }]
                """);
    }

    @Test
    void an_invariant_is_led_to_by_what_was_done_last() throws Exception {
        ScenarioEngine losing = PictureTest::losingSyncs;
        String run = crashed(losing);
        check("invariant", picture(losing, run));
    }

    @Test
    @Tag("slow")
    void of_a_run_that_crashed_it_is_told_what_went_before() throws Exception {
        ScenarioEngine losing = PictureTest::losingSyncs;
        String run = crashed(losing);
        Session session = session(losing);
        assertThat(session.run("explain", run)).as(session.err()).isZero();
        assertThat(session.out().lines().takeWhile(line -> !line.isEmpty()).toList())
                .first()
                .asString()
                .matches("At 4\\.\\d+ s:");
        assertThat(session.out())
                .contains(
                        "power_off n1,n2,n3 is healed since 2.200 s",
                        "no node may serve main.kv/1",
                        "slowest of kv");
        Session json = session(losing);
        assertThat(json.run("explain", run, "--format", "json")).isZero();
        assertThat(json.out()).contains("\"operations\"", "\"picture\"");
        Files.delete(Path.of(run, "replay.txt"));
        Session lacking = session(losing);
        assertThat(lacking.run("replay", run)).isEqualTo(2);
        assertThat(lacking.err())
                .contains("its replay.txt is missing or damaged", "biplane run ")
                .doesNotContain("crashed");
        // As when its process was ended before the reports were written.
        Files.delete(Path.of(run, "results.json"));
        assertThat(session(losing).run("explain", run)).isZero();
        Session operation = session(losing);
        assertThat(operation.run("explain", run, "--op", "1")).isEqualTo(2);
        assertThat(operation.err()).contains("crashed", "biplane explain " + run);
    }

    /** A cluster that answers one read with what was overwritten before it began. */
    private static RunResult readingOld(RunRequest request, RunObserver observer) {
        RunResult run = REAL.run(request, observer);
        VariantResult variant = run.variants().get(0);
        List<HistoryEvent> history = new ArrayList<>(variant.details().history());
        for (int i = history.size() - 1; i > 0; i--) {
            HistoryEvent read = history.get(i);
            if (read.f().equals("read")
                    && read.type() == HistoryEvent.Type.OK
                    && ((List<?>) read.value()).size() == 2) {
                HistoryEvent old = read.ended(
                        HistoryEvent.Type.OK,
                        read.atNanos(),
                        List.of(((List<?>) read.value()).get(0)),
                        "");
                history.set(i, old);
                break;
            }
        }
        return RunResult.of(request.header(), List.of(broken(variant, history)));
    }

    private static VariantResult broken(VariantResult variant, List<HistoryEvent> history) {
        CheckResult held = variant.findings().checks().stream()
                .filter(check -> check.name().startsWith("linearizable"))
                .findFirst()
                .orElseThrow();
        CheckResult broken = new CheckResult(
                held.name(),
                held.kind(),
                Outcome.BROKEN,
                "1 of 5 parts is not linearizable",
                OptionalLong.empty(),
                held.pointer(),
                "",
                held.position());
        return new VariantResult(
                variant.variant(),
                variant.verdict(),
                variant.trace(),
                variant.traffic(),
                new VariantResult.Findings(
                        List.of(broken), List.of(), List.of(), List.of(), List.of()),
                variant.course(),
                new Details(
                        variant.details().operations(),
                        history,
                        variant.details().messages()));
    }

    @Test
    void a_history_that_cannot_be_is_led_to_by_the_operations_that_show_it() throws Exception {
        String run = run(REAL, 0, "expect: { always: [linearizable(kv)] }\n");
        check("linearizable", picture(PictureTest::readingOld, run));
    }

    /**
     * Whatever is drawn has its cause in the picture, before it and where it begins, or says what
     * else led to it. Seen to fail when events did not keep what led to them.
     */
    @Test
    void each_message_has_its_cause_or_says_that_it_is_left_out() throws Exception {
        String run = run(REAL, 1, """
                timeline: [{ at: 1s, id: dies, kill: leaseholder(main.kv), for: 4s }]
                expect: { overall: { kv.max: < 1s } }
                """);
        Session session = session(REAL);
        assertThat(session.run("explain", run, "--format", "json"))
                .as(session.err())
                .isZero();
        JsonNode messages =
                new ObjectMapper().readTree(session.out()).get(0).get("picture").get("messages");
        assertThat(messages.size()).isBetween(10, 40);
        Map<Integer, JsonNode> before = new TreeMap<>();
        int led = 0;
        for (JsonNode message : messages) {
            int cause = message.get("cause").intValue();
            if (cause == 0) {
                assertThat(message.get("cause_text").textValue()).isNotEmpty();
            } else {
                JsonNode by = before.get(cause);
                assertThat(by).as("cause of " + message).isNotNull();
                assertThat(by.get("to")).isEqualTo(message.get("from"));
                assertThat(by.get("arrives_at_ns").longValue())
                        .isLessThanOrEqualTo(message.get("sent_at_ns").longValue());
                led++;
            }
            before.put(message.get("number").intValue(), message);
        }
        assertThat(led).as("that have one").isGreaterThan(messages.size() / 2);
    }

    @Test
    @Tag("slow")
    void whoever_is_followed_is_drawn_alone() throws Exception {
        String run = run(REAL, 0, """
                timeline: [{ at: 1s, transfer_lease: { range: main.kv, to: n2 } }]
                """);
        String range = picture(REAL, run, "--follow", "range=main.kv/1");
        String client = picture(REAL, run, "--follow", "client=kv-2");
        String operation = picture(REAL, run, "--follow", "op=21");
        // A transaction's name is had as the refusal of a wrong one says.
        String sent = firstTransaction(run, "txn-", "1.5s", "1.7s");
        String transaction = picture(REAL, run, "--follow", "txn=" + sent);
        check("followed", String.join("----\n", range, client, operation, transaction));
    }

    /** The first name that begins so among those which {@code replay --step} shows in a stretch. */
    private String firstTransaction(String run, String prefix, String from, String until) {
        Session steps = session(REAL);
        assertThat(steps.run("replay", run, "--step", "--from", from, "--until", until))
                .isZero();
        // A key of the first user table: the tenant's prefix, and then f0.
        Matcher sent = Pattern.compile("txn=(" + prefix + "[0-9.]+), .*key=\\\\xfe\\\\x..\\\\xf0")
                .matcher(steps.out());
        assertThat(sent.find()).isTrue();
        return sent.group(1);
    }

    private String explained(String run, String... question) {
        Session session = session(REAL);
        List<String> arguments = new ArrayList<>(List.of("explain", run));
        arguments.addAll(List.of(question));
        assertThat(session.run(arguments.toArray(String[]::new)))
                .as(session.err())
                .isZero();
        return session.out();
    }

    @Test
    void no_event_is_made_the_cause_of_a_step_that_took_too_long() throws Exception {
        String run = run(REAL, 1, """
                timeline: [{ at: 1s, id: still, pause: leaseholder(main.kv), for: 4s }]
                expect: { during still: { duration: < 1s } }
                """);

        assertThat(explained(run))
                .startsWith("failed, with no events to show: duration < 1s")
                .doesNotContain("picture ");
    }

    @Test
    @Tag("slow")
    void of_operations_that_begin_at_one_instant_the_slowest_is_drawn() throws Exception {
        String run = runWhole(REAL, 1, """
                scenario: c
                clusters: { east: { nodes: 3, storage: heap } }
                load: { kv: { workload: kv, model: closed, clients: 3, keys: 20 } }
                timeline:
                  - { at: 0s, id: still, pause: n2, for: 600ms }
                horizon: 700ms
                warmup: 0s
                expect:
                  overall: { kv.max: < 500ms }
                """);

        assertThat(explained(run)).containsPattern("0\\.6\\d+s +✗✗✗ kv.max");
    }

    /** It read as if dead nodes voted. */
    @Test
    void a_picture_that_reaches_the_recovery_marks_the_horizon() throws Exception {
        String run = run(REAL, 0, "timeline: [{ at: 1s, kill: [n1, n2] }]\n");

        assertThat(picture(REAL, run, "--follow", "range=main.kv/1"))
                .containsSubsequence("kill n1,n2", "6.0000s  ─── horizon", "lease.acquired");
    }

    @Test
    void a_client_is_followed_in_the_variants_that_have_it() throws Exception {
        String run = run(REAL, 0, "compare: { load.kv.clients: [1, 3] }\n");

        assertThat(explained(run, "--follow", "client=kv-3"))
                .contains("there is no client kv-3", "explained-clients=3-client-kv-3.html");
    }

    @Test
    void a_loss_is_drawn_until_the_read_that_shows_it() throws Exception {
        String run = runWhole(REAL, 1, """
                scenario: rows are deleted
                clusters: { e: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 5/s, read_percent: 0, until: 1s } }
                timeline:
                  - { at: 1500ms, sql: { virtual_cluster: main, statement: DELETE FROM kv } }
                  - { every: 40ms, between: [1600ms, 1960ms], sql: SELECT 1 }
                horizon: 2s
                expect: { always: [no_lost_writes(kv)] }
                """);

        assertThat(picture(REAL, run))
                .containsPattern("(?s)1\\.5000s .*DELETE FROM kv.*\n +[2-9]\\.\\d+s +✗");
        assertThat(Path.of(run, "report.html"))
                .content()
                .contains("biplane explain .<")
                .doesNotContain("--at ");
    }

    /**
     * Too few errors have no picture. The clients wait since before the window, and send no more.
     */
    @Test
    @Tag("slow")
    void an_outage_is_led_to_by_who_waited_in_it() throws Exception {
        String run = runWhole(REAL, 1, """
                scenario: a closed load
                clusters: { e: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, model: closed, clients: 2, rate: 10/s, timeout: 20s } }
                timeline:
                  - { at: 1050ms, pause: n1, for: 2s }
                  - { at: 2s, id: slow, slow_disk: { node: n1, sync: 2ms }, for: 2s }
                horizon: 5s
                expect:
                  overall: { kv.errors: at least 1 }
                  during slow: { kv.unavailable: < 500ms }
                """);

        assertThat(picture(REAL, run))
                .contains("pause n1", "kv.unavailable")
                .doesNotContain("kv.errors");
    }

    /** Its request outlives its operation, and was taken for one of each that followed. */
    @Test
    @Tag("slow")
    void a_transaction_that_hangs_is_followed() throws Exception {
        String run = runWhole(REAL, 0, """
                scenario: hangs
                clusters: { e: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
                load: { kv: { workload: kv, clients: 3, rate: 30/s, timeout: 500ms } }
                timeline: [{ at: 950ms, pause: n1 }]
                horizon: 3s
                """);
        String sent = firstTransaction(run, "txn-2", "1s", "1.1s");

        assertThat(explained(run, "--follow", "txn=" + sent))
                .containsPattern("1\\.0\\d+s .* is due");
    }

    @Test
    @Tag("slow")
    void a_transaction_of_several_clusters_is_not_taken_for_the_first() throws Exception {
        String run = runWhole(REAL, 0, """
                scenario: twins
                clusters: { e: { nodes: 1, storage: heap }, w: { nodes: 1, storage: heap } }
                load:
                  a: { cluster: e, workload: kv, clients: 1, rate: 20/s }
                  b: { cluster: w, workload: kv, clients: 1, rate: 20/s }
                horizon: 1s
                """);
        String sent = firstTransaction(run, "txn-", "0.5s", "0.6s");
        Session session = session(REAL);

        assertThat(session.run("explain", run, "--follow", "txn=" + sent)).isEqualTo(2);
        assertThat(session.err())
                .contains("is in several clusters; follow one of op=", "a-1", "b-1");
    }
}
