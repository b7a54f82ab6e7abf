package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.testkit.Golden;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/** What {@code biplane explain} says of a run, and of questions it cannot answer. */
class ExplainTest {
    private static final String CUT = """
            scenario: the leaseholder's machine stands still
            horizon: 4s
            clusters: { e: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
            load: { kv: { workload: kv, clients: 2, rate: 20/s, keys: 5 } }
            timeline: [{ at: 1s, pause: leaseholder(main.kv), for: 1500ms }]
            """;

    @TempDir
    private static Path folder;

    private static String run;

    @BeforeAll
    static void runOnce() throws Exception {
        Path scenario = Files.writeString(folder.resolve("cut.yaml"), CUT, StandardCharsets.UTF_8);
        Path store = folder.resolve("store");
        Session session = new Session();
        assertThat(session.run("run", scenario.toString(), "-q", "-o", store.toString()))
                .as(session.out() + session.err())
                .isEqualTo(0);
        run = store.resolve("latest").toString();
    }

    /** The folder of another scenario's run, whatever its verdict. */
    private static Path run(String name, String text) throws Exception {
        Path scenario =
                Files.writeString(folder.resolve(name + ".yaml"), text, StandardCharsets.UTF_8);
        Path store = folder.resolve(name);
        new Session().run("run", scenario.toString(), "-q", "-o", store.toString());
        return store.resolve("latest");
    }

    private static void assertRefused(String reason, String... question) {
        String[] arguments = new String[question.length + 2];
        arguments[0] = "explain";
        arguments[1] = run;
        System.arraycopy(question, 0, arguments, 2, question.length);
        Session session = new Session();
        assertThat(session.run(arguments)).as(session.out()).isEqualTo(2);
        assertThat(session.err()).contains(reason).doesNotContain("again");
    }

    @Test
    void when_anInstantLiesInAnOutage_then_itsCauseIsTold() {
        Session session = new Session();
        assertThat(session.run("explain", run, "--at", "2s")).as(session.err()).isEqualTo(0);
        assertThat(session.out())
                .contains("At 2.000 s:", "pause n", "kv had no answer for")
                .containsPattern("Why: .* it stood still from 1.0 s on;"
                        + " the cause was the step \"pause n\\d\" at 1.0 s\\.");
    }

    @Test
    @Tag("slow")
    void when_aNodeStartsBehindItsFault_then_theFaultDoesNotGoOn() throws Exception {
        Path killed = run("killed", CUT.replace("pause:", "kill:"));
        Session session = new Session();
        session.run("explain", killed.toString(), "--at", "3s");
        assertThat(session.out()).contains(" is healed since 2.500 s").doesNotContain("goes on");
        assertThat(killed.resolve("results.json")).content().containsPattern("healed_ns\" ?: 25");
    }

    @Test
    @Tag("slow")
    void when_aNodeEndsItselfOverItsClock_then_theFaultIsHealedBeforeItIsBack() throws Exception {
        String jump = "clock_jump: { node: n3, by: 5s }";
        Path jumped = run("jumped", CUT.replace("pause: leaseholder(main.kv)", jump));
        Session session = new Session();
        session.run("explain", jumped.toString(), "--at", "3s");
        assertThat(session.out()).contains(" is healed since 2.500 s").doesNotContain("goes on");
    }

    /** Its clients are answered a moment later. */
    @Test
    void when_aReplayStopsInAnOutage_then_whoWaitsHasNoError() {
        Session session = new Session();
        session.run("replay", run, "--until", "2400ms");
        assertThat(session.out().lines().filter(row -> row.strip().startsWith("2.4s")))
                .isNotEmpty()
                .allMatch(row -> row.matches(" *2.4s +0 .*"));
    }

    @Test
    void when_theFirstOrLastInstantIsAskedAbout_then_rangesHaveTheirLeaseholders() {
        for (String at : List.of("0", "4")) {
            Session session = new Session();
            assertThat(session.run("explain", run, "--at", at + "s"))
                    .as(session.err())
                    .isEqualTo(0);
            assertThat(session.out())
                    .contains("At " + at + ".000 s")
                    .doesNotContain("no node may serve", "no node leads");
        }
    }

    /** Seen to fail: only kinds that causes are made of had a picture. */
    @Test
    void when_aBoundOnAnyKindOfEventIsBroken_then_theLastOfThemIsDrawn() throws Exception {
        Path scenario = Files.writeString(
                folder.resolve("cold.yaml"), CUT + "expect: { overall: { plan_cold: 0 } }");
        Path store = folder.resolve("cold");
        new Session().run("run", scenario.toString(), "-q", "-o", store.toString());
        Session session = new Session();

        session.run("explain", store.resolve("latest").toString());

        assertThat(session.out()).as(session.err()).containsPattern("\nplan_cold = 0: \\d+\n");
    }

    /** The balancer's checks come later than a node's end, and go on after it is back. */
    @Test
    void when_theLoadBalancerHasMarkedANodeDown_then_itIsToldOfThatInstant() throws Exception {
        String latest = run(
                        "down",
                        CUT.replace("4s", "12s")
                                .replace(
                                        "pause: leaseholder(main.kv), for: 1500ms",
                                        "kill: n2, for: 10s"))
                .toString();
        for (String at : List.of("2s", "10s")) {
            Session session = new Session();
            assertThat(session.run("explain", latest, "--at", at))
                    .as(session.err())
                    .isEqualTo(0);
            String marked = "the load balancer has marked n2 for main as DOWN, since ";
            assertThat(session.out().contains(marked))
                    .as(session.out())
                    .isEqualTo(at.equals("10s"));
        }
    }

    /** It was told as down while it voted. */
    @Test
    void when_aNodeIsOnItsWayBack_then_itIsToldAsStarting() throws Exception {
        Path latest = run(
                "back",
                CUT.replace("pause: leaseholder(main.kv), for: 1500ms", "kill: n2, for: 1s"));
        Session session = new Session();

        session.run("explain", latest.toString(), "--at", "2100ms");

        assertThat(session.out()).contains("n2 is STARTING, since 2.000 s");
    }

    @Test
    void when_aSchemaChangeWaitsForADeadNode_then_theInstantAndThePageSayWhoseLeaseItIs()
            throws Exception {
        Path latest = run(
                "ddl",
                CUT.replace("pause: leaseholder(main.kv), for: 1500ms", "kill: n4")
                        .replace("nodes: 3", "nodes: 4")
                        .replace(
                                "kv, clients: 2, rate: 20/s, keys: 5",
                                "records, clients: 1, rate: 10/s, schema_change_percent: 20, rows: 4, timeout: 20s"));
        Session session = new Session();

        assertThat(session.run("explain", latest.toString(), "--at", "3900ms"))
                .as(session.err())
                .isEqualTo(0);
        assertThat(session.out())
                .contains("schema changes wait for the descriptor lease of n4 for main, since ");
        assertThat(latest.resolve("report.html"))
                .content()
                .contains("Descriptor leases that schema changes wait for");
    }

    @Test
    void when_aProgramAsks_then_itGetsWhatPeopleAreTold() throws Exception {
        Session session = new Session();
        assertThat(session.run("explain", run, "--at", "2s", "--format", "json"))
                .as(session.err())
                .isEqualTo(0);
        assertThat(session.out())
                .containsPattern("\"causes\" : \\[\\s+\\{\\s+\"at_ns\" : [0-9]+,\\s+\"kind\" : \"")
                .containsPattern("\"troubles\" : \\[\\s+\"pause n\\d goes on, since 1.000 s\"")
                .contains("\"kind\" : \"pause\"", "\"load\" : \"kv\"", "\"variant\" : \"\"");
    }

    @Test
    void when_anOperationIsNamed_then_itsWayIsTold() throws Exception {
        Session session = new Session();
        assertThat(session.run("explain", run, "--op", "1")).as(session.err()).isEqualTo(0);
        assertThat(session.out())
                .contains("(line 1)", "is worked on by the session", "is evaluated in main.kv/1");
    }

    /** Each variant has a history of its own, one longer than the other. */
    @Test
    void when_aVariantHasNoSuchOperation_then_itIsSaidAndNothingElseIsTold() throws Exception {
        String latest = run(
                        "rates",
                        CUT.replace(
                                "timeline:", "compare: { load.kv.rate: [2/s, 20/s] }\ntimeline:"))
                .toString();
        Session told = new Session();
        assertThat(told.run("explain", latest, "--op", "60")).as(told.err()).isEqualTo(0);
        assertThat(told.out())
                .contains("=== rate=2/s ===\nNo operation that ended stands in line 60.\n")
                .contains("(line 60)");
        Session written = new Session();
        written.run("explain", latest, "--op", "60", "--format", "json");
        assertThat(written.out())
                .containsPattern("\"operations\" : \\[ ],\\s+\"outages\" : \\[ ],"
                        + "\\s+\"troubles\" : \\[ ],\\s+\"variant\" : \"rate=2/s\"");
    }

    /** A question without an answer is refused before the run is repeated for it. */
    @Test
    void when_thereIsNoSuchTimeOrOperation_then_itIsSaidAtOnceAndTheCodeIs2() throws Exception {
        int last = Files.readAllLines(Path.of(run, "history.jsonl")).size();

        assertRefused("5s is outside the run, which lasts from 0s to 4.000s", "--at", "5s");
        assertRefused("--at: ", "--at", "soon");
        assertRefused("there is no operation 0; history.jsonl has lines 1 to " + last, "--op", "0");
        assertRefused("there is no operation " + (last + 1), "--op", String.valueOf(last + 1));
        assertRefused("is a read of the final state", "--op", String.valueOf(last));
        assertRefused("'x' is not a whole number", "--op", "x");
        assertRefused("exclude each other", "--op", "1", "--at", "1s");
        assertRefused("exclude each other", "--op", "1", "--follow", "op=1");
        assertRefused("'op' is none of txn=…, range=…, client=…, op=…", "--follow", "op");
        assertRefused("'node=n1' is none of txn=…, range=…", "--follow", "node=n1");
        assertRefused("'x' is not a line's number", "--follow", "op=x");
        assertRefused("--follow: there is no operation 0;", "--follow", "op=0");
    }

    /** That is the line which one finds who looks for a failure. */
    @Test
    void an_operation_is_followed_by_the_line_of_its_end_too() throws Exception {
        List<String> lines = Files.readAllLines(Path.of(run, "history.jsonl"));
        int ended = 1
                + IntStream.range(0, lines.size())
                        .filter(line -> lines.get(line).contains("\"ok\""))
                        .findFirst()
                        .orElseThrow();
        Session session = new Session();

        assertThat(session.run("explain", run, "--follow", "op=" + ended))
                .as(session.err())
                .isZero();
    }

    @Test
    void a_table_is_followed_in_all_its_ranges() {
        Session session = new Session();

        assertThat(session.run("explain", run, "--follow", "range=main.kv"))
                .as(session.err())
                .isZero();
    }

    /** Who took part is known when the run was made again. */
    @Test
    void when_nobodyOfThatNameTookPart_then_itIsSaidWhoDidAndTheCodeIs2() {
        for (List<String> question : List.of(
                List.of("range=99", "no range 99 changed hands", "main.kv/1"),
                List.of("client=kv-9", "there is no client kv-9 ", "the run had kv-1, kv-2"),
                List.of("txn=txn-9.9.9", "no client's operation sent a transaction txn-9.9.9"))) {
            Session session = new Session();
            assertThat(session.run("explain", run, "--follow", question.get(0)))
                    .as(session.out())
                    .isEqualTo(2);
            assertThat(session.err()).contains(question.subList(1, question.size()));
        }
    }

    @Test
    void the_help_says_what_there_is() throws Exception {
        Session session = new Session();
        assertThat(session.run("explain", "--help")).isZero();
        Golden.check(Path.of("src/test/resources/help/explain.txt"), session.out());
    }
}
