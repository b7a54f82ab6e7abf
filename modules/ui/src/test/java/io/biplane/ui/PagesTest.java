package io.biplane.ui;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WindowType;

import java.nio.file.Path;
import java.util.List;

/** Logins, scoping and the prompt, in one demo of nine nodes; and the report of a run. */
@Timeout(300)
class PagesTest extends BrowserTest {
    private static final String MARKUP = "<img src=x onerror=document.title=1>";

    private static Demo demo;

    @TempDir
    private Path store;

    @BeforeAll
    static void start(@TempDir Path home) throws Exception {
        demo = new Demo(home, "demo", "--nodes", "9");
        demo.type("\\time max", "as fast");
        for (String name : List.of("shop", "idle", "gone")) {
            demo.type("\\vc in system CREATE VIRTUAL CLUSTER " + name, "CREATE VIRTUAL");
        }
        demo.type("\\vc in system DROP VIRTUAL CLUSTER gone", "DROP VIRTUAL");
        demo.type("\\vc in system ALTER VIRTUAL CLUSTER idle RENAME TO renamed", "ALTER VIRTUAL");
        demo.type("\\vc start shop", "ALTER VIRTUAL");
        demo.type("\\time run 2s", "\\ds, ");
        for (String name : List.of("system", "demoapp", "shop")) {
            demo.type("\\vc in " + name + " CREATE USER ada PASSWORD 'it''s'", "CREATE ROLE");
        }
        demo.type("CREATE USER bob PASSWORD 'bob'", "CREATE ROLE");
        demo.type(
                "CREATE TABLE \"" + MARKUP + "\" (id INT PRIMARY KEY, note STRING)",
                "CREATE TABLE");
        demo.type("CREATE DATABASE payroll", "CREATE DATABASE");
        demo.type("REVOKE ALL ON DATABASE payroll FROM public", "REVOKE");
        demo.type("BACKUP DATABASE defaultdb INTO 'nodelocal://1/first'", "succeeded");
    }

    @AfterAll
    static void stop() throws Exception {
        demo.close();
    }

    private void open(String query, String page) {
        browser.open(demo.url("/?" + query));
        browser.find("[data-page=" + page + "]");
    }

    private String refusal(String query) {
        browser.open(demo.url("/?" + query));
        return browser.find("#refusal").getText();
    }

    @Test
    void when_itsFoldsAreClosed_then_theDrainsReportIsShort_and_itsTablesFitOrSayThatTheyScroll() {
        Demo.run(store, "run", "../../scenarios/operations/drain.yaml", "-o", store.toString());
        browser.open(store.resolve("latest/report.html").toUri().toString());

        browser.resize(1280, 720);
        assertThat(browser.find("body").getRect().getHeight()).isBetween(1000, 3000);
        assertThat(browser.find("#latency").getRect().getY()).isLessThan(500);

        browser.resize(390, 720);
        browser.driver()
                .executeScript("document.querySelectorAll('details').forEach(d => d.open = true)");
        browser.await(
                "a hint on exactly the tables that scroll",
                () -> browser.driver().executeScript("""
                        return document.documentElement.scrollWidth <= innerWidth
                          && [...document.querySelectorAll('.wide')].every(box =>
                            box.scrollWidth > box.clientWidth === (getComputedStyle(box, '::before').height !== '0px'));
                        """),
                Boolean.TRUE::equals);
        browser.resize(1280, 720);
    }

    @Test
    void when_aLinkNeedsALogin_then_itSurvivesAWrongPassword_and_logOutEndsTheLogin() {
        browser.open(demo.url("/?cluster=demoapp&page=jobs"));
        browser.logIn("demo", "wrong");
        browser.awaitText("#login .error", "password");
        browser.assertFits("login");
        browser.logIn("demo", "demo");
        browser.find("[data-page=jobs][data-cluster=demoapp]");

        browser.click("#logout");
        browser.find("#login");
        browser.open(demo.url("/"));
        browser.find("#login");
    }

    @Test
    void when_aVirtualClusterIsStoppedOrMistyped_then_thePageSaysSo_and_theLoginStays() {
        browser.open(demo.loginUrl());

        assertThat(refusal("cluster=renamed")).contains("is not started");
        assertThat(refusal("cluster=" + MARKUP)).contains("No virtual cluster named " + MARKUP);
        browser.assertFits("refusal");
        open("view=overview", "overview");
        assertThat(browser.texts(".layer.data .name"))
                .containsExactly("demoapp", "shop", "renamed");
        assertThat(browser.texts(".layer.control .name")).containsExactly("system");
        browser.awaitText("[data-plane=renamed]", "service not started");
    }

    @Test
    void when_anOperatorOpensEveryPage_then_eachIsScoped_and_fits() {
        browser.open(demo.loginUrl());
        browser.find("#start-load");

        open("options=-ccluster=system", "nodes");
        assertThat(browser.texts("nav a"))
                .containsExactly(
                        "Nodes", "Metrics", "Ranges", "Network", "Virtual clusters", "Replication");
        visit("nodes", "9 of 9");
        visit("metrics", "create a virtual cluster");
        visit("ranges", "system.tables");
        for (int node = 1; node <= 9; node++) {
            assertThat(browser.find("#ranges [data-node=n" + node + "]").isDisplayed())
                    .isTrue();
        }
        visit("network", "n9");
        visit("virtual-clusters", "renamed");
        visit("replication", "Under-replicated");

        open("cluster=demoapp", "metrics");
        assertThat(browser.texts("nav a"))
                .containsExactly("Metrics", "SQL activity", "Jobs", "Databases");
        browser.find("#throughput li");
        assertThat(browser.texts("#throughput li"))
                .singleElement()
                .asString()
                .startsWith("demoapp");
        visit("sql", "create user bob password _");
        assertThat(browser.texts("main").get(0)).doesNotContain("virtual cluster shop");
        visit("jobs", "succeeded");
        visit("databases", MARKUP);
        assertThat(browser.texts("main img")).isEmpty();
        assertThat(browser.texts("main h2")).anyMatch(name -> name.startsWith("payroll"));

        assertThat(refusal("cluster=system&page=sql")).contains("system has none");
        assertThat(refusal("cluster=demoapp&page=network")).contains("is a page of system");
    }

    private void visit(String page, String text) {
        browser.click("nav a[href$=" + page + "]");
        browser.awaitText("[data-page=" + page + "]", text);
        browser.assertFits(page);
    }

    @Test
    void when_aUserIsNoAdministrator_then_thePickerHasItsVirtualClusters_and_pagesSayWhy() {
        browser.open(demo.url("/"));
        browser.logIn("ada", "it's");
        browser.find("[data-page=metrics][data-cluster=demoapp]");
        assertThat(browser.texts("#picker option")).containsExactly("system", "demoapp", "shop");
        assertThat(browser.texts("#prompt, #pause, #events")).isEmpty();
        browser.tabTo("#picker");
        browser.press(Keys.ARROW_DOWN);
        browser.find("[data-page=metrics][data-cluster=shop]");

        assertThat(refusal("cluster=system")).contains("VIEWSYSTEMDATA");
        assertThat(refusal("view=overview")).contains("administrators of system");
        open("cluster=demoapp&page=sql", "sql");
        assertThat(browser.texts("main").get(0)).contains("VIEWACTIVITY").doesNotContain("bob");
        open("cluster=demoapp&page=jobs", "jobs");
        assertThat(browser.texts("#jobs")).isEmpty();
        open("cluster=demoapp&page=databases", "databases");
        assertThat(browser.texts("main").get(0)).contains("defaultdb").doesNotContain("payroll");

        browser.click("#logout");
        // A refused poll may show the form at the old address, before the page has left it.
        browser.find("#login [name=username]");
        browser.open(demo.url("/"));
        browser.logIn("bob", "bob");
        browser.find("[data-page=metrics]");
        assertThat(browser.texts("#picker option")).containsExactly("demoapp");
        assertThat(refusal("cluster=shop")).contains("not valid in the virtual cluster shop");
    }

    @Test
    void when_aStatementIsTyped_then_itRunsInTheVirtualClusterOfThePage() {
        browser.open(demo.loginUrl());
        for (String name : List.of("system", "shop")) {
            open("page=metrics&cluster=" + name, "metrics");
            assertThat(browser.texts("#target :checked")).containsExactly(name + ">");
            browser.find("#line").sendKeys("SHOW virtual_cluster_name", Keys.ENTER);
            assertThat(browser.awaitText("#answers span", "1 row"))
                    .contains(name)
                    .doesNotContain("demoapp");
        }
        browser.assertFits("prompt");
    }

    @Test
    void when_eightTabsAreOpen_then_theLastControlsTime_and_aStepNamesItsEvent() {
        browser.open(demo.loginUrl());
        String first = browser.driver().getWindowHandle();
        for (int i = 1; i < 8; i++) {
            browser.driver().switchTo().newWindow(WindowType.TAB);
            open("cluster=demoapp&page=jobs", "jobs");
        }
        browser.click("#step");
        browser.awaitText("#speed", "paused");
        browser.await(
                "a step that delivers a message",
                () -> {
                    browser.click("#step");
                    return String.join("", browser.texts("#last-step code"));
                },
                text -> text.matches("\\S+: \\S+ handled \\S+"));
        browser.click("#pause");
        browser.click("header .segments :first-child");
        browser.awaitText("#speed", "×0.1");
        browser.click("header .segments :nth-child(2)");
        browser.awaitText("#speed", "×1");
        assertThat(browser.texts("#last-step")).isEmpty();

        for (String tab : browser.driver().getWindowHandles()) {
            if (!tab.equals(first)) {
                browser.driver().switchTo().window(tab).close();
            }
        }
        browser.driver().switchTo().window(first);
    }
}
