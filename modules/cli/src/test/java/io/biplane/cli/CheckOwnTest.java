package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.random.SimRandom;
import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.verdict.Finding;
import io.biplane.testbed.verdict.HistoryChecker;
import io.biplane.testbed.workload.ClientOperation;
import io.biplane.testbed.workload.Workload;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;

/** A checker of one's own finds in a run's folder what it has found in the run. */
class CheckOwnTest {
    static final class ReadsNull implements Workload {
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

    @Test
    void null_is_null_in_both(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("own.yaml"), """
                scenario: own
                horizon: 500ms
                warmup: 0s
                clusters: { e: { nodes: 1, storage: heap } }
                load: { own: { workload: io.biplane.cli.CheckOwnTest$ReadsNull, clients: 1, rate: 20/s } }
                expect: { always: [io.biplane.cli.CheckOwnTest$NeverNull(own)] }
                """);
        Session run = new Session().with("BIPLANE_OUT", folder.resolve("store").toString());
        assertThat(run.run("run", file.toString(), "-q")).as(run.err()).isEqualTo(1);

        Session check = new Session();
        assertThat(check.run("check", folder.resolve("store/current").toString()))
                .isEqualTo(1);
        assertThat(check.out()).contains("there is no number");
    }

    /** Printed nothing. */
    @Test
    void a_run_without_a_check_says_so_in_json_too(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("none.yaml"), """
                scenario: none
                horizon: 200ms
                warmup: 0s
                clusters: { e: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 20/s } }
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
