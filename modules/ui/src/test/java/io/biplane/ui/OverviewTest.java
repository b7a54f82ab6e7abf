package io.biplane.ui;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Faults as a class sees them: in the charts, in the strips and in the events. */
@Timeout(300)
class OverviewTest extends BrowserTest {
    @TempDir
    Path home;

    @Test
    void when_faultsAreChosenByKeyboard_then_theOverviewShowsWhatClientsSee() throws Exception {
        try (Demo demo = new Demo(home, "demo", "--nodes", "9")) {
            browser.open(demo.loginUrl());
            browser.find(".no-traffic");
            browser.assertFits("no-traffic");
            activate("#start-load");
            browser.awaitText("#answers", "8 clients");
            demo.type("\\time pause", "paused");
            demo.type("\\time run 12s", "paused");
            awaitProbes("demoapp", true, 5);
            awaitProbes("system", true, 6);
            awaitChart("latency", "demoapp: last [\\d.]+ ms, .*highest [\\d.]+ ms");

            demo.type("\\demo ranges", "r7 ");
            Matcher holder = Pattern.compile("r7 +\\S+ +(n\\d)").matcher(demo.printed());
            assertThat(holder.find()).isTrue();
            activate(".tile[data-node=" + holder.group(1) + "]");
            browser.awaitText("dialog[open]", "Kill");
            browser.assertFits("menu");
            choose("\\fault kill " + holder.group(1));
            assertThat(browser.hasFocus(".tile")).isTrue();
            demo.type("\\time run 15s", "paused");
            browser.awaitText("#lanes", "kill " + holder.group(1));
            awaitChart("latency", "highest [\\d.]+ s");
            browser.awaitText("#events", "demoapp cannot write");
            assertThat(browser.awaitText("#events", "demoapp can write again."))
                    .contains("acquired the lease of r7.")
                    .doesNotContain("opened a session");
            browser.awaitText("#speed", "paused");
            browser.assertFits("kill");
            browser.click("#routine");
            browser.find("#events .routine");
            browser.click("#routine");

            activate("#active-faults button");
            browser.awaitText("#answers", "fault-2");
            demo.type("\\time run 20s", "paused");
            activate("[data-plane=system] .name");
            choose("\\fault kill system_quorum");
            demo.type("\\time run 15s", "paused");
            browser.find("[data-plane=system] [data-probe^=create][data-works=false]");
            awaitProbes("demoapp", true, 5);
            browser.assertFits("control-plane");

            browser.open(demo.url("/?cluster=system&page=ranges"));
            browser.awaitText("#ranges tr:has(.badge.bad)", "system.tables");
            assertThat(browser.texts("#ranges tr:has(.badge.bad)"))
                    .noneMatch(row -> row.contains("demoapp"));
            browser.assertFits("ranges-without-quorum");
            browser.open(demo.url("/?cluster=demoapp&page=sql"));
            browser.awaitText("#statements", "upsert into demo_load");
            assertThat(browser.texts("#sessions tbody tr")).hasSize(8);
            browser.assertFits("sessions");

            browser.open(demo.url("/"));
            activate("summary");
            browser.tabTo("[data-link='n1 n2']");
            browser.press(Keys.ARROW_DOWN, Keys.ENTER);
            browser.awaitText("dialog[open]", "Link from n3 to n2");
            choose("\\fault partition");
            demo.type("\\time run 1s", "paused");
            browser.awaitText("summary", "impaired");
            browser.assertFits("links");
        }
    }

    @Test
    void when_thePrimaryDies_then_theConsoleStays_and_theLagGrows() throws Exception {
        try (Demo demo = new Demo(home, "demo", "--standby", "--with-load")) {
            Matcher stream = Pattern.compile("CREATE VIRTUAL CLUSTER.*;").matcher(demo.printed());
            assertThat(stream.find()).isTrue();
            for (String cluster : new String[] {"primary", "standby"}) {
                demo.type(
                        "\\vc in " + cluster
                                + ".system SET CLUSTER SETTING kv.rangefeed.enabled = true",
                        "SET CLUSTER");
            }
            demo.type("\\vc in standby.system " + stream.group(), "CREATE VIRTUAL");
            demo.type("\\time pause", "paused");
            demo.type("\\time run 25s", "paused");
            browser.open(demo.loginUrl());
            assertThat(browser.awaitText("#streams", "lag"))
                    .contains("standby.demoapp", "replicating");
            assertThat(browser.texts(".cluster h2"))
                    .containsExactly("Cluster primary", "Cluster standby");

            demo.type("\\fault kill primary.all_nodes", "fault-1");
            demo.type("\\time run 30s", "paused");
            awaitChart("lag", "last [3-9]\\d s");
            browser.awaitText(".tile[data-node='primary.n1']", "down");
            awaitProbes("primary.demoapp", false, 5);
            awaitProbes("standby.system", true, 6);
            awaitChart("throughput", "primary.demoapp: last 0,");
            awaitChart("errors", "primary.demoapp: last [1-9]");
            browser.assertFits("standby");

            browser.click("#logout");
            browser.open(demo.url("/?cluster=standby.system&page=replication"));
            browser.logIn("demo", "demo");
            browser.awaitText("#streams", "standby.demoapp");
            browser.assertFits("standby-replication");
        }
    }

    private void activate(String selector) {
        browser.tabTo(selector);
        browser.press(Keys.ENTER);
    }

    /** Takes the first entry of the open menu, and waits until the demo has begun it. */
    private void choose(String line) {
        browser.awaitText("dialog[open] li:first-child", line);
        int answers = browser.texts("#answers span").size();
        browser.press(Keys.ENTER);
        browser.await(
                "an answer to " + line,
                () -> browser.texts("#answers span"),
                all -> all.size() > answers);
    }

    private void awaitProbes(String plane, boolean works, int count) {
        String selector = "[data-plane='" + plane + "'] [data-works=" + works + "]";
        browser.await(selector, () -> browser.texts(selector), found -> found.size() == count);
    }

    /** Waits until a chart's text for screen readers contains the pattern. */
    private void awaitChart(String id, String pattern) {
        browser.await(
                "chart " + id + " with " + pattern,
                () -> browser.find("#" + id + " .plot").getDomAttribute("aria-label"),
                Pattern.compile(pattern).asPredicate());
    }
}
