package io.biplane.explain.cause;

import io.biplane.kernel.trace.StateChange;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.testbed.cluster.SimClusters;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The snapshots of a run. A replica that waits for one acknowledges no entry. */
final class Snapshots {
    private final List<Transfer> over = new ArrayList<>();
    private final List<Transfer> underWay = new ArrayList<>();

    /**
     * One attempt.
     *
     * @param rangeId as the machines call it
     * @param untilNanos when it arrived or failed; {@link Long#MAX_VALUE} if it did neither
     */
    record Transfer(
            String rangeId, String sender, String receiver, long fromNanos, long untilNanos) {
        long nanosWithin(long from, long until) {
            return Math.min(untilNanos, until) - Math.max(fromNanos, from);
        }
    }

    /** Takes one change, in order of time. */
    void change(long atNanos, String host, StateChange change) {
        if (change instanceof KvServerChange.SnapshotSent sent) {
            end(atNanos, of(host, sent.range(), sent.to()));
            underWay.add(new Transfer(
                    SimClusters.beside(host, sent.range()),
                    host,
                    SimClusters.beside(host, sent.to()),
                    atNanos,
                    Long.MAX_VALUE));
        } else if (change instanceof KvServerChange.SnapshotDelivered delivered) {
            end(atNanos, of(host, delivered.range(), delivered.to()));
        } else if (change instanceof KvServerChange.SnapshotFailed failed) {
            end(atNanos, of(host, failed.range(), failed.to()));
        }
    }

    /** A sender that dies tells of no failure. */
    void processEnded(long atNanos, String host) {
        end(atNanos, one -> one.sender().equals(host) || one.receiver().equals(host));
    }

    private static Predicate<Transfer> of(String host, Object range, Object to) {
        return one -> one.rangeId().equals(SimClusters.beside(host, range))
                && one.receiver().equals(SimClusters.beside(host, to));
    }

    private void end(long atNanos, Predicate<Transfer> isOver) {
        underWay.stream()
                .filter(isOver)
                .forEach(one -> over.add(new Transfer(
                        one.rangeId(), one.sender(), one.receiver(), one.fromNanos(), atNanos)));
        underWay.removeIf(isOver);
    }

    /** Those for one replica that were under way within a stretch, in order. */
    Stream<Transfer> to(String receiver, String rangeId, long from, long until) {
        return Stream.concat(over.stream(), underWay.stream())
                .filter(one -> one.receiver().equals(receiver) && one.rangeId().equals(rangeId))
                .filter(one -> one.nanosWithin(from, until) > 0);
    }
}
