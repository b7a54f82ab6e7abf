package io.biplane.search.shrink;

import io.biplane.runner.api.ShellWord;
import io.biplane.runner.shrink.Size;
import io.biplane.runner.sweep.FailureClass;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.syntax.TreeWriter;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.ExitCode;
import io.biplane.search.shrink.Judge.Judged;
import io.biplane.search.threads.VariantThreads;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Shrinks one failing run from its first run to the file that is left, and tells how it goes. */
public final class Shrinking {
    /** How often the result is run again before it is told. */
    private static final int CONFIRMATIONS = 2;

    private final CliEnvironment environment;
    private final Judge judge;
    private final Result result;

    /**
     * What it may take.
     *
     * @param budgetNanos real time until the smallest so far is taken
     * @param jobs scenarios tried at the same time
     */
    public record Means(long budgetNanos, int jobs) {}

    public Shrinking(CliEnvironment environment, Judge judge, Result result) {
        this.environment = environment;
        this.judge = judge;
        this.result = result;
    }

    public ExitCode run(Failing failing, Optional<String> variant, Means means)
            throws InvalidScenario, IOException {
        long startedAt = environment.nanos().getAsLong();
        say("looking for the failure of " + failing.file().file() + " with seed "
                + failing.file().seed());
        Baseline baseline =
                Baseline.of(failing, variant, judge, environment.interruption()::isRequested);
        say(baseline.what() + ": " + baseline.size());
        try (VariantThreads threads = VariantThreads.of(means.jobs())) {
            Trials trials = new Trials(
                    judge,
                    baseline,
                    threads.executor(),
                    () -> environment.interruption().isRequested()
                            || environment.nanos().getAsLong() - startedAt > means.budgetNanos());
            Smallest smallest =
                    Smallest.of(judge, baseline, trials, file -> progress(file, trials, startedAt));
            say(String.format(
                    Locale.ROOT,
                    "%d tried in %.1f s%s",
                    trials.count(),
                    (environment.nanos().getAsLong() - startedAt) / 1e9,
                    trials.isOver() ? "; more might go with a larger --budget" : ""));
            return tell(smallest, trials);
        }
    }

    private void say(String text) {
        environment.tell(text);
    }

    private void progress(Tree file, Trials trials, long startedAt) {
        environment
                .err()
                .print(String.format(
                        Locale.ROOT,
                        "%6.1fs  %4d tried  %s%n",
                        (environment.nanos().getAsLong() - startedAt) / 1e9,
                        trials.count(),
                        Size.of(judge.read(TreeWriter.write(file)).orElseThrow())));
        environment.err().flush();
    }

    private ExitCode tell(Smallest smallest, Trials trials) throws IOException {
        boolean isInterrupted = environment.interruption().isRequested();
        Baseline baseline = smallest.baseline();
        String text = smallest.text();
        String title = baseline.failure() + " with " + smallest.size() + "; was " + baseline.size();
        String replay = ShellWord.biplane(
                "replay", result.path(), "--seed", baseline.scenario().seed());
        // Written first: whatever happens from here on, the file is there.
        result.write(title, List.of("replay: " + replay, ""), text, environment.out());
        if (!isInterrupted) {
            say("repeating the run to summarize it and to confirm it in a new process");
        }
        List<String> told =
                isInterrupted ? List.of("interrupted before it was summarized") : smallest.story();
        List<String> head = new ArrayList<>(List.of("replay: " + replay, ""));
        head.addAll(told);
        result.write(title, head, text, environment.out());
        writeOthers(trials.others());
        environment.print(title);
        told.forEach(line -> environment.print("  " + line));
        ExitCode confirmed = isInterrupted ? ExitCode.INTERRUPTED : confirm(text);
        environment.print("written  " + result.path());
        environment.print("replay   " + replay);
        environment.out().flush();
        if (environment.interruption().isRequested()) {
            return ExitCode.INTERRUPTED;
        }
        return confirmed;
    }

    private void writeOthers(Map<FailureClass, String> others) throws IOException {
        int number = 0;
        for (Map.Entry<FailureClass, String> other : others.entrySet()) {
            number++;
            Result beside = result.beside(number);
            beside.write(
                    other.getKey() + ", met on the way",
                    List.of("shrink: " + ShellWord.biplane("shrink", beside.path()), ""),
                    other.getValue(),
                    environment.out());
            say("met on the way, and set aside in " + beside.path() + ": " + other.getKey());
        }
    }

    private ExitCode confirm(String text) throws IOException {
        Optional<Judged> own = judge.run(text, environment.interruption()::isRequested);
        if (own.isEmpty()) {
            return ExitCode.DIVERGED;
        }
        return inNewProcess(result.path(), FreshRun.mark(own.get().run()));
    }

    /** Whether a process that knows nothing of this one sees the same run, again and again. */
    private ExitCode inNewProcess(Path file, String mark) throws IOException {
        List<String> fresh = FreshRun.of(file, judge.buildId(), CONFIRMATIONS, environment);
        if (environment.interruption().isRequested()) {
            return ExitCode.INTERRUPTED;
        }
        if (!fresh.stream().allMatch(mark::equals)) {
            say("a new process sees another run of " + file + ": " + fresh + ", and not " + mark);
            return ExitCode.DIVERGED;
        }
        if (fresh.size() < CONFIRMATIONS) {
            say("the process that was to confirm " + file + " has died; replay it");
            return ExitCode.INCONCLUSIVE;
        }
        return ExitCode.OK;
    }
}
