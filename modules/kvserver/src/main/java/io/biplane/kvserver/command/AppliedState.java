package io.biplane.kvserver.command;

import io.biplane.base.codec.RecordFormat;
import io.biplane.base.codec.RecordReader;
import io.biplane.base.codec.RecordWriter;
import io.biplane.base.key.Timestamp;

/**
 * How far a replica's rows have come: written in the same batch as the rows, so it is never ahead
 * of or behind them.
 *
 * @param index Raft index of the last entry applied
 * @param term that entry's term
 * @param leaseIndex lease index of the last command that took effect; never falls
 * @param digest folded over every entry applied and whether it took effect; equal on all replicas
 *     at an equal index
 * @param closed the highest closed timestamp of the commands that took effect; zero, and not
 *     stored, while the range does not close timestamps
 */
public record AppliedState(long index, long term, long leaseIndex, long digest, Timestamp closed) {
    /** The state of a range that does not close timestamps. */
    public AppliedState(long index, long term, long leaseIndex, long digest) {
        this(index, term, leaseIndex, digest, Timestamp.ZERO);
    }

    /** The record; see {@link RecordFormat} for the form. */
    public byte[] bytes(int format) {
        RecordWriter out = new RecordWriter(format, 40)
                .number(index)
                .number(term)
                .number(leaseIndex)
                .number(digest);
        return (closed.isZero() ? out : out.timestamp(closed)).toBytes();
    }

    /** Reads a record that is no newer than {@code newest}. */
    public static AppliedState of(byte[] bytes, int newest) {
        RecordReader in = new RecordReader(bytes, newest);
        return new AppliedState(
                in.number(),
                in.number(),
                in.number(),
                in.number(),
                in.atEnd() ? Timestamp.ZERO : in.timestamp());
    }
}
