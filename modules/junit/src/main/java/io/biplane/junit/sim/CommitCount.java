package io.biplane.junit.sim;

import io.biplane.junit.instance.TestBody;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * The number of commits over which a test's {@link Chaos#random} spreads its faults. While it is
 * unknown, runs get no random faults. Shared by all runs of a test.
 */
@NullMarked
public final class CommitCount implements TestBody.Phases {
    /** The most that a run has had; negative until one has called {@link Chaos#random}. */
    private final AtomicLong seen = new AtomicLong(-1);

    private volatile OptionalLong known = OptionalLong.empty();

    public boolean isKnown() {
        return known.isPresent();
    }

    /** Whether a run has asked for random faults, and has had none for lack of the number. */
    public boolean isMissing() {
        return !isKnown() && seen.get() >= 0;
    }

    /**
     * Counts once, if the number {@link #isMissing}.
     *
     * @param run runs the test with these phases, in the same way whichever seed is being run
     */
    public synchronized void count(Consumer<CommitCount> run) {
        if (isMissing()) {
            CommitCount counter = new CommitCount();
            run.accept(counter);
            known = OptionalLong.of(Math.max(0, counter.seen.get()));
        }
    }

    OptionalLong known() {
        return known;
    }

    void saw(long commits) {
        seen.accumulateAndGet(commits, Math::max);
    }

    @Override
    public void beforeStart() {
        faults().ifPresent(faults -> faults.spreadOver(this));
    }

    /**
     * Random faults and consumers end with the test method, since the code that cleans up makes no
     * retries, and closes pools.
     */
    @Override
    public void afterMethod() {
        faults().ifPresent(ApplicationFaults::stopRandom);
        Optional.ofNullable(Application.current())
                .map(Application::consumers)
                .ifPresent(Consumers::stop);
    }

    private static Optional<ApplicationFaults> faults() {
        return Optional.ofNullable(Application.current()).map(Application::faults);
    }
}
