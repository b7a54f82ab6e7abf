package io.biplane.ui;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

import java.nio.file.Path;
import java.util.List;

/**
 * Each bundled lesson makes its point, and its exercise corrects a mistake and accepts its answer.
 */
@Timeout(600)
class LessonsTest extends BrowserTest {
    private static final String MARKUP = "<img src=x> <b>bold</b>";

    @TempDir
    private Path home;

    /** A new page takes the focus, so that Tab continues in the panel. */
    private void awaitPage(int step, String phase) {
        String page = "#lesson [data-step='" + step + "'][data-phase=" + phase + "]";
        browser.await(page, () -> browser.hasFocus(page + " h2"), focused -> focused);
    }

    private void next() {
        browser.tabTo("#lesson-next");
        browser.press(Keys.ENTER);
    }

    /** Picks a choice, from 1, and runs the step. */
    private void guess(int step, int choice) {
        browser.tabTo("#lesson-question input");
        browser.press(Keys.SPACE);
        for (int i = 1; i < choice; i++) {
            browser.press(Keys.ARROW_DOWN);
        }
        next();
        awaitPage(step, "RESULT");
    }

    private Student played(String name) throws Exception {
        Student student = new Student(browser, home, name, text -> text);
        try {
            student.playSteps();
        } catch (AssertionError failure) {
            student.close();
            throw failure;
        }
        return student;
    }

    @Test
    void administration_hangs_while_the_application_has_no_error_by_keyboard() throws Exception {
        try (Student student = new Student(
                browser,
                home,
                "control-plane-down",
                text -> text.replace("Was it their number?", MARKUP))) {
            Demo demo = student.demo();
            browser.open(demo.loginUrl());
            awaitPage(1, "READING");
            browser.awaitText("#clock", "5.000000 s");
            browser.assertFits("lesson-start");
            // The second click comes when the next page is there.
            browser.click("#lesson-next");
            awaitPage(2, "READING");
            browser.driver().executeScript("""
                    document.getElementById('lesson-next').dispatchEvent(
                      new MouseEvent('click', { bubbles: true, cancelable: true, detail: 2 }))""");

            // The student's own fault is fault-1, which the lesson must not heal in place of its
            // own.
            student.type("\\fault slow_network: { from: n1, to: n2, extra: 1us }");
            browser.find("#lesson [data-step='2'][data-phase=READING]");
            browser.find("#line").sendKeys("SELECT 6 * 7", Keys.ENTER);
            browser.awaitText("#waiting", "Time is paused");
            browser.assertFits("lesson-waiting");
            browser.press(Keys.ESCAPE);
            next();
            awaitPage(2, "RESULT");
            assertThat(browser.texts("#waiting")).isEmpty();
            next();

            awaitPage(3, "READING");
            browser.assertFits("lesson-question");
            // Without a guess the step does not run.
            next();
            assertThat(browser.hasFocus("#lesson-question input")).isTrue();
            guess(3, 2);
            assertThat(browser.texts("#lesson-guess dd"))
                    .containsExactly("About two thirds", "All of them");
            assertThat(browser.texts("#lesson-values dd")).contains("100.00%");
            browser.assertFits("lesson-result");
            next();

            awaitPage(4, "READING");
            browser.tabTo("#lesson-back");
            browser.press(Keys.ENTER);
            awaitPage(3, "RESULT");
            browser.awaitText("#lesson-guess", "About two thirds");
            next();
            awaitPage(4, "READING");
            guess(4, 3);
            browser.awaitText("#lesson-guess", "The run agrees");

            // The position is the session's, not the page's.
            browser.open(demo.url("/"));
            awaitPage(4, "RESULT");
            next();
            awaitPage(5, "READING");
            guess(5, 1);
            assertThat(browser.texts("#active-faults b"))
                    .singleElement()
                    .asString()
                    .contains("slow");
            assertThat(demo.printed()).doesNotContain("UNEXPECTED", "step stopped");
            assertThat(student.value("Shop operations now"))
                    .isGreaterThan(0.9 * student.value("On the normal day"));
            next();

            awaitPage(6, "EXERCISE");
            browser.awaitText("#lesson p", MARKUP);
            assertThat(browser.texts("#lesson img")).isEmpty();
            student.type("\\fault kill [n1, n2, n4]");
            assertMissed(student, "A range of the shop has lost two");
            browser.press(Keys.ESCAPE);
            browser.click("#lesson-hint summary");
            browser.assertFits("lesson-missed");
            student.type("\\fault restart [n1, n2, n4]");
            student.skip(15);
            student.followAnswer(0);

            browser.click("#lesson-next");
            browser.awaitText("[data-phase=RECAP] #lesson-verdict", "Solved");
            assertThat(browser.texts("#lesson-recap b"))
                    .containsExactly("All of them", "It hangs", "Yes");
            assertThat(browser.texts("#lesson-recap .failed p"))
                    .containsExactly("You guessed: About two thirds");
            browser.assertFits("lesson-recap");
        }
    }

    private static void assertMissed(Student student, String correction) {
        assertThat(student.check()).anyMatch(goal -> goal.contains(correction));
    }

    @Test
    void data_users_and_settings_are_separate() throws Exception {
        try (Student student = played("two-planes")) {
            student.type("system", "CREATE VIRTUAL CLUSTER wiki");
            student.type("shop", "CREATE TABLE pages (title TEXT PRIMARY KEY)");
            assertMissed(student, "start its service");
            student.followAnswer(1);
        }
    }

    @Test
    void a_data_plane_is_down_beside_a_working_neighbour_and_control_plane() throws Exception {
        try (Student student = played("data-plane-down")) {
            assertThat(student.answers())
                    .containsExactly("Less than a second, if at all", "All of them", "None");
            assertThat(student.demo().printed())
                    .contains("* CREATE VIRTUAL CLUSTER in system: succeeded");

            student.type("\\fault restart [n1, n2]");
            student.type("\\fault kill n4");
            assertMissed(student, "The blog still has two");
            student.type("\\fault restart n4");
            student.followAnswer(1);
        }
    }

    @Test
    void only_the_death_of_the_leaseholder_is_an_outage() throws Exception {
        try (Student student = played("leaseholder-dies")) {
            assertThat(student.answers())
                    .containsExactly(
                            "Less than 20 ms",
                            "Less than a second, if at all",
                            "A few seconds",
                            "Yes");
            assertThat(student.demo().printed()).containsPattern("Node with the lease now: n[13]");
            assertThat(student.value("Median write")).isGreaterThan(student.value("Median read"));

            student.type("\\fault restart n5");
            assertMissed(student, "The lease stays where it is");
            student.followAnswer(1);
        }
    }

    @Test
    void only_the_virtualized_drain_refuses_flows_and_slows_scans_more() throws Exception {
        try (Student student = played("drain")) {
            assertThat(student.answers())
                    .containsExactly("About the same", "None", "Some are sent to n3 and refused");
            assertThat(student.value("Scan p90 in this drain"))
                    .isGreaterThan(2 * student.value("Scan p90 before"))
                    .isGreaterThan(1.5 * student.value("Scan p90 in the plain drain"));

            student.type("virtual.system", "SET CLUSTER SETTING sql.stats.flush.enabled = false");
            assertMissed(student, "follow the settings of virtual.shop");
            student.followAnswer(0);
        }
    }

    @Test
    void an_upgrade_has_an_order_and_a_point_of_no_return() throws Exception {
        try (Student student = played("upgrade")) {
            assertThat(student.answers())
                    .containsExactly(
                            "Still 25.1",
                            "It is still there",
                            "No, something else must come first",
                            "Still 25.1",
                            "No, it refuses");

            student.type("system", "SET CLUSTER SETTING version = '25.3'");
            assertMissed(student, "Nothing can be finalized before that");
            student.followAnswer(0);
        }
    }

    @Test
    void admission_control_protects_the_quiet_neighbour_at_little_cost() throws Exception {
        try (Student student = played("noisy-neighbour")) {
            String fair = "Take turns";
            assertThat(student.answers()).hasSize(3).startsWith("It rises further");
            assertThat(student.value(fair, "Shop median"))
                    .isLessThan(student.value(fair, "Shop median before") / 3);
            assertThat(student.value(fair, "Batch operations"))
                    .isGreaterThan(0.85 * student.value(fair, "Batch operations before"));

            student.type("system", "SET CLUSTER SETTING admission.kv.enabled = false");
            student.type(
                    "system", "SET CLUSTER SETTING kv.tenant_rate_limiter.rate_limit = 100000");
            assertMissed(student, "The shop waits in a queue");
            student.followAnswer(0);
        }
    }

    /** Also covers the console's regions, which would need another such cluster. */
    @Test
    void only_the_database_that_pays_for_it_survives_its_region() throws Exception {
        try (Student student = played("region-lost")) {
            assertThat(student.answers())
                    .containsExactly(
                            "One trip to us-east1",
                            "One trip to another region",
                            "None",
                            "They are slower");
            student.demo().type("\\time pause", "paused");
            assertThat(browser.texts(".region:has([data-region=us-east1]) .tile.bad b"))
                    .containsExactly("n1", "n4", "n7");
            browser.awaitChart(
                    "regional-latency", "shop us-east1: last 2 s, lowest [\\d.]{1,3} ms");
            browser.awaitChart("regional-latency", "bank europe-west1: last \\d{3} ms");
            browser.assertFits("regions-overview");

            browser.click(".cluster .ranges");
            assertThat(browser.awaitText("[data-place=europe-west1] .non-voter", "non-voting"))
                    .containsPattern("n[369]");
            assertThat(browser.texts("[data-place=us-east1] .non-voter")).isEmpty();
            browser.driver()
                    .executeScript(
                            "document.querySelector('#ranges tr:last-child td').scrollIntoView()");
            browser.assertFits("regions-ranges");
            browser.open(student.demo().url("/?cluster=system&page=network"));
            browser.awaitText("[data-link='n2 n3']", "150");
            browser.assertFits("regions-network");
            browser.open(student.demo().url("/?cluster=system&page=nodes"));
            browser.click("#nodes [data-region=us-west1]");
            browser.awaitText("#menu[open]", "Region us-west1");
            List<String> faults = browser.texts("#menu[open] code");
            browser.assertFits("regions-menu");
            browser.press(Keys.ESCAPE);

            student.demo().type("\\time resume", "x1");
            browser.open(student.demo().url("/"));
            browser.click("[data-region=us-east1]");
            browser.awaitText("#menu[open]", "restart [n1, n4, n7]");
            browser.click("#menu[open] li button");
            assertMissed(student, "A write still leaves Europe");
            student.followAnswer(1);

            assertThat(faults).hasSize(6).contains("\\fault isolate region(us-west1)");
            student.type("\\fault isolate region(us-west1)");
            student.skip(10);
            browser.awaitText("[data-node=n2]", "unavailable");
            browser.assertFits("regions-isolated");
            faults.stream().filter(fault -> !fault.contains("isolate")).forEach(student::type);
            assertThat(browser.texts("#answers .error")).isEmpty();
        }
    }

    @Test
    void a_failover_loses_the_writes_within_the_lag() throws Exception {
        try (Student student = played("failover")) {
            assertThat(student.answers())
                    .containsExactly(
                            "More than 10 seconds", "None, until someone acts", "Only the tea");
            assertThat(student.value("Age of the recovery point (RPO)"))
                    .isLessThan(student.value("Largest lag"));
            // The overview counts as the lesson does.
            browser.awaitText(
                    ".outcome",
                    (int) student.value("Other confirmed writes that were lost")
                            + " confirmed writes lost");
            browser.assertFits("lesson-failover");

            student.type("\\fault restart east.all_nodes");
            assertMissed(student, "The clients are still at west");
            student.followAnswer(1);
        }
    }
}
