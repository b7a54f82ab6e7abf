package io.biplane.ui;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

import java.nio.file.Path;

/** The Rewind dialog, by keyboard. */
@Timeout(300)
class RewindPageTest extends BrowserTest {
    @TempDir
    Path home;

    @Test
    void when_aKillIsRewound_then_theOpenPageShowsOnlyTheHistoryBeforeIt() throws Exception {
        try (Demo demo = new Demo(home, "demo", "--with-load")) {
            demo.type("\\time pause", "paused");
            demo.type("\\time run 1ms", "paused");
            demo.type("\\time rewind to 0s", "rewound to 0.000s; time is paused");
            demo.type("\\fault isolate: n2, for: 1s", "fault-1");
            demo.type("\\time run 4s", "paused");
            demo.type("\\fault kill n3", "fault-2");
            demo.type("\\time run 2s", "paused");
            browser.open(demo.loginUrl());
            browser.awaitText("#lanes", "kill n3");
            browser.awaitText("#events", "kill n3");

            browser.tabTo("#rewind");
            browser.press(Keys.ENTER);
            browser.find("#rewind-dialog[open]");
            browser.press("99", Keys.ENTER);
            browser.awaitText("#rewind-status", "99.000s is not in the past");
            browser.assertFits("rewind");
            browser.press(Keys.BACK_SPACE, Keys.BACK_SPACE, "3", Keys.ENTER);

            browser.awaitText("#answers", "rewound to 3.000s; time is paused");
            browser.awaitText("#clock", "3.000000 s");
            assertThat(browser.hasFocus("#rewind")).isTrue();
            assertThat(browser.awaitText("#events", "isolate n2")).doesNotContain("kill n3");
            assertThat(browser.awaitText("#lanes", "isolate n2")).doesNotContain("kill n3");
            assertThat(browser.awaitText(".tile[data-node=n3]", "n3")).doesNotContain("down");
            assertThat(browser.texts(".no-traffic")).isEmpty();
        }
    }
}
