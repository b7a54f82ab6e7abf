package io.biplane.search.shrink;

import io.biplane.runner.sweep.FailureClass;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.syntax.TreeWriter;
import io.biplane.search.shrink.Judge.Judged;
import io.biplane.search.threads.VariantThreads;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;

/**
 * Tries texts for one kind of failure, as many at once as there are threads. What is found does not
 * depend on how many that are: of several that fail the first counts, and what was tried behind it
 * is forgotten.
 */
final class Trials {
    private final Judge judge;
    private final Baseline wanted;
    private final Executor executor;
    /** The budget is used up, or the user has had enough. */
    private final BooleanSupplier over;

    private final Set<String> harmless = new LinkedHashSet<>();
    private final Map<FailureClass, String> others = new TreeMap<>();

    /** Whether they fail, by the texts of files without their steps. */
    private final Map<String, Boolean> controls = new ConcurrentSkipListMap<>();

    private int count;
    /** How far the last run that failed as wanted went. */
    private long endedAtNanos;

    Trials(Judge judge, Baseline wanted, Executor executor, BooleanSupplier over) {
        this.judge = judge;
        this.wanted = wanted;
        this.executor = executor;
        this.over = over;
    }

    /** The first text that fails as wanted; empty: none, or there is no time left. */
    OptionalInt firstFailing(List<String> texts) {
        return firstFailing(texts, (index, stopped) -> true);
    }

    /**
     * The same of files that have to fail by their steps, if the whole run did. With fewer
     * operations a client is cold, and its first one may break a bound all by itself.
     *
     * @param whole the file that was given
     */
    OptionalInt firstFailing(List<Tree> files, Tree whole) {
        return firstFailing(
                files.stream().map(TreeWriter::write).toList(),
                (index, stopped) -> passesControl(files.get(index), whole, stopped));
    }

    /** Whether a file that fails holds without its steps, or the whole one does not either. */
    private boolean passesControl(Tree file, Tree whole, BooleanSupplier stopped) {
        Optional<String> control = wanted.control(file).map(TreeWriter::write);
        if (control.isEmpty()) {
            return true;
        }
        boolean hasSteps = !control.get().equals(TreeWriter.write(file));
        if (hasSteps && fails(control.get(), stopped).equals(Optional.of(false))) {
            return true;
        }
        return fails(TreeWriter.write(wanted.control(whole).orElseThrow()), stopped)
                .orElse(false);
    }

    /** Empty if it was stopped. One that cannot happen does not fail. */
    private Optional<Boolean> fails(String control, BooleanSupplier stopped) {
        if (!controls.containsKey(control)) {
            Optional<Judged> judged = judge.run(control, stopped);
            if (judged.isPresent() || !stopped.getAsBoolean()) {
                controls.put(control, judged.filter(wanted::isBrokenIn).isPresent());
            }
        }
        return Optional.ofNullable(controls.get(control));
    }

    /** @param counts asked of the text at an index once that has failed as wanted */
    private OptionalInt firstFailing(
            List<String> texts, BiPredicate<Integer, BooleanSupplier> counts) {
        AtomicInteger first = new AtomicInteger(Integer.MAX_VALUE);
        List<FutureTask<Optional<Judged>>> tasks = new ArrayList<>();
        for (int i = 0; i < texts.size(); i++) {
            int index = i;
            String text = texts.get(i);
            FutureTask<Optional<Judged>> task = new FutureTask<>(() -> {
                BooleanSupplier stopped = () -> index > first.get() || over.getAsBoolean();
                if (stopped.getAsBoolean() || harmless.contains(text)) {
                    return Optional.empty();
                }
                Optional<Judged> judged = judge.run(text, stopped);
                if (judged.filter(wanted::isShownBy).isPresent() && counts.test(index, stopped)) {
                    first.accumulateAndGet(index, Math::min);
                }
                return judged;
            });
            tasks.add(task);
            executor.execute(task);
        }
        List<Optional<Judged>> judged =
                tasks.stream().map(VariantThreads::result).toList();
        for (int i = 0; i < Math.min(texts.size(), first.get()); i++) {
            remember(texts.get(i), judged.get(i));
        }
        if (first.get() >= texts.size()) {
            return OptionalInt.empty();
        }
        count++;
        endedAtNanos = judged.get(first.get()).orElseThrow().endedAtNanos();
        return OptionalInt.of(first.get());
    }

    private void remember(String text, Optional<Judged> judged) {
        if (judged.isEmpty()) {
            return;
        }
        count++;
        harmless.add(text);
        // What a smaller file no longer keeps is no news; what no run may ever do is.
        judged.get().run().failures().stream()
                .filter(failure -> failure.kind().endsRun() && !failure.equals(wanted.failure()))
                .forEach(failure -> others.putIfAbsent(failure, text));
    }

    /** Whether nothing more is tried. */
    boolean isOver() {
        return over.getAsBoolean();
    }

    /** How far the last run that failed as wanted went: to its horizon, or until it crashed. */
    long endedAtNanos() {
        return endedAtNanos;
    }

    /** How many runs were made. */
    int count() {
        return count;
    }

    /** Failures of another kind that were met, each with the first text that had it. */
    Map<FailureClass, String> others() {
        return others;
    }
}
