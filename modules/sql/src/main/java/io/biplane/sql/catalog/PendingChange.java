package io.biplane.sql.catalog;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/**
 * The schema change that a table is in the middle of. All of the table's columns and indexes that
 * are not public belong to it: it adds them before it is published, and removes them afterwards.
 * Those of {@code dropped} are never published.
 *
 * @param jobId of the job that runs it; 0 if a session does; or {@link #UNCOMMITTED}
 * @param notNull ids of nullable columns. Before it is published they become NOT NULL, afterwards
 *     they have just stopped to be
 * @param added constraints that the table gets in the phase {@link Phase#VALIDATING}
 * @param validated names of the constraints to validate
 * @param deferred the actions of ALTER TABLE that take effect when it is published, as SQL
 */
@NullMarked
public record PendingChange(
        long jobId,
        Phase phase,
        List<Integer> notNull,
        List<Constraint> added,
        List<String> validated,
        Optional<OtherKey> otherKey,
        List<String> deferred,
        Dropped dropped) {
    /** The job id of a change whose transaction is still open. */
    public static final long UNCOMMITTED = -1;

    private static final int FIRST_FORMAT = 1;
    private static final int FORMAT_WITH_DROPPED = 2;

    /** Ids of the columns and indexes that the transaction of an addition has dropped. */
    public record Dropped(List<Integer> columns, List<Long> indexes) {
        public static final Dropped NONE = new Dropped(List.of(), List.of());
    }

    /** Stored by position. A phase's work begins when all servers have its version. */
    public enum Phase {
        /** New columns and indexes are delete-only. */
        STARTING,
        /** They are write-only, and are filled for the existing rows. */
        BACKFILLING,
        /** Writers enforce the new constraints, and the existing rows are checked. */
        VALIDATING,
        /** The change is published. Dropped columns and indexes are write-only. */
        DROPPING,
        /** They, or the new ones of a change that is rolled back, are delete-only. */
        CLEARING
    }

    /**
     * The primary key that is being added, or that has just been replaced.
     *
     * @param indexId of the unique index that holds whole rows by that key
     * @param secondaryIds the indexes whose entries lead to that key instead of the table's
     */
    public record OtherKey(long indexId, List<Long> secondaryIds) {}

    /** A change that only has columns and indexes to remove. */
    public static PendingChange removing(
            long jobId, Phase phase, List<Integer> notNull, Optional<OtherKey> otherKey) {
        return new PendingChange(
                jobId, phase, notNull, List.of(), List.of(), otherKey, List.of(), Dropped.NONE);
    }

    public PendingChange in(Phase next) {
        return new PendingChange(
                jobId, next, notNull, added, validated, otherKey, deferred, dropped);
    }

    public PendingChange runBy(long job) {
        return new PendingChange(
                job, phase, notNull, added, validated, otherKey, deferred, dropped);
    }

    /** Whether it can still be rolled back. */
    public boolean isAdding() {
        return phase != Phase.DROPPING && phase != Phase.CLEARING;
    }

    boolean rejectsNull(int columnId) {
        return (phase == Phase.VALIDATING || phase == Phase.DROPPING) && notNull.contains(columnId);
    }

    byte[] encode() {
        boolean hasDropped = !dropped.equals(Dropped.NONE);
        ByteWriter out = new ByteWriter(64)
                .u8(hasDropped ? FORMAT_WITH_DROPPED : FIRST_FORMAT)
                .i64(jobId)
                .constant(phase);
        out.list(notNull, id -> out.varint(id)).varBytes(new Constraints(added, false).encode());
        out.list(validated, out::text).bool(otherKey.isPresent());
        otherKey.ifPresent(key -> out.varint(key.indexId()).list(key.secondaryIds(), out::varint));
        out.list(deferred, out::text);
        if (hasDropped) {
            out.list(dropped.columns(), id -> out.varint(id)).list(dropped.indexes(), out::varint);
        }
        return out.toBytes();
    }

    static PendingChange decode(ByteReader in) {
        int format = in.version(FORMAT_WITH_DROPPED);
        return new PendingChange(
                in.i64(),
                in.constant(Phase.values()),
                in.list(in::varint32),
                Constraints.decode(in.varBytes()).all(),
                in.list(in::text),
                in.bool()
                        ? Optional.of(new OtherKey(in.varint(), in.list(in::varint)))
                        : Optional.empty(),
                in.list(in::text),
                format == FIRST_FORMAT
                        ? Dropped.NONE
                        : new Dropped(in.list(in::varint32), in.list(in::varint)));
    }
}
