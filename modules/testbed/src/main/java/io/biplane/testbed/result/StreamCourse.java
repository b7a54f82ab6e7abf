package io.biplane.testbed.result;

import io.biplane.recovery.change.ReplicationStatus;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/**
 * What happened to a replication stream. Instants count from the run's zero.
 *
 * @param legs its first ingestion job, and that of each failback
 */
@NullMarked
public record StreamCourse(String name, List<Leg> legs) {
    public StreamCourse {
        legs = List.copyOf(legs);
    }

    /** The failovers that were requested, in order. */
    public List<Failover> failovers() {
        return legs.stream().flatMap(leg -> leg.failover().stream()).toList();
    }

    /**
     * One ingestion job.
     *
     * @param from its source, such as {@code east.main}
     * @param lag the corners of the lag's sawtooth; none until the initial scan ends, and none
     *     after the stream has stopped for a failover
     * @param backlog present if data arrived more slowly than it was written
     * @param end empty unless the job was canceled or failed; the lag goes on growing then
     */
    public record Leg(
            String from,
            String to,
            boolean isFailback,
            List<Lag> lag,
            List<Status> statuses,
            Optional<Failover> failover,
            Optional<End> end,
            Optional<Backlog> backlog) {
        public Leg {
            lag = List.copyOf(lag);
            statuses = List.copyOf(statuses);
        }

        /** The largest lag within a window, both ends included. */
        public OptionalLong lagNanosMax(long fromNanos, long untilNanos) {
            return Lag.max(lag, fromNanos, untilNanos);
        }
    }

    /**
     * The rates of a window that ends with the source's last write.
     *
     * @param deliveredBytesPerSecond includes the versions that arrived again
     * @param newBytesPerSecond of the versions that the standby did not have
     */
    public record Backlog(
            long fromNanos,
            long untilNanos,
            double writtenBytesPerSecond,
            double deliveredBytesPerSecond,
            double newBytesPerSecond) {
        public double growthBytesPerSecond() {
            return writtenBytesPerSecond - newBytesPerSecond;
        }
    }

    /** The end of a job that was canceled or failed. */
    public record End(long atNanos, String reason) {}

    /** How far the replicated time was behind at an instant. */
    public record Lag(long atNanos, long nanos) {
        /** The largest value of a sawtooth within a window, both ends included. */
        public static OptionalLong max(List<Lag> corners, long fromNanos, long untilNanos) {
            return IntStream.range(1, corners.size())
                    .filter(i -> corners.get(i).atNanos() >= fromNanos
                            && corners.get(i - 1).atNanos() <= untilNanos)
                    .mapToObj(corners::get)
                    .mapToLong(end -> end.nanos() - Math.max(0, end.atNanos() - untilNanos))
                    .max();
        }
    }

    /** A status that the job had for a while. */
    public record Status(ReplicationStatus status, long fromNanos, long untilNanos) {}

    /**
     * @param timeNanos the failover time
     * @param completion empty if the run ended first
     * @param outage the longest of all loads; empty if no operation was due after the old primary's
     *     last answer
     * @param handover empty unless a step has sent the clients to the new primary
     */
    public record Failover(
            long requestedAtNanos,
            long timeNanos,
            Optional<Completion> completion,
            Optional<Outage> outage,
            Optional<Handover> handover) {
        /** The parts of the RTO; empty unless a step moved the clients and they had an answer. */
        public Optional<RtoParts> rtoParts() {
            if (outage.filter(Outage::isOver).isEmpty()
                    || handover.isEmpty()
                    || completion.isEmpty()) {
                return Optional.empty();
            }
            long from = outage.get().fromNanos();
            long until = outage.get().untilNanos();
            long decided = Math.clamp(handover.get().decidedAtNanos(), from, until);
            long complete = Math.clamp(completion.get().atNanos(), decided, until);
            long switched = Math.clamp(handover.get().atNanos(), complete, until);
            return Optional.of(new RtoParts(
                    decided - from, complete - decided, switched - complete, until - switched));
        }
    }

    /**
     * A step's change of the clients' address.
     *
     * @param decidedAtNanos when the step fired
     * @param stragglers the clients whose last answer came from the old primary, after the change
     */
    public record Handover(long decidedAtNanos, long atNanos, long stragglers) {}

    /**
     * Consecutive parts of an outage, which add up to it.
     *
     * @param detectionNanos until the step fired
     * @param failoverNanos until the data was ready
     * @param serviceNanos until the new primary took connections, and the clients' address changed
     * @param redirectionNanos until a client had an answer
     */
    public record RtoParts(
            long detectionNanos, long failoverNanos, long serviceNanos, long redirectionNanos) {}

    /**
     * A complete failover, and what it lost.
     *
     * @param writes how many the old primary acknowledged
     * @param lostWrites those of them that the standby lacks
     * @param rpoNanos from the recovery point until the old primary failed, or else until the
     *     failover; 0 for a planned one
     */
    public record Completion(long atNanos, long writes, List<LostWrite> lostWrites, long rpoNanos) {
        public Completion {
            lostWrites = List.copyOf(lostWrites);
        }
    }

    /** @param line of its invocation in the history, from 1 */
    public record LostWrite(String load, long sentAtNanos, long acknowledgedAtNanos, int line) {}

    /**
     * The wait of a load's clients between the two primaries.
     *
     * @param isOver whether the new primary answered; otherwise it ends with the load's last
     *     operation
     */
    public record Outage(long fromNanos, long untilNanos, boolean isOver) {
        public long nanos() {
            return untilNanos - fromNanos;
        }
    }
}
