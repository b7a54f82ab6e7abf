package io.biplane.search.diff;

import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.trace.Hashes;
import io.biplane.kernel.trace.Trace;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.kernel.trace.TraceListener;
import io.biplane.report.console.TraceLine;
import io.biplane.runner.api.RunObserver;
import io.biplane.scenario.model.Scenario;
import io.biplane.testbed.observe.MessageText;

import java.util.Arrays;
import java.util.Optional;

/**
 * Reads the trace of one of two runs, on that run's thread, until a little after they have parted.
 */
public final class Course implements RunObserver {
    /**
     * Events that are read behind the parting: among them it is looked for what only comes later.
     */
    private static final int LOOK_AHEAD = 4000;

    private final Meeting meeting;
    private final Recent recent = new Recent();
    private final long[] digests = new long[Meeting.STRETCH];
    /** Events read so far. */
    private long count;
    /** What is read. */
    private Optional<Simulation> read = Optional.empty();
    /** The run's zero on its simulation's clock. */
    private Optional<Long> zeroNanos = Optional.empty();

    private final Likeness likeness;

    /** What two events have to have in common. */
    public enum Likeness {
        /** Time, actor and kind of message, as the trace's digest has them. */
        DIGEST,
        /** What {@code replay --step} shows of them, which takes much longer to find. */
        CONTENT
    }

    Course(Meeting meeting, Likeness likeness) {
        this.meeting = meeting;
        this.likeness = likeness;
    }

    @Override
    public void simulationMade(Scenario scenario, Simulation simulation) {
        read = Optional.of(simulation);
        simulation.trace().onEvent(new TraceListener() {
            @Override
            public void onEvent(TraceEvent event) {
                if (!isOver()) {
                    read(event, simulation);
                }
            }

            @Override
            public void onQueued(Trace.Mailboxed actor, Object message) {
                if (!isOver()) {
                    recent.add(simulation.causes().now(), actor, message);
                }
            }
        });
    }

    /**
     * A packet that takes longer shows when it arrives, where the difference can be told in time.
     */
    private static String content(TraceEvent event) {
        return event instanceof TraceEvent.PacketVerdict packet
                ? packet.to() + " " + MessageText.of(packet.message())
                : TraceLine.content(event);
    }

    private void read(TraceEvent event, Simulation simulation) {
        Seen seen = new Seen(count, simulation.eventCount(), simulation.causes().now(), event);
        recent.add(seen);
        // A packet is the cause of its own arrival alone: its link sees to that.
        if (seen.isImpulse()
                || event instanceof TraceEvent.PacketVerdict packet && packet.arrives()) {
            simulation.causes().now(seen.id());
        }
        int place = (int) (count % Meeting.STRETCH);
        // The digest of another scenario may differ before any event does, by how its machines are
        // made.
        digests[place] = likeness == Likeness.CONTENT
                ? Hashes.fold(
                        event.atNanos(),
                        Hashes.text(
                                event.host() + " " + TraceLine.word(event) + " " + content(event)))
                : simulation.trace().digest();
        count++;
        if (place == Meeting.STRETCH - 1 && meeting.isTogether()) {
            meeting.compare(digests.clone(), count - Meeting.STRETCH);
        }
    }

    @Override
    public void progress(Scenario scenario, long atNanos) {
        if (atNanos == 0) {
            zeroNanos = read.map(Simulation::nowNanos);
        }
    }

    /** The run has ended, however it did: the other one must not wait for more. */
    void end() {
        if (meeting.isTogether()) {
            int rest = (int) (count % Meeting.STRETCH);
            meeting.compare(Arrays.copyOf(digests, rest), count - rest);
        }
    }

    /** Whether nothing more is to be read. */
    boolean isOver() {
        return !meeting.isTogether() && count >= meeting.partedAt() + LOOK_AHEAD;
    }

    /** Events read. */
    long count() {
        return count;
    }

    Recent recent() {
        return recent;
    }

    /** The run's zero; empty when it has not got there. */
    Optional<Long> zeroNanos() {
        return zeroNanos;
    }
}
