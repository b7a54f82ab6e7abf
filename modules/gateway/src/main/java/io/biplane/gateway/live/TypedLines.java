package io.biplane.gateway.live;

import io.biplane.gateway.console.ConsoleOutput;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Numbers the lines typed at a session, and passes them on in order. Lines that follow a rewind
 * wait until it is over. The numbers keep rising across rewinds, while those of the simulation's
 * console go back, so answers are renumbered. Any thread.
 */
@NullMarked
final class TypedLines {
    private final Consumer<String> console;
    private final Runnable onRewind;

    /** The number of each unanswered line, by the console's number for it. */
    private final Map<Long, Long> unanswered = new TreeMap<>();

    private final Queue<Line> waiting = new ArrayDeque<>();
    private long typedCount;
    private long consoleCount;
    private @Nullable RewindLine rewind;
    private boolean isCancelled;

    private record Line(long number, String text) {}

    /**
     * @param console submits a line to the simulation
     * @param onRewind is called when {@link #rewind} has become present
     */
    TypedLines(Consumer<String> console, Runnable onRewind) {
        this.console = console;
        this.onRewind = onRewind;
    }

    /** Returns the line's number. */
    synchronized long type(String text) {
        waiting.add(new Line(++typedCount, text));
        passOn();
        return typedCount;
    }

    /**
     * Counts a line that cancels the rewind. It does not wait behind other lines.
     *
     * @return its answer
     */
    synchronized ConsoleOutput cancelRewind() {
        isCancelled = rewind != null;
        return new ConsoleOutput(
                ++typedCount, isCancelled ? "" : "no rewind is running", true, !isCancelled);
    }

    synchronized boolean isRewindCancelled() {
        return isCancelled;
    }

    private void passOn() {
        while (rewind == null && !waiting.isEmpty()) {
            Line line = waiting.remove();
            rewind = RewindLine.parse(line.number(), line.text()).orElse(null);
            if (rewind == null) {
                unanswered.put(++consoleCount, line.number());
                console.accept(line.text());
            } else {
                onRewind.run();
            }
        }
    }

    /** The rewind that is due or running. */
    synchronized Optional<RewindLine> rewind() {
        return Optional.ofNullable(rewind);
    }

    /**
     * Follows the console of another history.
     *
     * @param lineCount lines that it has read
     * @return the numbers of the lines that the old console has not answered
     */
    synchronized List<Long> restart(long lineCount) {
        List<Long> abandoned = List.copyOf(unanswered.values());
        unanswered.clear();
        consoleCount = lineCount;
        return abandoned;
    }

    /** Passes on the lines that have waited for the rewind. */
    synchronized void endRewind() {
        rewind = null;
        isCancelled = false;
        passOn();
    }

    /** The answer to a replayed line becomes news. */
    synchronized ConsoleOutput renumber(ConsoleOutput output) {
        Long number =
                output.isLast() ? unanswered.remove(output.line()) : unanswered.get(output.line());
        return number == null
                ? new ConsoleOutput(0, output.text(), false, output.isError())
                : new ConsoleOutput(number, output.text(), output.isLast(), output.isError());
    }
}
