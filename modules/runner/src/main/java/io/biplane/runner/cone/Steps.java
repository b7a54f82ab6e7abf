package io.biplane.runner.cone;

import io.biplane.runner.cone.SpaceTime.Kind;
import io.biplane.runner.cone.SpaceTime.Mark;
import io.biplane.scenario.timeline.AdminVerb;
import io.biplane.scenario.timeline.VerbFacts;
import io.biplane.testbed.client.Loads;
import io.biplane.testbed.detail.OperationPath;
import io.biplane.testbed.result.FaultWindow;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** What was done to the cluster, as far as it concerns a picture. */
final class Steps {
    /** Steps that are drawn. Our choice: with their ends, half as many as messages. */
    private static final int STEPS_MAX = 8;

    private final ConeReader read;
    private final long untilNanos;
    private final List<FaultWindow> shown;
    private final int leftOut;

    /** Chooses among the steps that went on between two instants, or went wrong before. */
    Steps(ConeReader read, long fromNanos) {
        this.read = read;
        this.untilNanos = read.cone().ends().untilNanos();
        List<FaultWindow> all = read.cone().log().steps().stream()
                .filter(step -> step.fromNanos() <= untilNanos && end(step) >= fromNanos)
                .toList();
        this.shown = all.stream()
                .sorted(Comparator.comparingDouble(this::concern)
                        .reversed()
                        .thenComparing(likelier()))
                .limit(STEPS_MAX)
                .toList();
        this.leftOut = all.size() - shown.size();
    }

    /**
     * The later, the nearer to the violation. But what a final read misses may have been lost at
     * any time since it was written: by a fault or a statement rather than another step.
     */
    private Comparator<FaultWindow> likelier() {
        Comparator<FaultWindow> earlier = Comparator.comparingLong(FaultWindow::fromNanos);
        return read.cone().ends().isSeenLater()
                ? Comparator.comparing((FaultWindow step) -> !step.action().isFault()
                                && !step.action()
                                        .verb()
                                        .equals(VerbFacts.of(AdminVerb.Sql.class)
                                                .word()))
                        .thenComparing(earlier)
                : earlier.reversed();
    }

    /** What went wrong at a moment stays so, and so does what a disk has lost. */
    private long end(FaultWindow step) {
        boolean stays =
                step.action().isFault() && !step.lasting() || step.action().isDamage();
        return stays ? untilNanos : step.endNanos(untilNanos);
    }

    /**
     * How much it concerns the picture: how long operations were at the machines that it names
     * while it lasted; a step that names many concerns each of them less.
     */
    private double concern(FaultWindow step) {
        List<String> named = step.machines().stream()
                .filter(host -> !Loads.isOfClients(host))
                .toList();
        long shared = 0;
        for (OperationPath path : read.paths()) {
            for (OperationPath.Step at : path.steps()) {
                if (named.contains(at.host()) || named.contains(at.about())) {
                    long from = Math.max(at.fromNanos(), step.fromNanos());
                    shared += Math.max(0, Math.min(at.untilNanos(), end(step)) - from);
                }
            }
        }
        return named.isEmpty() ? 0 : (double) shared / named.size();
    }

    int leftOut() {
        return leftOut;
    }

    List<Mark> marks() {
        List<Mark> marks = new ArrayList<>();
        for (FaultWindow step : shown) {
            marks.add(mark(step.fromNanos(), step.label(), step));
            long healed = step.healedNanos().orElse(step.untilNanos().orElse(Long.MAX_VALUE));
            if (step.lasting() && healed <= untilNanos) {
                marks.add(mark(healed, "end of " + step.label(), step));
            }
        }
        return marks;
    }

    private static Mark mark(long atNanos, String label, FaultWindow step) {
        return new Mark(
                atNanos, SpaceTime.EVERYWHERE, Kind.STEP, label, step.step() + ": " + step.label());
    }
}
