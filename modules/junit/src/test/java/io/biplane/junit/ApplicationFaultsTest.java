package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import shop.MixedFaults;
import shop.RetryBugs;
import shop.WeakMoments;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The faults that are aimed at an application, and what its failures print. */
class ApplicationFaultsTest {
    @TempDir
    Path folder;

    private Launched launch(String test, String... settings) {
        return Launched.run(Launched.method(RetryBugs.class, test), folder, settings);
    }

    private static String failure(Launched launched) {
        assertThat(launched.messages()).hasSize(1);
        return launched.messages().get(0);
    }

    private static String part(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    @Test
    void each_fault_has_its_effect() {
        Launched launched = Launched.run(WeakMoments.class, folder);
        assertThat(launched.messages()).isEmpty();
        assertThat(launched.lines()).hasSize(7);
    }

    @Test
    void a_failure_is_shrunk_to_one_fault_and_prints_that_run() throws IOException {
        Launched launched = launch("retries_an_ambiguous_commit");
        String failure = failure(launched);

        assertThat(failure)
                .contains("1 of 3 steps are enough", "Last statements (12 of 21 connections)")
                .containsPattern(
                        "Faults\n  fault-2 at 1\\.\\d+s: lose_commit_reply on connection \\d to n\\d\n")
                .containsPattern(
                        "1\\.\\d+s  INSERT INTO t VALUES \\(\\$1\\) \\[\\d00] -> INSERT 0 1 \\(\\d\\.\\d ms\\)\n"
                                + ".*COMMIT -> committed; connection reset before the reply")
                .containsPattern(
                        "then on connection \\d+ to n\\d\n.*BEGIN.*\n.*\\[\\d01] -> INSERT 0 1")
                .doesNotContain("fail_commit", "drop_connection");
        assertThat(Files.readString(launched.attached().get(0).resolve("report.html")))
                .contains("lose_commit_reply on connection", "COMMIT. The application got 08006")
                .containsPattern("INSERT INTO t VALUES \\(\\$1\\) was sent again with other values")
                .doesNotContain("history.txt")
                .containsPattern("and the application saw \\d+ errors? in \\d+ transactions");

        String only = part("-Dbiplane.only='(.*)'", failure);
        assertThat(failure(launch(
                        "retries_an_ambiguous_commit", "biplane.seed", "1", "biplane.only", only)))
                .contains(part("(?s)(Faults\n.*)\nreport", failure));
    }

    @Test
    void a_failure_shows_the_sql_in_its_message_log_and_report() throws IOException {
        Launched launched = launch("hides_its_errors", "biplane.seed", "1");
        String failure = failure(launched);
        Path run = launched.attached().get(0);
        String log = Files.readString(run.resolve("statements.log"));
        String report = Files.readString(run.resolve("report.html"));
        String select = "SELECT " + "k + 1000000, ".repeat(20) + "k";

        assertThat(failure)
                .containsSubsequence(
                        "Refused statements\n",
                        ", the last of 2\n      " + select + "\n      FROM missing -- <b>\n"
                                + "      ERROR 42P01 relation \"missing\" does not exist\n",
                        ", the last of 9\n      INSERT INTO t VALUES ($1) [9]\n      ERROR 23505",
                        "DETAIL: Key (k)=(9) already exists",
                        "\nFaults\n",
                        "statements.log");
        assertThat(log.lines().filter(line -> line.contains("INSERT INTO t"))).hasSize(20);
        assertThat(log).contains(select + "\\nFROM missing", "[0] -> ERROR 40001", "closed");
        assertThat(report)
                .contains(">connection 1 to n", "<title>committed\n", "<title>rolled back\n")
                .containsPattern("<title>fault-1: fail_commit on connection 1")
                .doesNotContain("-- <b>");
        assertThat(List.of(failure, log, report)).noneMatch(text -> text.contains("hunter2"));

        double inLog = Double.parseDouble(part("(\\S+) +connection.*SELECT now", log));
        assertThat(Double.parseDouble(part("(\\S+)s  SELECT now", failure)))
                .isCloseTo(inLog, within(0.001));
        assertThat(Double.parseDouble(part("at 2026-01-01 00:00:([0-9.]+)", failure)))
                .isCloseTo(inLog, within(0.05));
        assertThat(Files.readString(run.resolve("nodes/n1.log")))
                .containsPattern(" 0\\.000000 I .* scenario zero");
    }

    @Test
    void a_fault_that_never_struck_is_reported() {
        assertThat(failure(launch("fails_without_its_faults", "biplane.seed", "1")))
                .contains(
                        "fail_commit (no effect: the test ended before the next commit)",
                        "drain_under_idle_connection (no effect: the test ended before an idle",
                        "CREATE USER ann WITH PASSWORD '*****' -> CREATE ROLE",
                        "WHERE k = $1 ['tea'] -> ERROR 42P01 relation \"missing\" does not exist")
                .doesNotContain("hunter2");
        assertThat(failure(launch("never_commits")))
                .contains(
                        "vacuous",
                        "lose_commit_reply took effect",
                        "fail_commit met a transaction that writes to 'ordres'",
                        "chaos.random() injected a fault",
                        "drain_under_idle_connection took effect");
    }

    @Test
    void a_failure_that_needs_no_fault_is_shrunk_to_none() {
        assertThat(failure(launch("fails_without_its_faults")))
                .contains(
                        "0 of 2 steps are enough", "also fails without any fault", "Faults: none");
    }

    @Test
    @Tag("slow")
    void a_correct_application_survives_all_faults_with_kills() {
        Launched launched = Launched.run(MixedFaults.class, folder);
        assertThat(launched.messages()).isEmpty();
        assertThat(launched.lines()).hasSize(1);
    }

    @Test
    void a_test_without_connections_is_told_what_to_add() {
        assertThat(failure(launch("has_no_application", "biplane.seed", "1")))
                .contains("failCommit strikes a JDBC connection", "parameter of type DataSource");
    }
}
