package io.biplane.sqlserver.transaction;

import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.RowPart;
import io.biplane.sql.exec.ScanPage;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A transaction's writes until it commits, and what its own reads see of them. Owned by the
 * transaction.
 */
final class WriteBuffer {
    /**
     * What is to become of one key.
     *
     * @param parts if there are any, only they count of the value
     */
    private record Write(Optional<byte[]> value, boolean mustBeAbsent, List<RowPart> parts) {
        Write(Optional<byte[]> value, boolean mustBeAbsent) {
            this(value, mustBeAbsent, List.of());
        }

        boolean isWhole() {
            return parts.isEmpty();
        }

        Optional<byte[]> over(Key key, Optional<byte[]> stored) {
            Optional<byte[]> row = isWhole() ? value : stored;
            for (RowPart part : parts) {
                row = row.map(onto -> part.copy(key, value.orElseThrow(), onto));
            }
            return row;
        }
    }

    /** What a write has replaced; empty if the key was not in the buffer. */
    private record Undo(Key key, Optional<Write> before) {}

    /** A state to return to. */
    record Mark(int undoCount, Optional<Key> insertClash) {}

    /**
     * Our choice: twice what a statement may hold by default. CockroachDB writes a full buffer out
     * as intents, which needs sequence numbers.
     */
    private static final long BYTES_MAX = 128L << 20;

    /** The objects around one key and value, on a JVM with compressed pointers. */
    private static final int WRITE_OVERHEAD_BYTES = 128;

    private final TreeMap<Key, Write> writes = new TreeMap<>();
    /** First key inserted over a value written by this very transaction. */
    private Optional<Key> insertClash = Optional.empty();

    /** Oldest first; empty while no mark is held. */
    private final List<Undo> undo = new ArrayList<>();

    /** The keys written since the last {@link #mark} or {@link #takeFresh}. */
    private final List<Key> fresh = new ArrayList<>();

    /** Whether a key was written, even again, since the last {@link #mark}. */
    private boolean hasWritten;

    private int markCount;
    /** Of the writes, and of the replaced ones that {@link #undo} keeps. */
    private long heldBytes;

    /** From here until {@link #release}, writes can be undone. */
    Mark mark() {
        markCount++;
        hasWritten = false;
        fresh.clear();
        return new Mark(undo.size(), insertClash);
    }

    /** Called once for each mark. */
    void release() {
        if (--markCount == 0) {
            undo.forEach(step ->
                    step.before().ifPresent(old -> heldBytes -= bytes(step.key(), old)));
            undo.clear();
        }
    }

    /** Undoes the writes since {@code mark}, and returns their keys. */
    List<Key> rollBackTo(Mark mark) {
        List<Key> keys = new ArrayList<>();
        while (undo.size() > mark.undoCount()) {
            Undo step = undo.remove(undo.size() - 1);
            heldBytes -= bytes(step.key(), writes.remove(step.key()));
            step.before().ifPresent(old -> writes.put(step.key(), old));
            keys.add(step.key());
        }
        insertClash = mark.insertClash();
        return keys;
    }

    /** Fails with 53400, and changes nothing, if the buffer is full. */
    private void set(Key key, Write write) {
        if (heldBytes + bytes(key, write) > BYTES_MAX) {
            throw SqlError.of(
                            SqlState.CONFIGURATION_LIMIT_EXCEEDED,
                            "the transaction has exceeded its write buffer of " + (BYTES_MAX >> 20)
                                    + " MiB")
                    .hint("Write the rows in several smaller transactions.")
                    .toException();
        }
        Write before = writes.put(key, write);
        heldBytes += bytes(key, write);
        hasWritten = true;
        if (before == null || !before.isWhole()) {
            fresh.add(key);
        }
        if (markCount > 0) {
            undo.add(new Undo(key, Optional.ofNullable(before)));
        } else if (before != null) {
            heldBytes -= bytes(key, before);
        }
    }

    private static long bytes(Key key, Write write) {
        return (long) WRITE_OVERHEAD_BYTES
                + key.length()
                + (write.value().isPresent() ? write.value().get().length : 0);
    }

    /**
     * The keys that have entered the buffer since the last call or mark and are still there, in the
     * order of their writes.
     */
    List<Key> takeFresh() {
        List<Key> keys = fresh.stream().filter(writes::containsKey).distinct().toList();
        fresh.clear();
        return keys;
    }

    boolean hasWritten() {
        return hasWritten;
    }

    /** Whether all keys pass that are written as a whole. */
    boolean allMatch(Predicate<Key> test) {
        return writes.entrySet().stream()
                .allMatch(write -> !write.getValue().isWhole() || test.test(write.getKey()));
    }

    /** The bits of the parts that are written of a key; 0 if it is written as a whole, or not. */
    long parts(Key key) {
        Write write = writes.get(key);
        return write == null
                ? 0
                : write.parts().stream().mapToLong(RowPart::bits).reduce(0, (a, b) -> a | b);
    }

    /** A key as this transaction sees it, given what storage has. */
    Optional<byte[]> over(Key key, Optional<byte[]> stored) {
        Write write = writes.get(key);
        return write == null ? stored : write.over(key, stored);
    }

    boolean isEmpty() {
        return writes.isEmpty();
    }

    int keys() {
        return writes.size();
    }

    long keyBytes() {
        long bytes = 0;
        for (Key key : writes.keySet()) {
            bytes += key.length();
        }
        return bytes;
    }

    /** For each key, whether it is deleted. */
    SortedMap<Key, Boolean> deletesByKey() {
        SortedMap<Key, Boolean> deletes = new TreeMap<>();
        writes.forEach((key, write) -> deletes.put(key, write.value().isEmpty()));
        return deletes;
    }

    /** Whether a read of the key is answered from here. */
    boolean covers(Key key) {
        Write write = writes.get(key);
        return write != null && write.isWhole();
    }

    boolean hasWriteIn(Span span) {
        return !writes.subMap(span.start(), span.end()).isEmpty();
    }

    boolean hasValueIn(Span span) {
        return writes.subMap(span.start(), span.end()).values().stream()
                .anyMatch(write -> write.value().isPresent());
    }

    Optional<byte[]> value(Key key) {
        return writes.get(key).value();
    }

    Optional<Key> insertClash() {
        return insertClash;
    }

    void put(Key key, byte[] value) {
        Write before = writes.get(key);
        boolean mustBeAbsent = before != null && before.mustBeAbsent();
        set(key, new Write(Optional.of(value), mustBeAbsent));
    }

    /** Writes one part of a row that is not written as a whole. */
    void put(Key key, byte[] value, RowPart part) {
        List<RowPart> parts =
                new ArrayList<>(writes.containsKey(key) ? writes.get(key).parts() : List.of());
        if ((parts(key) & part.bits()) != part.bits()) {
            parts.add(part);
        }
        set(key, new Write(Optional.of(value), false, parts));
    }

    /**
     * A key written here before exists, unless it was deleted here; otherwise storage decides at
     * commit.
     */
    void insert(Key key, byte[] value) {
        Write before = writes.get(key);
        if (before != null && before.value().isPresent() && insertClash.isEmpty()) {
            insertClash = Optional.of(key);
        }
        boolean mustBeAbsent = before == null || before.mustBeAbsent();
        set(key, new Write(Optional.of(value), mustBeAbsent));
    }

    void delete(Key key) {
        Write before = writes.get(key);
        boolean mustBeAbsent = before != null && before.mustBeAbsent();
        set(key, new Write(Optional.empty(), mustBeAbsent));
    }

    /** The batch's writes in key order. */
    List<KvRequest> requests() {
        List<KvRequest> requests = new ArrayList<>(writes.size());
        for (Map.Entry<Key, Write> entry : writes.entrySet()) {
            Write write = entry.getValue();
            if (write.value().isEmpty()) {
                requests.add(new KvRequest.Delete(entry.getKey()));
            } else if (write.mustBeAbsent()) {
                requests.add(
                        new KvRequest.PutIfAbsent(entry.getKey(), write.value().get()));
            } else {
                requests.add(new KvRequest.Put(entry.getKey(), write.value().get()));
            }
        }
        return requests;
    }

    /**
     * What storage gave for a scan.
     *
     * @param asked the whole span
     * @param covered the part of it that the rows are all of
     */
    record Page(
            Span asked, Span covered, List<KvResponse.Row> rows, int maxRows, boolean reverse) {}

    /** The part of a span that a page with that resume key is all of. */
    static Span covered(Span span, Optional<Key> resume, boolean reverse) {
        if (resume.isEmpty()) {
            return span;
        }
        return reverse ? new Span(resume.get(), span.end()) : new Span(span.start(), resume.get());
    }

    /** The page as it came, for who has no writes. */
    static ScanPage page(Page page) {
        List<ScanPage.Pair> pairs = new ArrayList<>(page.rows().size());
        for (KvResponse.Row row : page.rows()) {
            pairs.add(new ScanPage.Pair(row.key(), row.value()));
        }
        return new ScanPage(pairs, rest(page));
    }

    /** The page with this transaction's own writes laid over it. */
    ScanPage overlay(Page page) {
        ScanPage stored = page(page);
        List<ScanPage.Pair> pairs = new ArrayList<>(stored.rows());
        Comparator<Key> order =
                page.reverse() ? Comparator.reverseOrder() : Comparator.naturalOrder();
        NavigableMap<Key, Write> own =
                writes.subMap(page.covered().start(), true, page.covered().end(), false);
        (page.reverse() ? own.descendingMap() : own).forEach((key, write) -> {
            int index = Collections.binarySearch(
                    pairs,
                    new ScanPage.Pair(key, new byte[0]),
                    Comparator.comparing(ScanPage.Pair::key, order));
            Optional<byte[]> before = index < 0
                    ? Optional.empty()
                    : Optional.of(pairs.remove(index).value());
            write.over(key, before)
                    .ifPresent(row ->
                            pairs.add(index < 0 ? -index - 1 : index, new ScanPage.Pair(key, row)));
        });
        return pairs.size() > page.maxRows()
                ? new ScanPage(
                        pairs.subList(0, page.maxRows()),
                        rest(page, pairs.get(page.maxRows() - 1).key()))
                : new ScanPage(pairs, stored.resume());
    }

    /** What is left behind the last row when own rows made the page too long. */
    private static Optional<Span> rest(Page page, Key last) {
        return page.reverse()
                ? nonEmpty(page.asked().start(), last)
                : nonEmpty(last.next(), page.asked().end());
    }

    /** What storage left. */
    private static Optional<Span> rest(Page page) {
        return page.reverse()
                ? nonEmpty(page.asked().start(), page.covered().start())
                : nonEmpty(page.covered().end(), page.asked().end());
    }

    private static Optional<Span> nonEmpty(Key start, Key end) {
        return start.compareTo(end) < 0 ? Optional.of(new Span(start, end)) : Optional.empty();
    }
}
