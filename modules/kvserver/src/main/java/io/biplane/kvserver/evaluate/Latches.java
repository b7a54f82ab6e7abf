package io.biplane.kvserver.evaluate;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.base.key.Span;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.keys.Keyspace;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.function.Consumer;

/**
 * Which batches of a range may be evaluated side by side: two that touch a common key, one of them
 * writing it, go one after the other, in the order they came. Pure bookkeeping; the caller keeps
 * the batches.
 *
 * <p>Fair: a batch waits for every conflicting one that came before it, granted or not, so nobody
 * is overtaken by a conflicting batch and there is no deadlock. Source: CockroachDB
 * {@code spanlatch}.
 *
 * <p>A waiting ticket follows only the youngest ticket that it conflicts with, and looks for
 * another when that one is released. So a release does not visit the rest of the queue.
 */
public final class Latches {
    /** @param followers tickets that wait for this one; some may have been released */
    private record Held(List<Span> reads, List<Span> writes, List<Long> followers) {}

    /** The oldest and the youngest of the earlier tickets that a ticket conflicts with. */
    private static final class Conflicts implements Consumer<NavigableSet<Long>> {
        private final long ticket;
        private long oldest;
        private long youngest;

        Conflicts(long ticket) {
            this.ticket = ticket;
            this.oldest = ticket;
        }

        @Override
        public void accept(NavigableSet<Long> tickets) {
            Long before = tickets.lower(ticket);
            if (before != null) {
                oldest = Math.min(oldest, tickets.first());
                youngest = Math.max(youngest, before);
            }
        }
    }

    private final SpanIndex readers = new SpanIndex();
    private final SpanIndex writers = new SpanIndex();

    /** By ticket, which grows with time of arrival: latches held or waited for. */
    private final Map<Long, Held> queue = new LinkedHashMap<>();

    private long nextTicket = 1;

    /**
     * Enters a batch.
     *
     * @param ticket names it in {@link #release}
     * @param first the oldest ticket it waits for; its own when it may be evaluated at once, which
     *     otherwise a later release grants
     */
    public record Entered(long ticket, long first) {
        public boolean granted() {
            return first == ticket;
        }
    }

    /** Enters a batch with the spans its requests touch. */
    public Entered enter(BatchRequest batch) {
        List<Span> reads = new ArrayList<>();
        List<Span> writes = new ArrayList<>();
        boolean blocksOthers = true;
        for (KvRequest request : batch.requests()) {
            switch (request.traits().latch()) {
                case NONE -> {}
                case READ -> reads.add(request.span());
                case WAIT_ONLY -> {
                    reads.add(request.span());
                    blocksOthers = false;
                }
                case WRITE -> writes.add(request.span());
                case TXN_RECORD ->
                    writes.add(TxnRecords.latch(((KvRequest.OfRecord) request).txn()));
                case RANGE -> writes.add(Keyspace.ALL);
            }
        }
        return enter(reads, writes, blocksOthers);
    }

    /** Enters somebody who reads and writes these spans. */
    public Entered enter(List<Span> reads, List<Span> writes) {
        return enter(reads, writes, true);
    }

    private Entered enter(List<Span> reads, List<Span> writes, boolean blocksOthers) {
        long ticket = nextTicket++;
        Held held = new Held(List.copyOf(reads), List.copyOf(writes), new ArrayList<>());
        long oldest = follow(ticket, held);
        queue.put(ticket, held);
        if (blocksOthers) {
            reads.forEach(span -> readers.add(span, ticket));
            writes.forEach(span -> writers.add(span, ticket));
        }
        return new Entered(ticket, oldest);
    }

    /** Queues a ticket behind its youngest conflict. Returns the oldest, or the ticket if none. */
    private long follow(long ticket, Held held) {
        Conflicts conflicts = new Conflicts(ticket);
        for (Span span : held.reads()) {
            writers.forOverlapping(span, conflicts);
        }
        for (Span span : held.writes()) {
            writers.forOverlapping(span, conflicts);
            readers.forOverlapping(span, conflicts);
        }
        if (conflicts.oldest != ticket) {
            queue.get(conflicts.youngest).followers().add(ticket);
        }
        return conflicts.oldest;
    }

    /**
     * Lets go of a ticket, granted or still waiting.
     *
     * @return tickets granted by this, in order of arrival
     */
    public List<Long> release(long ticket) {
        Held released = queue.remove(ticket);
        if (released == null) {
            throw new InvariantViolation("latch ticket " + ticket + " is not held");
        }
        released.reads().forEach(span -> readers.remove(span, ticket));
        released.writes().forEach(span -> writers.remove(span, ticket));
        List<Long> granted = new ArrayList<>();
        for (long later : released.followers()) {
            Held held = queue.get(later);
            if (held != null && follow(later, held) == later) {
                granted.add(later);
            }
        }
        granted.sort(null);
        return granted;
    }

    /** Whether nobody holds or waits for a latch that writes in the span. */
    public boolean isUnwritten(Span span) {
        Conflicts conflicts = new Conflicts(nextTicket);
        writers.forOverlapping(span, conflicts);
        return conflicts.oldest == nextTicket;
    }

    /** Tickets held or waiting. */
    public int size() {
        return queue.size();
    }
}
