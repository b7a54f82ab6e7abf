package io.biplane.ui;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.scenario.lesson.BundledLessons;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

import java.nio.file.Files;
import java.nio.file.Path;

class LessonPanelTest extends BrowserTest {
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

    @Test
    void a_whole_lesson_by_keyboard() throws Exception {
        // A teacher's copy with markup in its text, and with its waits at ten times the speed.
        Path copy = Files.writeString(
                home.resolve("copy.yaml"),
                BundledLessons.text("control-plane-down")
                        .replace("Find the limits", MARKUP + " Find the limits")
                        .replace("      speed: 3\n", "")
                        .replace("      act:\n", "      speed: 10\n      act:\n"));
        try (Demo demo = new Demo(home, "lesson", copy.toString())) {
            browser.open(demo.loginUrl());
            awaitPage(1, "READING");
            browser.assertFits("lesson-start");
            next();
            awaitPage(2, "READING");
            next();
            awaitPage(2, "RESULT");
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
            guess(4, 3);
            browser.awaitText("#lesson-guess", "The run agrees");

            // The position is the session's, not the page's.
            browser.open(demo.url("/"));
            awaitPage(4, "RESULT");
            next();
            awaitPage(5, "READING");
            guess(5, 1);
            next();

            awaitPage(6, "EXERCISE");
            browser.awaitText("#lesson p", MARKUP);
            assertThat(browser.texts("#lesson img")).isEmpty();
            browser.tabTo("#lesson button");
            browser.press(Keys.ENTER);
            browser.press("SELECT 6 * 7", Keys.ENTER);
            browser.awaitText("#answers", "42");
        }
    }
}
