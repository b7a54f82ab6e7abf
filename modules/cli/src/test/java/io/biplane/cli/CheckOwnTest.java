package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.random.SimRandom;
import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.verdict.Finding;
import io.biplane.testbed.verdict.HistoryChecker;
import io.biplane.testbed.workload.ClientOperation;
import io.biplane.testbed.workload.Workload;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;

/** A checker of one's own finds in a run's folder what it has found in the run. */
class CheckOwnTest {
    static class ReadsNull implements Workload {
        @Override
        public List<String> schema() {
            return List.of("CREATE TABLE numbers (id INT8 PRIMARY KEY)");
        }

        @Override
        public ClientOperation next(int client, long number, SimRandom random) {
            return ClientOperation.read(
                    "top", "SELECT max(id) FROM numbers", List.of(), "", rows -> rows.get(0));
        }
    }

    static final class NeverNull implements HistoryChecker {
        @Override
        public Finding check(List<HistoryEvent> history) {
            return history.stream()
                    .filter(event -> Collections.singletonList(null).equals(event.value()))
                    .findFirst()
                    .map(event -> Finding.broken("there is no number", event.atNanos()))
                    .orElse(Finding.held("there was always one"));
        }
    }

    static final class GivesUp extends ReadsNull {
        @Override
        public ClientOperation next(int client, long number, SimRandom random) {
            if (number > 3) {
                throw new IllegalStateException("enough");
            }
            return super.next(client, number, random);
        }
    }

    static final class NobodyWaits implements HistoryChecker {
        @Override
        public Finding check(List<HistoryEvent> history) {
            return history.stream()
                    .filter(event -> event.atNanos() - event.dueAtNanos() > 100_000_000L)
                    .findFirst()
                    .map(event -> Finding.broken("somebody has waited", event.atNanos()))
                    .orElse(Finding.held("nobody has"));
        }
    }

    /** A client opens its account, and pays into it; the fourth payment of each is made twice. */
    static final class PaysTwice implements Workload {
        @Override
        public List<String> schema() {
            return List.of("CREATE TABLE accounts (id INT8 PRIMARY KEY, amount INT8)");
        }

        @Override
        public ClientOperation next(int client, long number, SimRandom random) {
            return number == 0
                    ? ClientOperation.write(
                            "open", "INSERT INTO accounts VALUES ($1, 0)", List.of(client), client)
                    : ClientOperation.write(
                            "pay",
                            "UPDATE accounts SET amount = amount + $2 WHERE id = $1",
                            List.of(client, number == 4 ? 2 : 1),
                            client);
        }

        @Override
        public List<ClientOperation> finalReads() {
            return List.of(ClientOperation.read(
                    "all",
                    "SELECT amount FROM accounts",
                    List.of(),
                    "",
                    rows -> rows.stream().mapToLong(row -> (Long) row.get(0)).sum()));
        }
    }

    static final class PaidOnce implements HistoryChecker {
        @Override
        public Finding check(List<HistoryEvent> history) {
            long paid = history.stream()
                    .filter(event ->
                            event.f().equals("pay") && event.type() == HistoryEvent.Type.OK)
                    .count();
            HistoryEvent last = history.get(history.size() - 1);
            return last.value().equals(paid)
                    ? Finding.held("all is there")
                    : Finding.broken(last.value() + " after " + paid + " payments", last.atNanos());
        }
    }

    private static Path file(Path folder, Class<?> workload, String rest) throws IOException {
        return Files.writeString(
                folder.resolve("own.yaml"), """
                scenario: own
                horizon: 1s
                warmup: 0s
                clusters: { e: { nodes: 1, storage: heap } }
                load: { own: { workload: %s, clients: 1, rate: 20/s } }
                %s
                """.formatted(workload.getName(), rest));
    }

    private static String expecting(Class<?> checker) {
        return "expect: { always: [" + checker.getName() + "(own)] }";
    }

    /** The folder of its run, which has failed. */
    private static Path failed(Path file) {
        Path store = file.resolveSibling("store");
        Session run = new Session().with("BIPLANE_OUT", store.toString());
        assertThat(run.run("run", file.toString(), "-q"))
                .as(run.out() + run.err())
                .isEqualTo(1);
        return store.resolve("current");
    }

    private static String checked(Path run, int code) {
        Session check = new Session();
        assertThat(check.run("check", run.toString()))
                .as(check.out() + check.err())
                .isEqualTo(code);
        return check.out() + check.err();
    }

    @Test
    void what_was_due_sooner_was_so_in_both(@TempDir Path folder) throws Exception {
        String paused = "timeline: [{ at: 200ms, pause: n1, for: 500ms }]\n";

        Path run = failed(file(folder, ReadsNull.class, paused + expecting(NobodyWaits.class)));

        assertThat(checked(run, 1)).contains("somebody has waited");
    }

    @Test
    void nothing_holds_of_a_run_that_has_stopped_or_without_the_checker(@TempDir Path folder)
            throws Exception {
        Path run = failed(file(folder, GivesUp.class, expecting(NobodyWaits.class)));

        assertThat(checked(run, 3)).contains("the run has stopped");

        Path scenario = run.resolve("scenario.yaml");
        Files.writeString(scenario, Files.readString(scenario).replace("NobodyWaits", "Gone"));
        assertThat(checked(run, 4)).contains("there is no class", "BIPLANE_CLASS_PATH");
    }

    @Test
    void a_gate_is_not_green_when_no_check_reads_the_history(@TempDir Path folder)
            throws Exception {
        Session gate = new Session().with("BIPLANE_OUT", folder.resolve("store").toString());

        assertThat(gate.run(
                        "swarm",
                        file(folder, ReadsNull.class, "").toString(),
                        "--seeds=1",
                        "--repeat=0",
                        "--floor=served=0"))
                .isEqualTo(3);
        assertThat(gate.out()).contains("canary: no check reads the history of");
    }

    @Test
    void the_check_of_another_load_does_not_make_up_for_it(@TempDir Path folder) throws Exception {
        Path file = file(folder, ReadsNull.class, "expect: { always: [no_lost_writes(kv)] }");
        Files.writeString(
                file,
                Files.readString(file)
                        .replace(
                                "load: { ",
                                "load: { kv: { workload: kv, clients: 1, rate: 20/s }, "));
        Session gate = new Session().with("BIPLANE_OUT", folder.resolve("store").toString());

        assertThat(gate.run(
                        "swarm",
                        file.toString(),
                        "--seeds=1",
                        "--repeat=0",
                        "--floor=served=0",
                        "--floor=faults=0"))
                .as(gate.out() + gate.err())
                .isEqualTo(3);
        assertThat(gate.out())
                .containsOnlyOnce("canary: ")
                .contains("no check reads the history of own in " + file);
    }

    /** One payment alone finds no account, and fails whether or not the bug is mended. */
    @Test
    @Tag("slow")
    void shrinking_keeps_what_an_operation_needs(@TempDir Path folder) throws Exception {
        Path run = failed(file(folder, PaysTwice.class, expecting(PaidOnce.class)));
        Path small = folder.resolve("small.yaml");
        Session shrink =
                new Session().with("BIPLANE_OUT", folder.resolve("store").toString());

        shrink.run("shrink", run.toString(), "--jobs=1", "-o", small.toString());

        assertThat(small)
                .as(shrink.out() + shrink.err())
                .content()
                .contains("5 after 4 payments", "open 0 is done", "pay 0 is done", "all 5 is done");
    }

    @Test
    void null_is_null_in_both(@TempDir Path folder) throws Exception {
        Path run = failed(file(folder, ReadsNull.class, expecting(NeverNull.class)));

        assertThat(checked(run, 1)).contains("there is no number");
    }

    /** Printed nothing. */
    @Test
    void a_run_without_a_check_says_so_in_json_too(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("none.yaml"), """
                scenario: none
                horizon: 200ms
                warmup: 0s
                clusters: { e: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 20/s, default_checks: false } }
                """);
        new Session()
                .with("BIPLANE_OUT", folder.resolve("store").toString())
                .run("run", file.toString(), "-q");

        Session check = new Session();
        assertThat(check.run(
                        "check", folder.resolve("store/current").toString(), "--format", "json"))
                .isEqualTo(3);
        assertThat(check.out()).contains("\"outcome\":\"unknown\"", "asks for no check");
    }
}
