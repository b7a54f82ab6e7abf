package io.biplane.report.page;

import io.biplane.report.picture.ClientOutages;
import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.ShellWord;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.runner.api.VariantResult;
import io.biplane.testbed.measure.Silences.Silence;
import io.biplane.testbed.result.Outcome;

import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** What a reader can do now: commands that look closer, and the files beside the page. */
final class NextSteps {
    /**
     * Virtual time that is worth stepping through: some statements and what the nodes say
     * meanwhile.
     */
    private static final long STRETCH_MILLIS = 100;

    private static final long MILLISECOND_NANOS = 1_000_000;

    private final RunResult result;
    private final Html html;

    private NextSteps(RunResult result, Html html) {
        this.result = result;
        this.html = html;
    }

    static void write(RunResult result, Html html) {
        new NextSteps(result, html).write();
    }

    private void write() {
        html.heading("next", "What to do next");
        if (result.header().driver().isEmpty()) {
            html.raw("<p>Run these commands in this page's folder.</p>\n<ul>\n");
            commandsOfTheFolder();
        } else {
            html.raw("<ul>\n");
            command("Replay this run", result.header().replayCommand());
        }
        for (VariantResult variant : result.variants()) {
            files(variant);
        }
        html.raw("</ul>\n");
    }

    /** They name only the folder's own files, since the folder may be moved. */
    private void commandsOfTheFolder() {
        String replay = ShellWord.biplane("replay", ".");
        command("Replay this run", replay);
        moment().ifPresent(at -> commandsOfTheMoment(replay, at));
        command(
                "Run the same steps with another seed",
                ShellWord.biplane(
                        "run",
                        "scenario.yaml",
                        "--seed",
                        result.header().first().seed() + 1));
        result.variants().stream()
                .limit(1)
                .flatMap(variant -> variant.course().faults().stream().skip(1))
                .findFirst()
                .ifPresent(next -> command(
                        "Show the messages around the next step",
                        ShellWord.biplane(
                                "report", ".", "--format", "svg", "--messages", next.step())));
    }

    private void commandsOfTheMoment(String replay, Moment moment) {
        long atNanos = moment.atNanos();
        long endNanos = result.variants().stream()
                .mapToLong(variant -> variant.trace().endedAtNanos())
                .max()
                .orElse(0);
        long fromMillis = atNanos / MILLISECOND_NANOS;
        // Earlier it had not begun.
        long untilMillis = (atNanos + MILLISECOND_NANOS - 1) / MILLISECOND_NANOS;
        if (atNanos > endNanos) {
            command("Explain what led to the failure", "biplane explain .");
        } else {
            command(
                    "Explain what was wrong " + moment.words(),
                    "biplane explain . --at "
                            + seconds(Math.min(
                                    untilMillis,
                                    Math.round((double) endNanos / MILLISECOND_NANOS))));
        }
        boolean isLast = result.variants().stream()
                .flatMap(variant -> variant.findings().checks().stream())
                .anyMatch(check ->
                        check.kind().endsRun() && check.atNanos().equals(OptionalLong.of(atNanos)));
        command(
                isLast ? "List the events that led there" : "List the events from that time on",
                replay + " --step --from "
                        + seconds(isLast ? Math.max(0, fromMillis - STRETCH_MILLIS) : fromMillis)
                        + " --until " + seconds(fromMillis + (isLast ? 1 : STRETCH_MILLIS)));
    }

    private static String seconds(long millis) {
        return String.format(Locale.ROOT, "%.3fs", millis / 1e3);
    }

    private void command(String words, String command) {
        html.raw("<li>").words(words).raw(": ").element("code", "", command).raw("</li>\n");
    }

    /**
     * Where the first broken expectation was seen; else where the longest silence began; else the
     * first step.
     */
    private Optional<Moment> moment() {
        LongStream broken = result.variants().stream().flatMapToLong(NextSteps::brokenAt);
        LongStream steps = result.variants().stream()
                .flatMap(variant -> variant.course().faults().stream())
                .mapToLong(fault -> fault.fromNanos());
        return first(broken, "when the first expectation failed")
                .or(() -> worstOutage()
                        .map(silence ->
                                new Moment(silence.fromNanos(), "when the longest outage began")))
                .or(() -> first(steps, "at the first step"));
    }

    /** An instant to look at, and why that one. */
    private record Moment(long atNanos, String words) {}

    private static Optional<Moment> first(LongStream instants, String words) {
        return instants.min().stream().mapToObj(at -> new Moment(at, words)).findFirst();
    }

    private Optional<Silence> worstOutage() {
        return result.variants().stream()
                .flatMap(variant -> variant.traffic().operations().stream()
                        .map(total -> total.load())
                        .distinct()
                        .flatMap(load -> ClientOutages.of(variant, load, "").stream())
                        .map(silence ->
                                new Silence(Story.begin(variant, silence), silence.untilNanos())))
                .max(Comparator.comparingLong(Silence::nanos));
    }

    private static LongStream brokenAt(VariantResult variant) {
        return Stream.concat(
                        variant.findings().checks().stream()
                                .filter(check -> check.outcome() == Outcome.BROKEN)
                                .map(CheckResult::atNanos),
                        variant.findings().thresholds().stream()
                                .filter(threshold -> threshold.outcome() == Outcome.BROKEN)
                                .map(ThresholdResult::atNanos))
                .flatMapToLong(OptionalLong::stream);
    }

    private void files(VariantResult variant) {
        String suffix = PictureFiles.suffix(result, variant);
        String label = variant.variant().label();
        String folder = suffix.isEmpty() ? "" : variant.variant().fileName() + "/";
        html.raw("<li>").words(label.isEmpty() ? "Files" : label).raw(": ");
        html.link("messages" + suffix + ".svg", "messages around a step").raw(" · ");
        if (!variant.details().history().isEmpty()
                || !variant.details().operations().isEmpty()) {
            html.link("timeline" + suffix + ".html", "operations per client").raw(" · ");
        }
        if (!variant.details().history().isEmpty()) {
            html.link(folder + "history.txt", "history").raw(" · ");
        }
        html.link(folder + "events.jsonl", "events").raw(" · ");
        html.link(folder + "nodes/", "node logs").raw("</li>\n");
    }
}
