package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import shop.StruckPayments;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** What {@code faults = EVERY_COMMIT} makes of each kind of service: a test for each verdict. */
class EveryCommitTest {
    @TempDir
    Path folder;

    private Launched launched;

    private void launch(Class<?> type, String test, String... settings) {
        launched = Launched.run(Launched.method(type, test), folder, settings);
    }

    private String failure(String test, String... settings) {
        launch(StruckPayments.class, test, settings);
        assertThat(launched.messages()).hasSize(1);
        return launched.messages().getFirst();
    }

    private void passes(String test) {
        launch(StruckPayments.class, test);
        assertThat(launched.messages()).isEmpty();
    }

    private String report() {
        try {
            return Files.readString(launched.attached().getFirst().resolve("report.html"));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** The cells of the matrix, by site and then in the order of the faults. */
    private List<String> verdicts() {
        return groups("<a href=\"#[^\"]+\">(?:first: )?([^<]+)</a>", report());
    }

    private static List<String> groups(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(one -> one.group(1))
                .toList();
    }

    private void rules(String text) throws IOException {
        Files.createDirectories(folder.resolve("corpus"));
        Files.writeString(folder.resolve("corpus/every-commit.txt"), text);
    }

    @Test
    void a_blind_retry_is_applied_twice_and_its_point_is_saved_repeated_and_accepted()
            throws IOException {
        String finding = failure("retries_blindly");
        assertThat(finding)
                .containsPattern("""
                        ^Applied twice: payments has 1 row more than without the fault, \
                        and the test saw no error
                          StruckPayments.update \\(StruckPayments.java:\\d+\\)  \
                        INSERT INTO payments \\(request\\) VALUES \\(\\$1\\)
                          1.\\d+s  committed; connection reset before the reply
                          2.\\d+s  sent again on connection 2, and committed
                          \\+ payments: id=…, request='r1', token=\\*{5}
                        """)
                .contains(
                        "also at ambiguous_commit/first",
                        "1 site, 5 of 5 points struck, 2 tables compared, 1 column masked");
        assertThat(verdicts())
                .containsExactly(
                        "Applied twice", "Recovered", "Recovered", "Applied twice", "Recovered");
        assertThat(report()).doesNotContain("hunter2");

        String point = groups("-Dbiplane.point=(\\S+)", finding).getFirst();
        assertThat(folder.resolve("corpus/shop.StruckPayments.retries_blindly.points"))
                .content()
                .startsWith(point + "  applied_twice");
        assertThat(failure("retries_blindly", "biplane.point", point))
                .startsWith(finding.substring(0, finding.indexOf("\n  also at")))
                .contains("1 of 5 points struck");
        assertThat(launched.attached().getFirst().resolve("statements.log"))
                .content()
                .contains("lose_commit_reply");

        rules(groups("add '([^']+)'", finding).getFirst().replace("<reason>", "refunded nightly"));
        passes("retries_blindly");
        assertThat(report()).contains("accepted: refunded nightly");
    }

    @Test
    void a_repetition_with_other_writes_is_applied_twice() {
        assertThat(failure("inserts_or_adds"))
                .startsWith("Applied twice: orders differs in 1 row")
                .contains("+ orders: request='r1', attempts=2", "also at ambiguous_commit/first\n");
    }

    @Test
    void a_retry_around_two_transactions_applies_the_first_twice() {
        assertThat(failure("retries_two_transactions"))
                .startsWith("Applied twice: payments has 1 row more")
                .containsPattern("point=orders-\\w+/fail_commit/first");
    }

    @Test
    void deleted_rows_count_only_against_the_site_that_inserts_them() {
        assertThat(failure("publishes_in_each_attempt"))
                .startsWith("Applied twice: payments has 1 deleted row more");
        passes("locks_in_each_attempt");
        assertThat(verdicts()).hasSize(15).containsOnly("Recovered", "Unclear");
    }

    @Test
    void a_swallowed_error_is_lost_silently() {
        assertThat(failure("swallows_errors"))
                .startsWith("Lost silently: payments has 1 row fewer")
                .contains("nothing was sent again", "- payments: id=…, request='r1'");
        assertThat(verdicts())
                .containsExactly(
                        "Recovered",
                        "Lost silently",
                        "Lost silently",
                        "Recovered",
                        "Lost silently");
    }

    @Test
    void a_retry_collides_with_its_own_commit() {
        assertThat(failure("retries_into_its_own_row"))
                .startsWith("The retry collides with its own commit")
                .contains("sent again, and got 23505", "also at ambiguous_commit/first\n");
    }

    @Test
    void a_retry_inside_the_transaction_gets_25P02() {
        assertThat(failure("retries_inside_the_transaction"))
                .startsWith("Retried inside the transaction")
                .contains("the first write was answered with 40001", "and got 25P02");
        assertThat(verdicts())
                .containsExactly(
                        "Reported to the caller",
                        "Reported to the caller",
                        "Not retried",
                        "Retried inside the transaction",
                        "Reported to the caller",
                        "Reported to the caller");
    }

    @Test
    void a_retry_that_mails_again_has_another_effect() {
        assertThat(failure("mails_in_each_attempt"))
                .startsWith("The retry has another effect")
                .contains("[mails]")
                .doesNotContain("also at");
    }

    @Test
    void a_deadlock_and_an_endless_loop_hang() {
        assertThat(failure("hangs")).startsWith("Hangs").contains("deadlock");
        assertThat(verdicts())
                .containsExactly(
                        "Reported to the caller",
                        "Reported to the caller",
                        "Hangs",
                        "Hangs",
                        "Hangs");
    }

    @Test
    void a_forgotten_rollback_leaves_a_transaction_open() {
        assertThat(failure("leaks_its_connection"))
                .startsWith("Transaction left open")
                .contains("/fail_first_write/first", "open transaction on connection 1: INSERT");
    }

    @Test
    void errors_that_reach_the_caller_are_fine_unless_retries_are_required() throws IOException {
        rules("\uFEFF# Ours.\r\nrequire  retries\r\nquiet 1s\r\n");
        assertThat(failure("reports_its_errors", "biplane.jobs", "2"))
                .startsWith("Not retried")
                .contains("also at fail_commit/last\n", "1 site, 10 of 10 points struck");
        assertThat(verdicts())
                .filteredOn(verdict -> !verdict.endsWith("Reported to the caller"))
                .containsExactly("Not retried", "last: Not retried");
    }

    @Test
    void a_retry_counter_is_unclear_or_a_finding_until_it_is_ignored() throws IOException {
        assertThat(failure("counts_its_attempts"))
                .contains(
                        "Applied twice: orders differs in 1 row",
                        "Unclear: orders differs in 1 row",
                        "+ orders: request='r1', attempts=2",
                        "- orders: request='r1', attempts=1");
        rules("ignore column orders.attempts");
        passes("counts_its_attempts");
        assertThat(verdicts()).hasSize(5).containsOnly("Recovered");
    }

    @Test
    void generated_ids_timestamps_and_an_outbox_give_no_finding() {
        launch(StruckPayments.Generated.class, "places_an_order");
        assertThat(launched.messages()).isEmpty();
        assertThat(verdicts()).hasSize(11).containsOnly("Recovered");
        assertThat(report())
                .contains(
                        "2 sites, 11 of 11 points struck, 2 tables compared",
                        "masked: orders.at, orders.day, orders.id, orders.minute, orders.number,"
                                + " orders.serial, outbox.order_id");
    }

    @Test
    void a_test_without_a_site_or_a_table_to_compare_is_vacuous() {
        assertThat(failure("only_reads_and_sets_up"))
                .startsWith("vacuous: the application committed no write");
        assertThat(failure("never_stops_writing"))
                .startsWith("vacuous: none of the tables")
                .contains("left out payments: it is still being written");
    }

    @Test
    void mistakes_are_named() throws IOException {
        assertThat(failure("has_seeds")).contains("has one seed");
        assertThat(failure("has_its_own_fault")).contains("has faults of its own");
        assertThat(failure("swallows_errors", "biplane.point", "payments"))
                .contains("is no point of this test", "/ambiguous_rollback/first");
        rules("\nignore payments");
        assertThat(failure("swallows_errors"))
                .contains("every-commit.txt:2: 'ignore payments' is not a rule");
    }
}
