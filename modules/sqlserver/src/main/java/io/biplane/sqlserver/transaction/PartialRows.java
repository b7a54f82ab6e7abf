package io.biplane.sqlserver.transaction;

import io.biplane.base.key.Key;
import io.biplane.sql.exec.RowPart;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The rows of which a transaction has locked only some column families. A row is stored as one
 * value, so the commit reads it again and merges those families into it. That read also validates
 * the earlier ones, by their values.
 */
@NullMarked
final class PartialRows {
    /** The part that a commit locks, so that two merges of a row take turns. */
    static final long MERGING = 1L << RowPart.FAMILIES_MAX;

    private record Read(Key key, RowPart part, byte[] stored) {
        boolean holdsFor(byte[] now) {
            return Arrays.equals(part.copy(key, stored, now), part.copy(key, now, now));
        }
    }

    private final List<Read> reads = new ArrayList<>();

    /** The part to which the running statement is narrowed, and the rows that it has read so. */
    private Optional<RowPart> part = Optional.empty();

    private final Set<Key> narrowed = new TreeSet<>();

    void narrowTo(Optional<RowPart> next) {
        part = next;
        narrowed.clear();
    }

    /** The part that a get of these keys locks; empty for whole rows. */
    Optional<RowPart> toLock(List<Key> keys) {
        return part.filter(some -> keys.stream().allMatch(some::isOf));
    }

    /** The part that a put of the key writes; empty for the whole row. */
    Optional<RowPart> toWrite(Key key) {
        return part.filter(_ -> narrowed.contains(key));
    }

    void onRead(Key key, RowPart some, byte[] stored) {
        narrowed.add(key);
        reads.add(new Read(key, some, stored));
    }

    /** The rows that the commit has to read, in order. */
    List<Key> keys() {
        return reads.stream().map(Read::key).distinct().sorted().toList();
    }

    /**
     * Turns the written parts into whole rows.
     *
     * @param stored the values of {@link #keys}
     * @return false if a part has changed since it was read, because its lock was lost
     */
    boolean merge(Map<Key, Optional<byte[]>> stored, WriteBuffer writes) {
        if (!reads.stream()
                .allMatch(read -> stored.getOrDefault(read.key(), Optional.empty())
                        .filter(read::holdsFor)
                        .isPresent())) {
            return false;
        }
        stored.forEach((key, row) -> {
            if (writes.parts(key) != 0) {
                writes.put(key, writes.over(key, row).orElseThrow());
            }
        });
        return true;
    }
}
