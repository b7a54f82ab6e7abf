package libraries;

import io.biplane.junit.sim.SimClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Records which instance ran which job and when. It is outside the database and shared by all instances. */
final class Ledger {
    private final SimClock clock;
    private final List<Run> runs = new ArrayList<>();

    /** A run whose instance has died ends at its last sign of life. */
    static final class Run {
        final String job;
        final String instance;
        final Duration start;
        Duration end;
        boolean isFinished;

        Run(String job, String instance, Duration start) {
            this.job = job;
            this.instance = instance;
            this.start = start;
            this.end = start;
        }

        @Override
        public String toString() {
            return "%s on %s from %d to %d ms".formatted(job, instance, start.toMillis(), end.toMillis());
        }
    }

    Ledger(SimClock clock) {
        this.clock = clock;
    }

    /** Works for 300 ms. */
    void work(String job, String instance) {
        var run = new Run(job, instance, clock.now());
        runs.add(run);
        for (int i = 0; i < 6; i++) {
            clock.run("50ms");
            run.end = clock.now();
        }
        run.isFinished = true;
    }

    /** Waits until a run begins, and returns its instance. */
    String awaitWorker() {
        int before = runs.size();
        clock.await(() -> runs.size() > before).within("1m");
        return runs.getLast().instance;
    }

    /** The number of different jobs that have finished. */
    long finishedJobs() {
        return runs.stream().filter(run -> run.isFinished).map(run -> run.job).distinct().count();
    }

    /** The runs that began while the same job was running. */
    List<String> overlaps() {
        List<String> overlaps = new ArrayList<>();
        for (int i = 0; i < runs.size(); i++) {
            Run run = runs.get(i);
            for (Run earlier : runs.subList(0, i)) {
                if (earlier.job.equals(run.job) && earlier.end.compareTo(run.start) > 0) {
                    overlaps.add(earlier + ", and " + run);
                }
            }
        }
        return overlaps;
    }
}
