package io.biplane.gateway.live;

import io.biplane.gateway.console.ConsoleOutput;
import io.biplane.gateway.console.Tempo;
import io.biplane.gateway.recording.Mark;
import io.biplane.gateway.recording.RecordedSession;
import io.biplane.kernel.inbox.RecordedInput;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.trace.ReplayDiverged;
import io.biplane.testbed.border.BorderOutput;

import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * A recorded session once more, as fast as it goes and without sockets: the same steps, the same
 * output. Driven by whoever made it, on his thread.
 */
public final class Replay implements AutoCloseable {
    private final SessionWorld world;
    private final List<Mark> marks;
    /** Marks that were passed. */
    private int passedCount;

    /** Boots the session's cluster, up to its zero. */
    public Replay(RecordedSession session) {
        this(
                new SessionWorld(
                        session.plan(), SourceUris.of(session), (watch, homes) -> Tempo.NONE),
                session);
    }

    /** @param world of the session's plan, at its zero */
    Replay(SessionWorld world, RecordedSession session) {
        this.world = world;
        this.marks = session.marks();
        world.simulation().inbox().replay(session.inputs());
        check();
    }

    public Simulation simulation() {
        return world.simulation();
    }

    /** Instant of the session's zero, in simulation time. */
    public long zeroNanos() {
        return world.zeroNanos();
    }

    /** Has somebody see what comes in, as it does. */
    public void onInput(Consumer<RecordedInput> taker) {
        world.simulation().inbox().recordTo(taker);
    }

    /** Has somebody see what went to sockets. */
    public void onOutput(Consumer<BorderOutput> taker) {
        world.border().onOutput(taker);
    }

    /** Has somebody see what the console said. */
    public void onConsole(Consumer<ConsoleOutput> taker) {
        world.console().onOutput(taker);
    }

    /** Whether the recording goes on. */
    public boolean hasNext() {
        return world.simulation().eventCount() < end().steps();
    }

    /**
     * Carries out the next step.
     *
     * @throws ReplayDiverged when the session took another course
     */
    public void step() {
        boolean isThere = world.simulation().step();
        if (!isThere) {
            throw new ReplayDiverged("nothing is left to do after "
                    + world.simulation().eventCount() + " steps; the session went on to "
                    + end().steps());
        }
        check();
    }

    private Mark end() {
        return marks.get(marks.size() - 1);
    }

    private void check() {
        while (passedCount < marks.size()
                && marks.get(passedCount).steps() == world.simulation().eventCount()) {
            Mark next = marks.get(passedCount);
            long digest = world.simulation().trace().digest();
            if (digest != next.digest()) {
                throw new ReplayDiverged(String.format(
                        Locale.ROOT,
                        "trace %016x after %d steps, recorded %016x",
                        digest,
                        next.steps(),
                        next.digest()));
            }
            passedCount++;
        }
    }

    @Override
    public void close() {
        world.close();
    }
}
