package io.biplane.kvserver.store;

import akka.actor.typed.ActorRef;

import io.biplane.base.codec.RecordFormat;
import io.biplane.base.id.RangeId;
import io.biplane.base.key.Key;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.codec.RangeCodec;
import io.biplane.kv.keys.MetaKeys;
import io.biplane.kv.route.KvClient;
import io.biplane.kvserver.bootstrap.RangeSeed;
import io.biplane.kvserver.change.RecordsWritten;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Keeps the addressing records of the ranges whose lease is here at their descriptors' generation
 * or above it. A record may lag: readers are corrected by the replicas they find. It is written
 * beside the descriptor's own change, not with it as in the modelled system, so it is written again
 * until it is there, by whoever holds the lease.
 *
 * <p>Each write is on condition that the record still is the older one that was seen there, so that
 * a leaseholder of yesterday, whose write was long on its way, does not put an old descriptor over
 * a new one. Owner object; part of the store's actor.
 */
final class Addressing implements StoreQueue {
    /**
     * A write that came to nothing is tried again after so long. Our choice; the client has tried
     * for its whole patience by then.
     */
    private static final long AGAIN_NANOS = 1_000_000_000L;

    private final StoreSetup setup;
    private final ActorRef<BatchAnswer> answers;
    /** What was last seen under each record's key; at the start, what the cluster began with. */
    private final TreeMap<Key, Seen> seen = new TreeMap<>();

    /** Records that are not known to be good enough, in the order they were asked for. */
    private final List<Write> writes = new ArrayList<>();

    private long lastRequest;

    /** A record: its generation and its bytes; no bytes where there is no record. */
    private record Seen(long generation, Optional<byte[]> bytes) {}

    /** Records that are written in one batch. */
    static final class Write {
        private final List<RangeDescriptor> descriptors;

        /** Empty for a write that ends when the range's lease leaves. */
        private final Optional<Runnable> whenWritten;

        /** What the request under way puts, by key; empty when none is under way. */
        private final TreeMap<Key, Seen> underWay = new TreeMap<>();

        private long request;

        /** When to write, if no request is under way. */
        private long dueNanos = Long.MAX_VALUE;

        private Write(List<RangeDescriptor> descriptors, Optional<Runnable> whenWritten) {
            this.descriptors = descriptors;
            this.whenWritten = whenWritten;
        }
    }

    Addressing(StoreSetup setup, ActorRef<BatchAnswer> answers) {
        this.setup = setup;
        this.answers = answers;
        for (RangeSeed seed : setup.cluster().plan().seeds()) {
            RangeDescriptor first = seed.descriptor();
            seen.put(
                    key(first),
                    new Seen(
                            first.generation(),
                            Optional.of(RangeCodec.bytes(first, RecordFormat.FIXED))));
        }
    }

    /** The lease is here and this is the descriptor. */
    void update(RangeDescriptor descriptor) {
        boolean isWanted = writes.stream()
                .flatMap(write -> write.descriptors.stream())
                .anyMatch(wanted -> wanted.id().equals(descriptor.id())
                        && wanted.generation() >= descriptor.generation());
        if (isThere(descriptor) || isWanted) {
            return;
        }
        release(descriptor.id());
        Write write = new Write(List.of(descriptor), Optional.empty());
        writes.add(write);
        start(write);
    }

    /** The lease is not here: whoever has it sees to the record. */
    void release(RangeId range) {
        writes.removeIf(write ->
                write.whenWritten.isEmpty() && write.descriptors.get(0).id().equals(range));
    }

    /**
     * Prepares one batch for several records, such as both halves of a split. Once started it is
     * repeated until it succeeds, wherever the leases go.
     */
    Write prepare(List<RangeDescriptor> descriptors, Runnable whenWritten) {
        Write write = new Write(descriptors, Optional.of(whenWritten));
        writes.add(write);
        return write;
    }

    /** Writes the records that are not there yet. */
    void start(Write write) {
        List<KvRequest> requests = new ArrayList<>();
        int format = RecordFormat.of(setup.views().version().current());
        for (RangeDescriptor descriptor : write.descriptors) {
            if (!isThere(descriptor)) {
                byte[] bytes = RangeCodec.bytes(descriptor, format);
                RecordsWritten.tell(setup.services(), bytes);
                write.underWay.put(
                        key(descriptor), new Seen(descriptor.generation(), Optional.of(bytes)));
                requests.add(request(key(descriptor), bytes));
            }
        }
        if (requests.isEmpty()) {
            writes.remove(write);
            write.whenWritten.ifPresent(Runnable::run);
            return;
        }
        write.dueNanos = Long.MAX_VALUE;
        write.request = ++lastRequest;
        setup.ports()
                .client()
                .tell(new KvClient.Send(setup.systemBatch(requests), write.request, answers));
    }

    @Override
    public void run(long nowNanos) {
        for (Write write : List.copyOf(writes)) {
            if (write.dueNanos <= nowNanos) {
                start(write);
            }
        }
    }

    @Override
    public long dueNanos() {
        long due = Long.MAX_VALUE;
        for (Write write : writes) {
            due = Math.min(due, write.dueNanos);
        }
        return due;
    }

    private KvRequest request(Key key, byte[] bytes) {
        Optional<byte[]> expected = Optional.ofNullable(seen.get(key)).flatMap(Seen::bytes);
        return expected.isPresent()
                ? new KvRequest.ConditionalPut(key, expected.get(), bytes)
                : new KvRequest.PutIfAbsent(key, bytes);
    }

    /** A write has ended: says what is there now, or nothing. */
    void onAnswer(BatchAnswer answer, long nowNanos) {
        Optional<Write> found = writes.stream()
                .filter(write -> write.request == answer.requestId())
                .findFirst();
        if (found.isEmpty()) {
            return;
        }
        Write write = found.get();
        if (answer.reply() instanceof BatchReply.Ok) {
            seen.putAll(write.underWay);
        } else if (answer.reply() instanceof BatchReply.ConditionFailed other) {
            saw(other.key(), other.actual());
        } else {
            write.underWay.clear();
            write.dueNanos = nowNanos + AGAIN_NANOS;
            return;
        }
        write.underWay.clear();
        start(write);
    }

    private void saw(Key key, Optional<byte[]> bytes) {
        long generation = bytes.map(
                        found -> RangeCodec.descriptor(found, setup.views().newestFormat())
                                .generation())
                .orElse(-1L);
        seen.put(key, new Seen(generation, bytes));
    }

    /** A split hands the key on to its right half, so generations grow under each key. */
    private boolean isThere(RangeDescriptor descriptor) {
        Seen known = seen.get(key(descriptor));
        return known != null && known.generation() >= descriptor.generation();
    }

    private static Key key(RangeDescriptor descriptor) {
        return MetaKeys.record(descriptor.span().end());
    }
}
