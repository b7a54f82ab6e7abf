package io.biplane.junit;

import io.biplane.junit.instance.TestName;
import io.biplane.junit.shrink.Part;
import io.biplane.junit.shrink.SqlRecord;
import io.biplane.report.page.StoryText;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.ShellWord;
import io.biplane.runner.api.VariantResult;
import io.biplane.sql.parse.Secrets;
import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.observe.MessageText;
import io.biplane.testbed.result.ErrorTotal;
import io.biplane.testbed.result.Outcome;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a failure says: how to see it again, what happened, where the rest is. */
final class FailureText {
    /** Of a long story the end is told: that is where it broke. */
    private static final int STORY_LINES_MAX = 25;

    private FailureText() {}

    /** What to type to run one seed again, also where other modules have no such test. */
    static String replay(TestName test, long seed) {
        return "mvn test -Dtest=" + ShellWord.quoted(test.selector())
                + " -Dsurefire.failIfNoSpecifiedTests=false -Dbiplane.seed=" + seed;
    }

    /** What to type to run some of it again. */
    static String replay(TestName test, long seed, Part part) {
        return replay(test, seed)
                + (part.isWhole() ? "" : " -Dbiplane.only=" + ShellWord.quoted(part.toString()));
    }

    /** Biplane's version; {@code dev} when it does not come from a jar. */
    static String build() {
        try (InputStream in = FailureText.class.getResourceAsStream(
                "/META-INF/maven/io.biplane/biplane-junit/pom.properties")) {
            Properties properties = new Properties();
            if (in != null) {
                properties.load(in);
            }
            return properties.getProperty("version", "dev");
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Everything that was broken, else what is undecided, in one line. */
    static String findings(RunResult result) {
        String broken = findings(result, Outcome.BROKEN);
        return broken.isEmpty() ? findings(result, Outcome.UNKNOWN) : broken;
    }

    /**
     * Each bound that is broken, and each such check but the one of that name, with its variant.
     */
    static Stream<String> brokenBesides(String name, RunResult result) {
        return findings(result, Outcome.BROKEN, check -> !check.name().equals(name));
    }

    private static String findings(RunResult result, Outcome outcome) {
        return findings(result, outcome, any -> true).distinct().collect(Collectors.joining("; "));
    }

    private static Stream<String> findings(
            RunResult result, Outcome outcome, Predicate<CheckResult> isTold) {
        return result.variants().stream().flatMap(variant -> findings(variant, outcome, isTold));
    }

    private static Stream<String> findings(
            VariantResult variant, Outcome outcome, Predicate<CheckResult> isTold) {
        String label =
                variant.variant().label().isEmpty() ? "" : variant.variant().label() + " ";
        return Stream.concat(
                variant.findings().checks().stream()
                        .filter(check -> check.outcome() == outcome && isTold.test(check))
                        .map(check -> label + check.name() + ": " + check.detail()),
                variant.findings().thresholds().stream()
                        .filter(threshold -> threshold.outcome() == outcome)
                        .map(threshold -> label + threshold.threshold().text() + ": "
                                + threshold.measured()));
    }

    /**
     * The whole message.
     *
     * @param told the run that is told
     * @param part which the run was of its seed's
     * @param about lines about that part; none for the whole
     */
    static String of(TestPlan plan, Trial.Run told, Part part, List<String> about, Path folder) {
        TrialResult failed = told.result();
        StringBuilder text = new StringBuilder(replay(plan.test(), failed.seed(), part));
        text.append("\nseed ").append(failed.seed()).append(": ").append(failed.kind());
        List<String> drawn =
                plan.test().isWithoutClusters() ? List.of() : plan.file().drawnBy(failed.seed());
        if (!drawn.isEmpty()) {
            text.append("\nthe swarm chose ").append(String.join(", ", drawn));
        }
        about.forEach(line -> text.append("\n").append(line));
        text.append("\n").append(Secrets.redactText(failed.detail())).append(told.connections());
        failed.run()
                .ifPresent(run -> run.variants().forEach(variant -> {
                    String label = variant.variant().label();
                    List<String> story = story(variant);
                    if (!story.isEmpty()) {
                        text.append("\n\nWhat happened")
                                .append(label.isEmpty() ? "" : ", " + label);
                    }
                    int first = Math.max(0, story.size() - STORY_LINES_MAX);
                    text.append(first == 0 ? "" : "\n  … " + first + " lines are in the report");
                    story.subList(first, story.size())
                            .forEach(line -> text.append("\n").append(line));
                    // An assertion of the test may be about any of them.
                    List<ErrorTotal> errors = failed.cause().isPresent()
                            ? variant.traffic().errors()
                            : variant.errorsBesideBounds();
                    text.append(errors.isEmpty() ? "" : "\n\nErrors of clients");
                    errors.forEach(error -> text.append("\n  ").append(error.line()));
                }));
        failed.run()
                .ifPresent(
                        run -> text.append("\n\nreport  ").append(folder.resolve("report.html")));
        Path log = folder.resolve(SqlRecord.LOG_FILE);
        text.append(Files.exists(log) ? "\nSQL     " + log : "");
        return text.append("\n").toString();
    }

    /** Where nothing stands out and few operations are left, those are what happened. */
    private static List<String> story(VariantResult variant) {
        List<String> story = StoryText.of(variant);
        List<HistoryEvent> history = variant.details().history();
        return story.isEmpty() && history.size() <= STORY_LINES_MAX
                ? history.stream().map(FailureText::line).toList()
                : story;
    }

    private static String line(HistoryEvent event) {
        return String.format(
                        Locale.ROOT,
                        "%9.6fs  process %d  %-6s  %s %s  %s",
                        event.atNanos() / 1e9,
                        event.process(),
                        event.type().word(),
                        event.f(),
                        MessageText.of(event.value()),
                        event.error())
                .stripTrailing();
    }
}
