package io.biplane.kvserver.log;

import io.biplane.base.id.NodeId;
import io.biplane.raft.HardState;
import io.biplane.raft.log.Entry;
import io.biplane.raft.log.EntrySlice;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What the events of a log add up to. Mutable, owned by the log actor; {@link #contents} copies.
 * The deque is the ring buffer: it grows at the end, is cut at either.
 */
final class LogState {
    /** Of the last entry that was cut off at the beginning. */
    private record Position(long index, long term) {}

    private final ArrayDeque<Entry> entries = new ArrayDeque<>();
    /** Term, vote and commit index as last written. */
    private HardState hardState;
    /**
     * Leader whose term this replica supports, as last written; empty when it is bound to nobody.
     */
    private Optional<NodeId> promisedTo;
    /** The entry before the first of {@link #entries}; index 0 while none was cut off. */
    private Position compacted;

    LogState(LogContents contents) {
        hardState = contents.hardState();
        promisedTo = contents.promisedTo();
        compacted = new Position(contents.compactedIndex(), contents.compactedTerm());
        entries.addAll(contents.entries());
    }

    LogContents contents() {
        EntrySlice copy = EntrySlice.of(new ArrayList<>(entries));
        return new LogContents(hardState, promisedTo, compacted.index(), compacted.term(), copy);
    }

    LogState apply(LogEvent event) {
        switch (event) {
            case LogEvent.LogWritten written -> onWritten(written);
            case LogEvent.LogCompacted compacted -> onCompacted(compacted);
        }
        return this;
    }

    private void onWritten(LogEvent.LogWritten written) {
        hardState = written.hardState();
        promisedTo = written.promisedTo();
        List<Entry> appended = written.entries();
        if (appended.isEmpty()) {
            return;
        }
        long last = compacted.index() + entries.size();
        if (written.fromIndex() <= compacted.index() || written.fromIndex() > last + 1) {
            throw new LogGapException("write from " + written.fromIndex() + " onto a log of "
                    + compacted.index() + " to " + last);
        }
        for (long index = last; index >= written.fromIndex(); index--) {
            entries.removeLast();
        }
        entries.addAll(appended);
    }

    private void onCompacted(LogEvent.LogCompacted event) {
        if (event.index() <= compacted.index()) {
            return;
        }
        boolean isPrefix = false;
        while (!entries.isEmpty() && entries.peekFirst().index() <= event.index()) {
            Entry dropped = entries.removeFirst();
            isPrefix = dropped.index() == event.index() && dropped.term() == event.term();
        }
        if (!isPrefix) {
            entries.clear();
        }
        compacted = new Position(event.index(), event.term());
    }
}
