package io.biplane.ui;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replication, failover and failback by the overview's buttons. */
@Timeout(600)
class FailoverTest extends BrowserTest {
    @TempDir
    Path home;

    private Demo demo;

    @Test
    void when_thePrimaryDies_then_theLoadFollowsAFailoverAndAFailback() throws Exception {
        try (Demo opened = new Demo(home, "demo", "--standby")) {
            demo = opened;
            // A load that joins late has a schedule of its own, which must move with it.
            demo.type("\\time run 10s", "x1");
            demo.type("\\load start", "8 clients");
            browser.open(demo.loginUrl());
            assertThat(press("start"))
                    .contains("standby> CREATE VIRTUAL CLUSTER", "FROM REPLICATION OF")
                    .doesNotContain("SCRAM");
            runUntil(".pair[data-stage=REPLICATING]");
            demo.type("\\time run 5s", "x1");
            assertThat(browser.awaitText("#streams", "lag")).contains("✓replicating");
            assertOnOneScreen("standby");

            press("kill");
            assertThat(browser.awaitText("#streams", "primary is down"))
                    .contains("stalled")
                    .doesNotContain("replicating", "Planned failover");
            demo.type("\\stream switch", "the stream is stalled");
            demo.type("\\stream failback", "the stream is running");
            assertThat(press("failover")).contains("COMPLETE REPLICATION TO LATEST");
            runUntil(".pair[data-stage=FAILED_OVER]:not([data-switching])");
            demo.type("\\time run 12s", "x1");
            // The load writes 50 times a second, for at least the 5 s before the kill.
            assertThat(browser.awaitText(".outcome", "RTO"))
                    .containsPattern("\\b\\d{3,} confirmed writes lost");
            browser.awaitChart("throughput", "standby.demoapp: last (9\\d|10\\d),");
            browser.awaitText("#lanes .failover", "failover standby.demoapp");
            assertThat(browser.texts("[data-cluster=primary] .strip"))
                    .allMatch(text -> text.contains("all failing"));
            browser.awaitText("#events", "The failover of virtual cluster standby.demoapp began.");
            browser.awaitText("#target :checked", "standby.demoapp>");
            assertOnOneScreen("failed-over");

            // A rewind checks that its replay equals the session, which pages have looked at.
            demo.type("\\time rewind 1s", "rewound to");
            browser.awaitText("#answers", "rewound to");
            browser.awaitText(".outcome", "confirmed writes lost");

            press("restart");
            assertThat(press("failback")).contains("primary> ALTER VIRTUAL CLUSTER", "START REPL");
            runUntil(".pair[data-stage=FAILED_BACK]:not([data-switching])");
            demo.type("\\time run 8s", "x1");
            assertThat(browser.awaitText(".outcome", ": 0 confirmed writes lost"))
                    .containsPattern("Failover at .*\\d{3,} confirmed writes lost");
            browser.awaitChart("throughput", "primary.demoapp: last (9\\d|10\\d),");
            press("start");
            runUntil(".pair[data-stage=REPLICATING]");

            cancelARewind();
            aStreamInSqlHasButtonsToo();
        }
    }

    /** The history is long enough that its replay takes seconds. */
    private void cancelARewind() throws Exception {
        browser.click("#rewind");
        browser.find("#rewind-dialog[open]");
        browser.press(Keys.ENTER);
        browser.find("#rewinding progress");
        browser.click("#rewind-cancel");
        browser.awaitText("#rewind-status", "not rewound: cancelled");
        browser.click("#rewind-cancel");
        browser.awaitText(".outcome", "0 confirmed writes lost");
        demo.type("\\time rewind cancel", "no rewind is running");
    }

    private void aStreamInSqlHasButtonsToo() throws Exception {
        demo.type("\\time rewind to 0s", "rewound");
        browser.find(".pair[data-stage=NO_STREAM]");
        Matcher banner = Pattern.compile("CREATE VIRTUAL CLUSTER.*;").matcher(demo.printed());
        assertThat(banner.find()).isTrue();
        demo.type("\\vc in standby.system " + banner.group(), "CREATE VIRTUAL");
        runUntil("[data-stream=switch]");
        demo.type("\\fault partition: [primary.all_nodes, standby.all_nodes]", "fault-1");
        browser.awaitText("#streams", "cannot reach each other");

        browser.click("#logout");
        browser.open(demo.url("/?cluster=standby.system&page=replication"));
        browser.logIn("demo", "demo");
        assertThat(browser.awaitText("#streams", "standby.demoapp")).contains("stalled");
        browser.assertFits("standby-replication");
    }

    /** Presses a button of the stream and confirms; returns the text of the dialog. */
    private String press(String button) {
        browser.click("[data-stream=" + button + "]");
        browser.find("#menu[open] li button");
        String text = browser.texts("#menu").getFirst();
        if (button.equals("failback")) {
            browser.assertFits("failback-sql");
        }
        browser.click("#menu[open] li button");
        return text;
    }

    private void runUntil(String selector) throws Exception {
        for (int i = 0; browser.texts(selector).isEmpty(); i++) {
            assertThat(i).as("%s in %s", selector, demo.printed()).isLessThan(60);
            demo.type("\\time run 4s", "x1");
            String clock = browser.texts("#clock").getFirst();
            browser.await("a poll", () -> browser.texts("#clock"), now -> !now.contains(clock));
        }
    }

    private void assertOnOneScreen(String name) {
        browser.assertFits(name);
        int bottom = browser.find(".dock").getRect().getY();
        for (String part : new String[] {"[data-cluster=standby]", "#streams", "#lag", "#events"}) {
            var box = browser.find(part).getRect();
            assertThat(box.getY() + box.getHeight()).as(part).isLessThanOrEqualTo(bottom);
        }
    }
}
