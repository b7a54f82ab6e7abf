package io.biplane.gateway.live;

import io.biplane.gateway.console.Console;
import io.biplane.gateway.folder.FolderBoundary;
import io.biplane.gateway.lesson.LessonCommand;
import io.biplane.gateway.recording.Mark;
import io.biplane.gateway.recording.RecordedSession;
import io.biplane.kernel.inbox.RecordedInput;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.trace.ReplayDiverged;
import io.biplane.sqlserver.files.FileReply;
import io.biplane.testbed.border.Border;
import io.biplane.testbed.border.BorderInput;
import io.biplane.testbed.border.BorderOutput;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntConsumer;

/** Brings a newly booted world to an earlier moment of a recorded session. */
@NullMarked
final class Rewind {
    /** Steps between two reports of progress: a few milliseconds of work. */
    private static final int REPORT_STEPS = 1_000;

    private final RecordedSession whole;
    private final RecordedSession kept;
    private final long targetNanos;

    /**
     * @param targetNanos in simulation time. Input at that very instant is undone, so that a rewind
     *     to a pause undoes what was typed during it.
     */
    Rewind(RecordedSession whole, long targetNanos) {
        this.whole = whole;
        this.targetNanos = targetNanos;
        List<Mark> marks = whole.marks();
        // The first mark precedes all input, even at its own instant.
        long markCount = Math.max(
                1, marks.stream().filter(mark -> mark.atNanos() < targetNanos).count());
        this.kept = whole.with(
                whole.inputs().stream()
                        .filter(input -> input.atNanos() < targetNanos)
                        .toList(),
                marks.subList(0, (int) markCount));
    }

    /**
     * Replays up to the target and checks the digests on the way. Then it hangs up the connections
     * that are open there and sets the pace, both by ordinary recorded input.
     *
     * @param paceLines {@code \time} lines; the steps of a lesson keep the pace that they had
     * @param progress takes the percentage done, and may throw to cancel
     * @return the recording of the new history
     * @throws ReplayDiverged when the replay differs from the recording
     */
    RecordedSession apply(LiveWorld next, List<String> paceLines, IntConsumer progress) {
        Simulation simulation = next.simulation();
        List<RecordedInput> inputs = new ArrayList<>();
        simulation.inbox().recordTo(inputs::add);
        Set<Long> open = new TreeSet<>();
        for (RecordedInput input : kept.inputs()) {
            if (input.payload() instanceof BorderInput.Connected connected) {
                open.add(connected.connection());
            } else if (input.payload() instanceof BorderInput.HungUp hungUp) {
                open.remove(hungUp.connection());
            }
        }
        next.world().border().onOutput(output -> {
            if (output instanceof BorderOutput.Closed) {
                open.remove(output.connection());
            }
        });

        replay(next.world(), progress);

        // Drops the single steps that the replayed lines have asked the pacer for.
        next.tempo().resume();
        open.forEach(number ->
                simulation.inbox().submit(Border.CHANNEL, new BorderInput.HungUp(number)));
        boolean keepsPace =
                next.world().lesson().filter(LessonCommand::controlsTime).isPresent();
        (keepsPace ? next.world().console().paceLines() : paceLines)
                .forEach(line -> simulation.inbox().submit(Console.CHANNEL, line));
        next.letIn();
        List<Mark> marks = new ArrayList<>(kept.marks());
        marks.add(Mark.of(simulation));
        return kept.with(inputs, marks);
    }

    private void replay(SessionWorld world, IntConsumer progress) {
        Simulation simulation = world.simulation();
        Replay replay = new Replay(world, kept);
        double length = Math.max(1, targetNanos - world.zeroNanos());
        while (simulation.nextAtNanos() <= targetNanos) {
            replay.step();
            if (simulation.eventCount() % REPORT_STEPS == 0) {
                progress.accept((int) (100 * (simulation.nowNanos() - world.zeroNanos()) / length));
            }
        }
        simulation.runUntil(targetNanos);
        if (replay.hasNext() || !simulation.inbox().isIdle()) {
            throw new ReplayDiverged("the replay reached the target after fewer steps");
        }
    }

    /** What the real external I/O folder has replied in the old history, by request id. */
    Map<Long, FileReply> fileReplies() {
        Map<Long, FileReply> replies = new TreeMap<>();
        for (RecordedInput input : whole.inputs()) {
            if (input.payload() instanceof FolderBoundary.Input file) {
                replies.put(file.id(), file.reply());
            }
        }
        return replies;
    }
}
