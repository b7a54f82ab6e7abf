package io.biplane.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.cli.Session;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A demo with two clusters, through its prompt. */
@Timeout(600)
class DemoStandbyTest {
    @TempDir
    Path folder;

    @Test
    void when_thereIsAStandby_then_thePromptNamesEitherCluster() {
        String recording = folder.resolve("session").toString();
        Session session = new Session().withInput("""
                \\vc use standby.system
                SHOW CLUSTER SETTING version
                \\vc ls primary
                \\vc ls elsewhere
                \\fault kill primary.all_nodes
                \\time run 1s
                \\demo ls
                SELECT 'standby answers on ' || current_date
                \\demo restart primary.1
                \\time run 15s
                \\vc use primary.demoapp
                SHOW CLUSTER SETTING version
                \\q
                """);

        // Both clusters ask for the same ports.
        int code = session.run(("demo --standby --insecure --nodes 1 --release 24.3"
                        + " --standby-release 25.1 --sql-port 17300 --standby-sql-port 17300"
                        + " --http-port 17400 --record " + recording)
                .split(" "));

        assertThat(code).as(session.err()).isZero();
        assertThat(session.err())
                .containsSubsequence(
                        "Cluster primary (release 24.3)",
                        "Cluster standby (release 25.1)",
                        "Port 17300 or one after it is in use",
                        "FROM REPLICATION OF demoapp ON 'postgresql://root@127.0.0.1:");
        assertThat(session.out())
                .containsPattern("primary.n1 .* down ")
                .containsPattern("standby.n1 .* live ")
                .containsSubsequence(
                        "go to standby.system",
                        "25.1",
                        "demoapp",
                        "there is no cluster elsewhere; the clusters are primary and standby",
                        "standby answers on 2026-11-23",
                        "over: restart primary.n1",
                        "go to primary.demoapp",
                        "24.3\n(1 row)");
        Session replay = new Session();
        assertThat(replay.run("replay", recording)).as(replay.err()).isZero();
        assertThat(replay.err()).contains("equal to the recorded one");
    }

    @Test
    @Tag("slow")
    void when_aScenarioHasTwoClusters_then_bothAreServed() {
        Session session = new Session();

        int code = session.run(
                "demo",
                "--scenario",
                "../../scenarios/operations/two-clusters.yaml",
                "-e",
                "\\demo ls");

        assertThat(code).as(session.err()).isZero();
        assertThat(session.out()).contains("east.n1", "west.n1");
    }

    @Test
    @Tag("slow")
    void when_thereIsALoad_then_itRunsOnThePrimary() {
        Session session = new Session();

        int code = session.run(
                "demo",
                "--standby",
                "--nodes",
                "1",
                "--with-load",
                "-e",
                "\\time run 2s",
                "-e",
                "\\demo ls");

        assertThat(code).as(session.err()).isZero();
        assertThat(session.out())
                .containsPattern("primary.n1 .* 25.2 +8 ")
                .containsPattern("standby.n1 .* 25.2 +0 ");
    }

    @Test
    @Tag("slow")
    void when_aScenarioHasAStream_then_thePromptCanFailItOver() throws IOException {
        Path scenario = Files.writeString(folder.resolve("pair.yaml"), """
                scenario: a pair
                clusters:
                  east: { nodes: 1, replication: 1, storage: heap }
                  west: { nodes: 1, replication: 1, storage: heap }
                streams: { dr: { from: east.main, to: west.main } }
                """);
        Session session = new Session();

        int code = session.run(
                "demo",
                "--scenario",
                scenario.toString(),
                "-e",
                "CREATE TABLE kept (k INT PRIMARY KEY)",
                "-e",
                "\\time run 40s",
                "-e",
                "\\fault failover: dr",
                "-e",
                "\\time run 60s",
                "-e",
                "\\vc use west.main",
                "-e",
                "SHOW TABLES");

        assertThat(code).as(session.out() + session.err()).isZero();
        assertThat(session.out()).containsSubsequence("go to west.main", "kept");
    }

    @Test
    void when_aScenarioHasThreeClusters_then_itIsRefused() throws IOException {
        Path scenario = Files.writeString(
                folder.resolve("three.yaml"),
                "scenario: three\nclusters: { a: { nodes: 3 }, b: { nodes: 3 }, c: { nodes: 3 } }\n");
        Session session = new Session();

        assertThat(session.run("demo", "--scenario", scenario.toString())).isEqualTo(2);
        assertThat(session.err()).contains("3 clusters; a demo serves one or two");
    }
}
