package io.biplane.ui;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

import java.nio.file.Path;

/** The prompt at the bottom of an operator's pages. */
@Timeout(300)
class PromptTest extends BrowserTest {
    private static Demo demo;

    @BeforeAll
    static void start(@TempDir Path home) throws Exception {
        demo = new Demo(home, "demo", "--nodes", "1");
    }

    @AfterAll
    static void stop() throws Exception {
        demo.close();
    }

    private void type(String line, String answer) {
        browser.find("#line").sendKeys(line, Keys.ENTER);
        browser.awaitText("#answers span", answer);
    }

    @Test
    void when_aLineFails_then_itsErrorIsShownOnce_and_thePageGoesOn() {
        browser.open(demo.loginUrl());
        type("selec 1", "syntax error");
        type("\\nonsense", "there is no command");
        type("SELECT 1; SELECT 6 * 7", "42");
        type("\\vc use nosuch", "there is no virtual cluster nosuch");

        assertThat(browser.texts("#answers .error")).hasSize(3);
        assertThat(browser.texts("#prompt")).hasSize(1);
        browser.press(Keys.ESCAPE);
        browser.find("#answers[hidden]");
    }

    @Test
    void when_theTargetIsStoppedOrDropped_then_statementsGoNowhereElse() throws Exception {
        demo.type("\\vc in system CREATE VIRTUAL CLUSTER shop", "CREATE VIRTUAL");
        demo.type("\\vc start shop", "ALTER VIRTUAL");
        browser.open(demo.loginUrl());
        browser.open(demo.url("/?cluster=shop"));
        browser.awaitText("#target :checked", "shop>");

        type("\\vc stop shop", "ALTER VIRTUAL");
        browser.awaitText("#refusal", "is not started");
        type("SELECT 1", "ERROR");
        assertThat(browser.texts("#target :checked")).containsExactly("shop>");

        demo.type("\\vc in system ALTER VIRTUAL CLUSTER shop RENAME TO store", "ALTER VIRTUAL");
        browser.awaitText("#target :checked", "store>");
        demo.type("\\vc in system DROP VIRTUAL CLUSTER store", "DROP VIRTUAL");
        browser.await(
                "the drop",
                () -> browser.texts("#picker option"),
                names -> !names.contains("store"));
        browser.awaitText("#refusal", "No virtual cluster named shop");
        assertThat(browser.texts("#target :checked")).containsExactly("store>");

        browser.find("#picker").sendKeys("system");
        browser.awaitText("#target :checked", "system>");
    }
}
