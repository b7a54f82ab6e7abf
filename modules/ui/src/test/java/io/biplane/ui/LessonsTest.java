package io.biplane.ui;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

import java.nio.file.Files;
import java.nio.file.Path;

/** The panel of a lesson. {@code LessonsTest} in modules/gateway plays the bundled lessons. */
@Timeout(300)
class LessonsTest extends BrowserTest {
    private static final String MARKUP = "<img src=x> <b>bold</b>";

    private static final String LESSON = """
            scenario: A slow node
            clusters: { east: { nodes: 3, storage: heap } }
            load: { app: { workload: kv, clients: 2, rate: 10/s } }
            lesson:
              steps:
                - { title: Three copies, explain: Each row has three replicas. }
                - title: A normal day
                  explain: Nothing is broken.
                  act: [measure: 1s]
                  reveal: [{ label: Errors, value: app.errors, expect: 0 }]
                - title: A node is slow
                  explain: Two others are not.
                  predict:
                    question: How many operations succeed?
                    choices: { None: < 20%%, About two thirds: < 50%%, All of them: at least 50%% }
                  act: [{ type: '\\fault slow_cpu { node: n3, factor: 2 }', id: slow }, measure: 1s]
                  reveal: [{ label: Succeeded, value: app.availability, expect: 100%% }]
                - title: It is healed
                  explain: We ask for a number.
                  predict: { question: Which number?, choices: { One: 1, Two: 2 } }
                  act: ['\\fault heal slow', { in: main, type: SELECT 2, id: two }]
                  reveal: [{ label: Number, value: result(two), expect: 2 }]
              exercise:
                task: Kill a node. %s
                hint: Any will do.
                goals: [{ label: Dead nodes, value: nodes_down, expect: 1, otherwise: Kill exactly one. }]
                answer: ['\\fault kill n3']
            """.formatted(MARKUP);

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

    /** Types a line at the page's prompt. */
    private void type(String line) {
        browser.find("#line").sendKeys(line, Keys.ENTER);
    }

    private void check(int number, String verdict) {
        browser.click("#lesson-check");
        browser.awaitText("#lesson-verdict[data-checks='" + number + "']", verdict);
    }

    @Test
    void a_lesson_is_done_by_keyboard_and_starts_again_after_a_rewind() throws Exception {
        try (Demo demo = new Demo(
                home,
                "lesson",
                Files.writeString(home.resolve("own.yaml"), LESSON).toString())) {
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
            type("\\fault slow_network: { from: n1, to: n2, extra: 1us }");
            browser.awaitText("#answers span", "fault-1");
            browser.awaitText("#waiting", "Time is paused");
            browser.find("#lesson [data-step='2'][data-phase=READING]");
            type("SELECT 6 * 7");
            browser.assertFits("lesson-waiting");
            browser.press(Keys.ESCAPE);
            next();
            awaitPage(2, "RESULT");
            assertThat(browser.texts("#waiting")).isEmpty();
            assertThat(browser.texts("#latency b")).isNotEmpty().doesNotContain("?");
            next();

            awaitPage(3, "READING");
            assertThat(browser.texts("#latency b")).containsOnly("?");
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
            guess(4, 2);
            browser.awaitText("#lesson-guess", "The run agrees");
            // The position is the session's, not the page's.
            browser.open(demo.url("/"));
            awaitPage(4, "RESULT");
            assertThat(browser.texts("#active-faults b"))
                    .singleElement()
                    .asString()
                    .contains("slow_network");
            next();

            awaitPage(5, "EXERCISE");
            browser.awaitText("#lesson p", MARKUP);
            assertThat(browser.texts("#lesson img")).isEmpty();
            check(1, "Not solved yet");
            browser.awaitText("#lesson-goals .failed", "Kill exactly one");
            browser.click("#lesson-hint summary");
            browser.click("#lesson-answer summary");
            browser.assertFits("lesson-missed");
            demo.type(browser.texts("#lesson-answer li").getFirst(), "fault-");
            check(2, "Solved");
            browser.click("#lesson-next");
            browser.awaitText("[data-phase=RECAP] #lesson-verdict", "Solved");
            assertThat(browser.texts("#lesson-recap p:has(i)"))
                    .containsExactly("✕ You guessed: About two thirds", "→ All of them", "✓ Two");
            browser.assertFits("lesson-recap");

            demo.type("\\time rewind to 0s", "rewound to 0.000s; time is paused");
            browser.find("#lesson [data-step='1'][data-phase=READING]");
            assertThat(demo.printed()).doesNotContain("UNEXPECTED", "step stopped");
        }
    }
}
