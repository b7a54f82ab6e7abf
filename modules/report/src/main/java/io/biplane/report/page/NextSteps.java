package io.biplane.report.page;

import io.biplane.report.outline.Account;
import io.biplane.report.outline.Story;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.api.ShellWord;
import io.biplane.testbed.measure.Silences.Silence;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/** What a reader can do now: commands that look closer. */
final class NextSteps {
    /**
     * Virtual time that is worth stepping through: some statements and what the nodes say
     * meanwhile.
     */
    private static final long STRETCH_MILLIS = 100;

    private static final long MILLISECOND_NANOS = 1_000_000;

    private final RunResult result;
    private final Map<String, String> commands = new LinkedHashMap<>();

    private NextSteps(RunResult result) {
        this.result = result;
    }

    /** The commands, by what they do. */
    static Map<String, String> of(RunResult result) {
        NextSteps next = new NextSteps(result);
        if (result.header().driver().isEmpty()) {
            next.commandsOfTheFolder();
        } else {
            next.commands.put("Replay this run", result.header().replayCommand());
        }
        return next.commands;
    }

    /** They name only the folder's own files, since the folder may be moved. */
    private void commandsOfTheFolder() {
        String replay = ShellWord.biplane("replay", ".");
        commands.put("Replay this run", replay);
        moment().ifPresent(at -> commandsOfTheMoment(replay, at));
        commands.put(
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
                .ifPresent(next -> commands.put(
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
            commands.put("Explain what led to the failure", "biplane explain .");
        } else {
            commands.put(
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
        commands.put(
                isLast ? "List the events that led there" : "List the events from that time on",
                replay + " --step --from "
                        + seconds(isLast ? Math.max(0, fromMillis - STRETCH_MILLIS) : fromMillis)
                        + " --until " + seconds(fromMillis + (isLast ? 1 : STRETCH_MILLIS)));
    }

    private static String seconds(long millis) {
        return String.format(Locale.ROOT, "%.3fs", millis / 1e3);
    }

    /**
     * Where the first broken expectation was seen; else where the longest silence began; else the
     * first step.
     */
    private Optional<Moment> moment() {
        LongStream broken = Account.of(result).stream()
                .flatMap(account -> account.failures().stream())
                .flatMapToLong(failure -> failure.atNanos().stream());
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
        return Account.of(result).stream()
                .flatMap(account -> account.outages().stream()
                        .map(outage -> new Silence(
                                Story.begin(account.variant(), outage), outage.untilNanos())))
                .max(Comparator.comparingLong(Silence::nanos));
    }
}
