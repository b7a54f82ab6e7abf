package io.biplane.kvserver.snapshot;

import io.biplane.base.buggify.Buggify;
import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.kv.identity.ProcessIds;
import io.biplane.kvserver.apply.SnapshotData;
import io.biplane.kvserver.snapshot.SnapshotMessage.Accepted;
import io.biplane.kvserver.snapshot.SnapshotMessage.Received;
import io.biplane.kvserver.snapshot.SnapshotMessage.Refused;
import io.biplane.raft.log.Snapshot;
import io.biplane.raft.message.RaftMessage.InstallSnapshot;
import io.biplane.storage.engine.SpanSnapshot;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The sending half: orders wait in line, two are under way. No clock, no actor: whoever calls
 * passes the time in, then takes the outputs and the next deadline. An owner object; its fields are
 * the line and the transfers under way.
 */
final class SnapshotSender {
    /**
     * Transfers under way at most, so that a follower need not wait for a repair. Source:
     * CockroachDB {@code COCKROACH_CONCURRENT_SNAPSHOT_SEND_LIMIT}.
     */
    private static final int SLOTS = 2;

    private final ProcessIds ids;
    /** Rate, window and patience in force; settings change them at any time. */
    private SnapshotLimits limits;
    /** Snapshots that wait for a slot, first come first served. */
    private final ArrayDeque<SnapshotTransfers.Send> line = new ArrayDeque<>();

    private final AttemptBackoff backoff = new AttemptBackoff();
    /** Failures not told yet: who asked would try again at once. */
    private final ArrayDeque<Failure> failures = new ArrayDeque<>();
    /** What is to be carried out since the caller last took it. */
    private List<SnapshotOutput> outputs = new ArrayList<>();
    /** In the order of their start. No two go to one node, which takes one at a time. */
    private final List<Transfer> underWay = new ArrayList<>(SLOTS);

    /** The rates that no transfer has now, the one that was given back last first. */
    private final ArrayDeque<Rate> freeRates = new ArrayDeque<>(SLOTS);

    /** The rate of a slot: what one transfer has overdrawn, the next pays. */
    private static final class Rate {
        /** It allows the next part from then on; {@code Long.MIN_VALUE} before the first. */
        private long mayTellAtNanos = Long.MIN_VALUE;
    }

    /** A failure that is told later. */
    private record Failure(SnapshotTransfers.Send order, String detail, long tellAtNanos) {}

    /** A transfer under way. */
    private static final class Transfer {
        private final TransferId id;
        private final SnapshotTransfers.Send order;
        private final SnapshotMessage.Offer offer;
        private final List<SpanSnapshot> parts;
        private final SendWindow window = new SendWindow();
        private final Rate rate;
        /**
         * Whether the receiver has room: an offer is repeated until it says so, parts go from then
         * on.
         */
        private boolean isAccepted;
        /** Parts acknowledged. */
        private int received;
        /** Next part to send, at least {@link #received}. */
        private int next;
        /** Bytes of the parts from {@link #received} up to {@link #next}. */
        private long unacknowledgedBytes;
        /** Parts that the disk is reading. Nothing is sent again until they have left. */
        private int readingCount;
        /** While {@link #readingCount} is above 0: since when the first of them is awaited. */
        private long readingSinceNanos;
        /** When the receiver said something last; the start if it never did. */
        private long heardAtNanos;
        /** When something was said to it last. */
        private long toldAtNanos;

        Transfer(
                TransferId id,
                SnapshotTransfers.Send order,
                long partBytes,
                Rate rate,
                long nowNanos) {
            InstallSnapshot message = order.message();
            Snapshot snapshot = message.snapshot();
            SnapshotData data = (SnapshotData) snapshot.data();
            this.id = id;
            this.order = order;
            this.rate = rate;
            this.parts = data.content().cut(partBytes);
            InstallSnapshot head = new InstallSnapshot(
                    message.from(),
                    message.to(),
                    message.term(),
                    new Snapshot(
                            snapshot.index(),
                            snapshot.term(),
                            snapshot.configuration(),
                            new SnapshotData(data.state(), data.content().emptied())));
            this.offer = new SnapshotMessage.Offer(
                    id, order.range(), head, parts.size(), data.content().bytes());
            this.heardAtNanos = nowNanos;
        }

        boolean hasUnacknowledged() {
            return received < next;
        }
    }

    SnapshotSender(ProcessIds ids, SnapshotLimits limits) {
        this.ids = ids;
        this.limits = limits;
    }

    /** Limits from the next part on. */
    void limits(SnapshotLimits next) {
        limits = next;
    }

    // ---- what comes in

    void add(SnapshotTransfers.Send order) {
        line.add(order);
    }

    /** The range's replica here leads no more, or is gone: nobody waits for its snapshots. */
    void cancel(RangeId range) {
        line.removeIf(order -> order.range().equals(range));
        failures.removeIf(failure -> failure.order().range().equals(range));
        for (Transfer transfer : those(transfer -> transfer.order.range().equals(range))) {
            tell(transfer, new SnapshotMessage.Abandon(transfer.id));
            free(transfer);
        }
    }

    private List<Transfer> those(Predicate<Transfer> wanted) {
        return underWay.stream().filter(wanted).toList();
    }

    private List<Transfer> to(NodeId node) {
        return those(transfer -> transfer.order.to().equals(node));
    }

    private void free(Transfer transfer) {
        underWay.remove(transfer);
        freeRates.push(transfer.rate);
    }

    /** The receiver has said something; that others come first is no more than a sign of life. */
    void onReply(SnapshotMessage reply, long nowNanos) {
        those(transfer -> transfer.id.equals(reply.id()))
                .forEach(transfer -> onReply(transfer, reply, nowNanos));
    }

    private void onReply(Transfer transfer, SnapshotMessage reply, long nowNanos) {
        transfer.window.heard(nowNanos - transfer.heardAtNanos);
        transfer.heardAtNanos = nowNanos;
        switch (reply) {
            case Accepted _ -> transfer.isAccepted = true;
            case Received received -> onReceived(transfer, received.count());
            case Refused refused -> fail(transfer, refused.reason(), nowNanos);
            case SnapshotMessage.Queued _,
                    SnapshotMessage.Offer _,
                    SnapshotMessage.Part _,
                    SnapshotMessage.Abandon _ -> {}
        }
    }

    private void onReceived(Transfer transfer, int count) {
        transfer.isAccepted = true;
        for (int part = transfer.received; part < count && part < transfer.next; part++) {
            long bytes = transfer.parts.get(part).bytes();
            transfer.unacknowledgedBytes -= bytes;
            transfer.window.acknowledged(bytes, transfer.heardAtNanos);
        }
        transfer.received = Math.max(transfer.received, count);
        transfer.next = Math.max(transfer.next, transfer.received);
        if (transfer.received == transfer.parts.size()) {
            free(transfer);
            end(transfer.order, true, "", transfer.heardAtNanos);
        }
    }

    /** The disk has read a part, which leaves now unless it was acknowledged meanwhile. */
    void onRead(SnapshotMessage.Part part, long nowNanos) {
        for (Transfer transfer : those(transfer -> transfer.id.equals(part.id()))) {
            transfer.readingCount--;
            transfer.readingSinceNanos = nowNanos;
            if (part.number() >= transfer.received) {
                transfer.toldAtNanos = nowNanos;
                tell(transfer, part);
            }
        }
    }

    boolean isUnderWay(TransferId id) {
        return underWay.stream().anyMatch(transfer -> transfer.id.equals(id));
    }

    /** A node's process is gone. */
    void onPeerLost(NodeId node, long nowNanos) {
        to(node).forEach(transfer -> fail(transfer, "the receiver is gone", nowNanos));
    }

    private void fail(Transfer transfer, String detail, long nowNanos) {
        free(transfer);
        failures.add(new Failure(transfer.order, detail, nowNanos + limits.pauseNanos()));
    }

    private void end(
            SnapshotTransfers.Send order, boolean isDelivered, String detail, long nowNanos) {
        backoff.onEnd(order, nowNanos);
        SnapshotTransfers.Ended ended =
                new SnapshotTransfers.Ended(order.message().to(), order.to(), isDelivered, detail);
        outputs.add(new SnapshotOutput.End(order, ended));
    }

    // ---- time

    /** Does what is due. */
    void tick(long nowNanos) {
        while (!failures.isEmpty() && failures.peek().tellAtNanos() <= nowNanos) {
            Failure failure = failures.poll();
            end(failure.order(), false, failure.detail(), nowNanos);
        }
        for (Transfer silent : those(transfer -> nowNanos >= givenUpAtNanos(transfer))) {
            tell(silent, new SnapshotMessage.Abandon(silent.id));
            fail(silent, "the receiver is silent", nowNanos);
        }
        for (Transfer stuck : those(transfer -> nowNanos >= readGivenUpAtNanos(transfer))) {
            tell(stuck, new SnapshotMessage.Abandon(stuck.id));
            fail(stuck, "the sender's disk is stalled", nowNanos);
        }
        for (var order = next(nowNanos); order.isPresent(); order = next(nowNanos)) {
            begin(order.get(), nowNanos);
        }
        underWay.forEach(transfer -> advance(transfer, nowNanos));
    }

    private long givenUpAtNanos(Transfer transfer) {
        return transfer.heardAtNanos + limits.patienceNanos();
    }

    private static long readGivenUpAtNanos(Transfer transfer) {
        return transfer.readingCount == 0
                ? Long.MAX_VALUE
                : transfer.readingSinceNanos + SnapshotLimits.DISK_PATIENCE_NANOS;
    }

    /** The first order that can begin. */
    private Optional<SnapshotTransfers.Send> next(long nowNanos) {
        return withFreeSlot()
                .filter(order -> backoff.notBeforeNanos(order) <= nowNanos)
                .findFirst();
    }

    /** The orders that wait for nothing but their back-off. */
    private Stream<SnapshotTransfers.Send> withFreeSlot() {
        return underWay.size() == SLOTS
                ? Stream.empty()
                : line.stream().filter(order -> to(order.to()).isEmpty());
    }

    private void begin(SnapshotTransfers.Send order, long nowNanos) {
        line.remove(order);
        backoff.onBegin(nowNanos);
        TransferId id = new TransferId(ids.node(), ids.incarnation(), ids.nextNumber());
        Rate rate = freeRates.isEmpty() ? new Rate() : freeRates.pop();
        long partBytes =
                Buggify.at(BuggifyPoint.SNAPSHOT_SMALL_PARTS) ? 1 << 10 : limits.partBytes();
        Transfer transfer = new Transfer(id, order, partBytes, rate, nowNanos);
        underWay.add(transfer);
        offer(transfer, nowNanos);
    }

    private void advance(Transfer transfer, long nowNanos) {
        if (!transfer.isAccepted) {
            if (nowNanos - transfer.toldAtNanos >= limits.resendNanos()) {
                offer(transfer, nowNanos);
            }
            return;
        }
        if (transfer.readingCount > 0) {
            if (nowNanos >= transfer.toldAtNanos + limits.keepAliveNanos()) {
                transfer.toldAtNanos = nowNanos;
                tell(transfer, new SnapshotMessage.Queued(transfer.id));
            }
        } else if (isOverdue(transfer, nowNanos)) {
            goBack(transfer);
        }
        Rate rate = transfer.rate;
        while (hasRoom(transfer) && nowNanos >= rate.mayTellAtNanos) {
            SpanSnapshot part = transfer.parts.get(transfer.next);
            outputs.add(new SnapshotOutput.Read(
                    new SnapshotMessage.Part(transfer.id, transfer.next, part)));
            if (transfer.readingCount++ == 0) {
                transfer.readingSinceNanos = nowNanos;
            }
            transfer.next++;
            transfer.unacknowledgedBytes += part.bytes();
            rate.mayTellAtNanos =
                    Math.max(rate.mayTellAtNanos, nowNanos) + limits.sendingNanos(part.bytes());
        }
    }

    /** Sends again from the last part acknowledged on. */
    private static void goBack(Transfer transfer) {
        transfer.next = transfer.received;
        transfer.unacknowledgedBytes = 0;
    }

    private void offer(Transfer transfer, long nowNanos) {
        transfer.toldAtNanos = nowNanos;
        tell(transfer, transfer.offer);
    }

    private boolean isOverdue(Transfer transfer, long nowNanos) {
        return transfer.hasUnacknowledged() && nowNanos >= resendAtNanos(transfer);
    }

    private long resendAtNanos(Transfer transfer) {
        return Math.max(transfer.heardAtNanos, transfer.toldAtNanos)
                + limits.resendNanos(transfer.parts.get(transfer.received).bytes());
    }

    private boolean hasRoom(Transfer transfer) {
        if (transfer.next == transfer.parts.size()) {
            return false;
        }
        long bytes = transfer.parts.get(transfer.next).bytes();
        // Two parts that are larger than the window travel at once, so that both disks work.
        boolean isSecondLargePart =
                bytes > limits.windowBytes() && transfer.next == transfer.received + 1;
        return !transfer.hasUnacknowledged()
                || isSecondLargePart
                || transfer.unacknowledgedBytes + bytes
                        <= Math.min(transfer.window.bytes(), limits.windowBytes());
    }

    private void tell(Transfer transfer, SnapshotMessage message) {
        outputs.add(new SnapshotOutput.Tell(transfer.order.to(), message));
    }

    /** When {@link #tick} has something to do next. */
    long deadlineNanos() {
        long due = failures.isEmpty() ? Long.MAX_VALUE : failures.peek().tellAtNanos();
        for (Transfer transfer : underWay) {
            due = Math.min(due, deadlineNanos(transfer));
        }
        return withFreeSlot().mapToLong(backoff::notBeforeNanos).reduce(due, Math::min);
    }

    private long deadlineNanos(Transfer transfer) {
        long due = givenUpAtNanos(transfer);
        if (!transfer.isAccepted) {
            return Math.min(due, transfer.toldAtNanos + limits.resendNanos());
        }
        if (transfer.readingCount > 0) {
            due = Math.min(due, readGivenUpAtNanos(transfer));
            due = Math.min(due, transfer.toldAtNanos + limits.keepAliveNanos());
        } else if (transfer.hasUnacknowledged()) {
            due = Math.min(due, resendAtNanos(transfer));
        }
        return hasRoom(transfer) ? Math.min(due, transfer.rate.mayTellAtNanos) : due;
    }

    /** What is to be done since the last call. */
    List<SnapshotOutput> take() {
        List<SnapshotOutput> taken = outputs;
        outputs = new ArrayList<>();
        return taken;
    }
}
