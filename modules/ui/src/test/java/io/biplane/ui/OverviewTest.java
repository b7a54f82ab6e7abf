package io.biplane.ui;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

import java.nio.file.Path;
import java.util.List;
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
            browser.awaitChart("latency", "demoapp: last [\\d.]+ ms, .*highest [\\d.]+ ms");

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
            browser.awaitChart("latency", "highest [\\d.]+ s");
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

            browser.click(".cluster .ranges");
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

            browser.open(demo.url("/?cluster=system&page=network"));
            browser.awaitText("#active-faults", "partition");
            browser.assertFits("network-cut");
            browser.click(".link.bad[data-link='n2 n3']");
            choose("\\fault heal");
            demo.type("\\time run 1s", "paused");
            browser.find(".link.plain[data-link='n2 n3']");
            assertThat(browser.texts("#active-faults")).isEmpty();
        }
    }

    @Test
    void when_regionsFail_then_chartsFaultsAndNodesShowIt() throws Exception {
        try (Demo demo = new Demo(home, "demo", "--global", "--with-load")) {
            demo.type("\\time pause", "paused");
            demo.type("\\time run 4s", "paused");
            browser.open(demo.loginUrl());
            browser.click("[data-region=us-east1]");
            browser.awaitText("#menu[open]", "Region us-east1");
            List<String> faults = browser.texts("#menu[open] code");
            assertThat(faults).hasSize(6);
            browser.assertFits("regions-menu");
            choose("\\fault power_off region(us-east1)");
            demo.type("\\time run 12s", "paused");

            browser.awaitText("#lanes", "power_off region us-east1 (n1,n4,n7)");
            assertThat(browser.texts(".region:has([data-region=us-east1]) .tile.bad b"))
                    .containsExactly("n1", "n4", "n7");
            browser.awaitChart("throughput", "europe-west1: last \\d+, lowest");
            browser.awaitChart("errors", "us-east1: last \\d+");
            browser.assertFits("regions-overview");
            assertThat(browser.find("#latency .plot").getRect().getHeight()).isGreaterThan(90);
            browser.click("#by-region button:last-child");
            browser.awaitChart("throughput", "demoapp: last");
            browser.click("#by-region button");

            demo.type("\\fault kill region(us-west1)", "fault-2");
            demo.type("\\time run 10s", "paused");
            browser.awaitText(".balancer", "no ready node");
            browser.find("[data-plane=demoapp] [data-probe='log in'][data-works=false]");
            // The page may still show an instant of the run, at which some records had not expired.
            assertThat(browser.await(
                            "three nodes that are not live",
                            () -> browser.texts(".tile.warn"),
                            tiles -> tiles.size() == 3))
                    .allMatch(tile -> tile.contains("not live") && tile.contains("running"));
            browser.assertFits("regions-not-live");
            browser.click("[data-region=us-east1]");
            browser.awaitText("#menu[open]", "restart [n1, n4, n7]");
            browser.press(Keys.ESCAPE);

            browser.open(demo.url("/?cluster=system&page=network"));
            browser.find(".matrix .of-region");
            browser.assertFits("regions-network");
            browser.open(demo.url("/?cluster=system&page=ranges"));
            browser.find("[data-place=europe-west1] .replica");
            browser.assertFits("regions-ranges");
            // Time is paused, so these are only read.
            demo.type("\\fault restart all_nodes", "fault-");
            for (String fault : faults.reversed().subList(0, 4)) {
                demo.type(fault, "fault-\\d+ \\(");
            }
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
}
