package io.biplane.report.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.report.console.ShortSummary;
import io.biplane.report.console.Style;
import io.biplane.report.outline.Account;
import io.biplane.report.outline.Headline;
import io.biplane.report.svg.Svg;
import io.biplane.runner.api.RunResult;
import io.biplane.testbed.detail.Outage;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;

/** A report says what failed, and blames a fault only for what that did. */
class FailureReportsTest {
    private static final String QUERY =
            "SELECT id, balance FROM accounts WHERE balance < 0 AND id NOT IN (SELECT id FROM accounts WHERE balance > 1000000) ORDER BY id";

    @TempDir
    private Path folder;

    @Test
    void when_anInvariantFails_then_itsTextAndRowsAreShown_andNoFaultIsBlamed() throws Exception {
        RunResult result = Runs.of("test.yaml", """
                scenario: an account is overdrawn
                clusters: { e: { nodes: 1, storage: heap } }
                setup: [s.sql]
                files:
                  s.sql: CREATE TABLE accounts (id INT PRIMARY KEY, balance INT); INSERT INTO accounts VALUES (7, 5);
                  pay.sql: UPDATE accounts SET balance = -42;
                load: { app: { workload: sql, clients: 1, rate: 10/s, scripts: { pay.sql: 1 } } }
                timeline: [{ at: 2s, pause: n1, for: 300ms }]
                horizon: 3s
                expect:
                  always:
                    - { sql: "%s", rows: [] }
                    - { name: solvent, sql: SELECT min(balance) >= 0 FROM accounts }
                """.formatted(QUERY), folder);
        String page = new ReportPage(result).render();
        String query = Svg.escape(QUERY);

        assertThat(Headline.of(result)).startsWith("An SQL invariant failed. ");
        assertThat(page)
                .containsSubsequence(
                        query,
                        "[[7, -42]]",
                        "What happened</h2>",
                        "<tr class=\"failed\">",
                        query,
                        "[[7, -42]]",
                        "Expectations</h2>")
                .contains("The query is SELECT min(balance)");
        assertThat(page.substring(0, page.indexOf("Expectations</h2>")))
                .doesNotContain("Why:", "the cause was");
        assertThat(String.join(" ", ShortSummary.of(result, new Style(false, true))))
                .containsIgnoringWhitespaces(QUERY, "returned [[7, -42]]");
    }

    @Test
    void when_someRangesLoseTheirQuorum_then_thoseThatAnsweredAgainAreNotListedWithThem()
            throws Exception {
        RunResult result = Runs.of("test.yaml", """
                scenario: two of five nodes die
                clusters:
                  e:
                    nodes: 5
                    storage: heap
                    virtual_clusters: { main: { ranges: 5 } }
                    replicas: { main.kv/1: [n1, n2, n3], main.kv/2: [n4, n1, n2], main.kv/3: [n3, n4, n5], main.kv/4: [n3, n4, n5], main.kv/5: [n3, n4, n5] }
                load: { kv: { workload: kv, clients: 30, rate: 10/s, timeout: 1s } }
                timeline: [{ at: 3s, kill: [n4, n5] }]
                horizon: 16s
                """, folder);
        Account account = new Account(result.variants().getFirst());
        String page = new ReportPage(result).render();

        assertThat(account.lostQuorums().getFirst())
                .matches("main.kv/3 to /5.* lost their quorum at 3.0 s and never recovered");
        assertThat(account.longestOutage().orElseThrow().ranges())
                .contains("main.kv/3")
                .doesNotContain("main.kv/1", "main.kv/2");
        assertThat(account.outages()).anyMatch(outage -> outage.ranges().contains("main.kv/2"));
        assertThat(page.substring(0, page.indexOf("<svg")))
                .contains("main.kv/3 to /5")
                .doesNotContain("#2f9e44");
    }

    @Test
    void when_aNodeVotesBeforeItIsReady_then_itsRangesHaveRecovered() throws Exception {
        RunResult result = Runs.of("test.yaml", """
                scenario: the quorum comes back
                clusters: { e: { nodes: 3, storage: heap } }
                load: { app: { workload: kv, clients: 4, rate: 10/s, timeout: 1s } }
                timeline: [{ at: 2s, kill: n2, for: 4s }, { at: 3s, kill: n3 }]
                horizon: 14s
                """, folder);

        // The process starts at 6 s, and opens its store some 4 s later.
        assertThat(new Account(result.variants().getFirst()).lostQuorums())
                .singleElement()
                .asString()
                .matches("main.app/1.* lost their quorum at 3.0 s and recovered by 1[01].0 s");
    }

    @Test
    void when_rangesAreNeighbours_then_theyAreOneItem() {
        assertThat(Outage.inShort(List.of("system.meta", "a.t/10", "a.t/9", "a.t/11", "a.t/2")))
                .isEqualTo("a.t/2, a.t/9 to /11 and system.meta");
    }
}
