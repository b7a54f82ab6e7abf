package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.api.RunVerdict;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.result.StreamCourse.Failover;
import io.biplane.testbed.result.StreamCourse.LostWrite;
import io.biplane.testbed.result.StreamCourse.RtoParts;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.List;

/** Clients that follow a failover or a restore, and what is measured on them. */
class MovingClientsTest {
    private static final long SECOND = 1_000_000_000L;

    private static final String STANDBY = """
            scenario: clients follow a name
            clusters:
              east: { nodes: %d, storage: heap, settings: { physical_replication.producer.min_checkpoint_frequency: 1s } }
              west: { nodes: 1, storage: heap, settings: { physical_replication.consumer.job_checkpoint_frequency: 1s } }
            streams: { dr: { from: east.main, to: west.main } }
            load: { kv: { cluster: east, workload: kv, clients: 4, rate: 8/s, timeout: 40s } }
            timeline: [%s]
            horizon: 70s
            """;

    private static VariantResult run(String text, Path folder) throws Exception {
        return ScenarioRuns.text(text, 1, folder).variants().getFirst();
    }

    private static Failover failover(int nodes, String timeline, Path folder) throws Exception {
        VariantResult result = run(STANDBY.formatted(nodes, timeline), folder);
        assertThat(result.verdict()).as("%s", result.findings()).isEqualTo(RunVerdict.PASSED);
        assertThat(result.findings().remarks()).isEmpty();
        return result.course().streams().getFirst().failovers().getFirst();
    }

    @Test
    void when_thePrimaryIsSilent_then_clientsWaitForTheirTimeoutAndNotOnlyForTheName(
            @TempDir Path folder) throws Exception {
        String detected =
                ", { when: kv.unavailable > 5s, failover: { stream: dr, clients: { dns_ttl: 8s } } }";
        Failover dead = failover(1, "{ at: 15s, kill: east.n1 }" + detected, folder);
        Failover silent = failover(1, "{ at: 15s, pause: east.n1 }" + detected, folder);

        for (Failover failover : List.of(dead, silent)) {
            RtoParts parts = failover.rtoParts().orElseThrow();
            assertThat(parts.detectionNanos()).isBetween(5 * SECOND, 6 * SECOND + SECOND / 2);
            assertThat(parts.failoverNanos()).isPositive();
            assertThat(parts.serviceNanos()).isPositive();
        }
        // After the name has expired, a client waits up to 5 s between two attempts.
        assertThat(dead.rtoParts().orElseThrow().redirectionNanos())
                .isBetween(8 * SECOND, 14 * SECOND);
        assertThat(dead.outage().orElseThrow().nanos()).isLessThan(35 * SECOND);
        assertThat(silent.outage().orElseThrow().nanos()).isBetween(40 * SECOND, 42 * SECOND);
    }

    @Test
    void when_operationsAreRare_then_theirOutageIsStillDetected(@TempDir Path folder)
            throws Exception {
        VariantResult result = run("""
                scenario: a probe every 20 s
                clusters: { east: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 0.05/s, timeout: 2s } }
                timeline:
                  - { at: 5s, kill: n1 }
                  - { when: kv.unavailable > 30s, id: alert, mark: alert }
                horizon: 70s
                """, folder);

        // The operations of 20 s, 40 s and 60 s fail.
        assertThat(result.course().faults())
                .filteredOn(step -> step.step().equals("alert"))
                .singleElement()
                .satisfies(
                        step -> assertThat(step.fromNanos()).isBetween(60 * SECOND, 63 * SECOND));
    }

    @Test
    void when_thePrimaryStillAnswersSomeClients_then_theyStayAndTheirWritesAreLost(
            @TempDir Path folder) throws Exception {
        Failover failover = failover(
                3,
                "{ at: 15s, id: switch, failover: { stream: dr, clients: { dns_ttl: 1s } } },"
                        + " { after: switch, wait: 2s, kill: gateway(kv-1) }",
                folder);

        assertThat(failover.handover().orElseThrow().stragglers()).isBetween(1L, 3L);
        assertThat(failover.outage().orElseThrow().isOver()).isTrue();
        assertThat(failover.completion().orElseThrow().lostWrites().getLast().acknowledgedAtNanos())
                .isGreaterThan(60 * SECOND);
    }

    /** Until its first health checks, the standby's balancer also names the spare machines. */
    @Test
    void when_aMovedClientFailsToConnect_then_itsBackoffStartsAgain(@TempDir Path folder)
            throws Exception {
        VariantResult result = run("""
                scenario: clients move after a long backoff
                clusters:
                  east: { nodes: 1, storage: heap }
                  west: { nodes: 1, spare_nodes: 2, storage: heap }
                streams: { dr: { from: east.main, to: west.main } }
                load: { kv: { cluster: east, workload: kv, clients: 4, rate: 8/s } }
                timeline:
                  - { at: 17s, kill: east.n1 }
                  - { at: 22s, id: switch, failover: dr }
                horizon: 29s
                expect:
                  after switch: { kv.max: < 1s }
                """, folder);

        assertThat(result.verdict()).as("%s", result.findings()).isEqualTo(RunVerdict.PASSED);
    }

    /** No key is written twice, so the final reads show each loss. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            west.main | wipe: east.n1
            east.copy | sql: { virtual_cluster: east.system, statement: ALTER VIRTUAL CLUSTER main STOP SERVICE }
            """)
    void when_aRestoreMovesClients_then_itsMeasuresAreThoseOfTheHistory(
            String to, String loss, @TempDir Path folder) throws Exception {
        VariantResult result = run("""
                scenario: a restore with clients
                clusters:
                  east: { nodes: 1, storage: heap, virtual_clusters: { main: {}, copy: {} } }
                  west: { nodes: 1, storage: heap }
                load: { kv: { cluster: east, workload: kv, clients: 2, rate: 10/s, read_percent: 0, keys: 1000000 } }
                timeline:
                  - { at: 3s, sql: { virtual_cluster: east.main, statement: "BACKUP INTO 's3://b/main'" } }
                  - { at: 7s, %s }
                  - { at: 10s, id: back, restore: { virtual_cluster: %s, from: s3://b/main, load: kv } }
                horizon: 16s
                expect:
                  during back: { back.lost_writes: "> 35", back.rpo: < 5s, back.rto: "> 2s" }
                """.formatted(loss, to), folder);

        assertThat(result.verdict()).as("%s", result.findings()).isEqualTo(RunVerdict.PASSED);
        assertThat(result.findings().remarks()).isEmpty();
        List<HistoryEvent> answers = result.details().history().stream()
                .filter(event -> event.type() == HistoryEvent.Type.OK)
                .toList();
        List<Object> kept = answers.stream()
                .filter(event -> event.f().equals("read-final"))
                .<Object>flatMap(event -> ((List<?>) event.value()).stream())
                .toList();
        List<HistoryEvent> lost = answers.stream()
                .filter(event -> event.f().equals("write") && !kept.contains(event.value()))
                .toList();
        long firstByNew = answers.get(answers.indexOf(lost.getLast()) + 1).atNanos();
        Failover restore = result.course().restores().getFirst().failover();
        assertThat(restore.completion().orElseThrow().lostWrites())
                .extracting(LostWrite::acknowledgedAtNanos)
                .isEqualTo(lost.stream().map(HistoryEvent::atNanos).toList());
        assertThat(restore.outage().orElseThrow().untilNanos()).isEqualTo(firstByNew);
    }
}
