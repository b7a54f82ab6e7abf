package io.biplane.ui;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.lesson.Act;
import io.biplane.scenario.lesson.BundledLessons;
import io.biplane.scenario.lesson.Lesson;
import io.biplane.scenario.lesson.LessonFile;

import org.openqa.selenium.Keys;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Works through a bundled lesson, whose waits run at ten times the speed. */
final class Student implements AutoCloseable {
    private final Browser browser;
    private final Lesson lesson;
    private final Demo demo;
    private int checks;

    /** The verb of the last fault, and how much had been printed before it. */
    private String verb = "";

    private int printedBefore;

    Student(Browser browser, Path home, String name, UnaryOperator<String> edit) throws Exception {
        String text = edit.apply(BundledLessons.text(name))
                .replaceAll("(?m)^ +speed: \\d+\n", "")
                .replaceAll("(?m)^( +)(act|check):\n", "$1speed: 10\n$0");
        this.browser = browser;
        this.lesson = LessonFile.parse(name, text, Overrides.NONE).orElseThrow().lesson();
        this.demo = new Demo(
                home,
                "lesson",
                Files.writeString(home.resolve("copy.yaml"), text).toString());
    }

    Demo demo() {
        return demo;
    }

    /** Runs the steps at the terminal, and opens the exercise in the browser. */
    void playSteps() throws Exception {
        for (Lesson.Step step : lesson.steps()) {
            if (!step.acts().isEmpty()) {
                demo.type("\\lesson next", "\n  \\* ");
            }
            demo.type("\\lesson next", "== \\d+/");
        }
        assertThat(demo.printed()).doesNotContain("UNEXPECTED", "step stopped", ": no data");
        browser.open(demo.loginUrl());
        browser.find("#lesson-check");
    }

    /** The right choice of each prediction. */
    List<String> answers() {
        return demo.printed()
                .lines()
                .filter(line -> line.startsWith("The answer: "))
                .map(line -> line.substring("The answer: ".length()))
                .toList();
    }

    /** The first value with that label; a duration in milliseconds. */
    double value(String label) {
        return value("", label);
    }

    /** The first value with that label, from the page with that title on. */
    double value(String title, String label) {
        String out = demo.printed();
        Matcher value = Pattern.compile("\\* " + Pattern.quote(label) + ": ([\\d.]+)(s?)")
                .matcher(out);
        assertThat(value.find(out.indexOf(title))).as("%s in %s", label, out).isTrue();
        return Double.parseDouble(value.group(1)) * (value.group(2).isEmpty() ? 1 : 1000);
    }

    /** Picks a virtual cluster in front of the prompt, and types a statement. */
    void type(String virtualCluster, String sql) {
        browser.click("#target option[value='" + virtualCluster + "']");
        type(sql);
    }

    /** Types a line at the page's prompt, and waits for its answer. */
    void type(String line) {
        if (line.startsWith("\\fault ")) {
            begins(line.split("[ :_]", -1)[1]);
        }
        long before = answerCount();
        browser.find("#line").sendKeys(line, Keys.ENTER);
        browser.await("an answer to " + line, this::answerCount, count -> count > before);
    }

    private void begins(String step) {
        verb = step;
        printedBefore = demo.printed().length();
    }

    private long answerCount() {
        return browser.texts("#answers span").stream()
                .filter(text -> !text.startsWith("---"))
                .count();
    }

    void skip(long seconds) throws Exception {
        demo.type("\\time run " + seconds + "s", "\\ds, x1");
    }

    /** Checks, and returns the labels and corrections of the goals that were missed. */
    List<String> check() {
        browser.click("#lesson-check");
        browser.find("#lesson-verdict[data-checks='" + ++checks + "']");
        List<String> missed = browser.texts("#lesson-goals .failed");
        assertThat(browser.texts("#lesson-verdict"))
                .as("%s", missed)
                .containsExactly(missed.isEmpty() ? "✓ Solved." : "✕ Not solved yet.");
        return missed;
    }

    /** Does what the panel's worked answer says, from one of its lines on, and checks. */
    void followAnswer(int skipped) throws Exception {
        List<Act> acts = lesson.exercise().answer();
        browser.click("#lesson-answer summary");
        assertThat(browser.texts("#lesson-answer li"))
                .isEqualTo(acts.stream().map(Act::describe).toList());
        int errors = browser.texts("#answers .error").size();
        for (Act act : acts.subList(skipped, acts.size())) {
            switch (act) {
                case Act.Type line
                when line.line().startsWith("\\fault failback") -> {
                    begins("failback");
                    browser.click("[data-stream=failback]");
                    browser.click("#menu[open] li button");
                }
                case Act.Type line ->
                    line.virtualCluster()
                            .ifPresentOrElse(in -> type(in, line.line()), () -> type(line.line()));
                case Act.Wait wait -> skip(wait.nanos() / 1_000_000_000L);
                case Act.Until _ -> skipUntilOver();
            }
        }
        assertThat(browser.texts("#answers .error")).hasSize(errors);
        assertThat(check()).isEmpty();
    }

    private void skipUntilOver() throws Exception {
        for (int i = 0; demo.printed().indexOf("over: " + verb, printedBefore) < 0; i++) {
            assertThat(i).as("%s is over in %s", verb, demo.printed()).isLessThan(100);
            skip(3);
        }
    }

    @Override
    public void close() throws IOException {
        demo.close();
        assertThat(demo.exitCode()).isZero();
    }
}
