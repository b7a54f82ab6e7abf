package io.biplane.recovery.restore;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.key.Span;
import io.biplane.recovery.format.Counts;
import io.biplane.sqlserver.bulk.SpanSet;
import io.biplane.sqlserver.record.JobRecord;

import java.util.List;
import java.util.Optional;

/** The progress of a restore job. Mutable. */
final class RestoreState {
    private static final int FORMAT = 1;

    /** The first of the consecutive table ids that the job has reserved. */
    private final long firstTableId;

    /** The keys of the backup that are ingested. */
    private final SpanSet done;

    /** The sum over {@link #done}. */
    private Counts counts;

    /** Whether the ranges are split, and other nodes may be writing. Stored only if true. */
    private boolean isSpread;

    RestoreState(long firstTableId) {
        this(firstTableId, new SpanSet(), Counts.ZERO);
    }

    private RestoreState(long firstTableId, SpanSet done, Counts counts) {
        this.firstTableId = firstTableId;
        this.done = done;
        this.counts = counts;
    }

    /** The state in a job's row; absent before the job has ids, and so before it writes data. */
    static Optional<RestoreState> of(JobRecord job) {
        ByteReader in = new ByteReader(job.progress().state());
        if (in.atEnd()) {
            return Optional.empty();
        }
        in.version(FORMAT);
        RestoreState state = new RestoreState(in.varint(), SpanSet.read(in), Counts.read(in));
        state.isSpread = !in.atEnd() && in.bool();
        return Optional.of(state);
    }

    byte[] encode() {
        ByteWriter out = new ByteWriter(256).varint(FORMAT).varint(firstTableId);
        done.write(out);
        counts.write(out);
        return (isSpread ? out.bool(true) : out).toBytes();
    }

    boolean isSpread() {
        return isSpread;
    }

    void beginSpreading() {
        isSpread = true;
    }

    long firstTableId() {
        return firstTableId;
    }

    Counts counts() {
        return counts;
    }

    List<Span> missing(Span span) {
        return done.missing(span);
    }

    void finish(Span span, Counts ingested) {
        done.add(span);
        counts = counts.plus(ingested);
    }
}
