package io.biplane.kvserver.command;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.codec.CorruptDataException;
import io.biplane.base.codec.CorruptDataException.Reason;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.raft.ReplicaId;
import io.biplane.raft.log.Entry;
import io.biplane.raft.log.EntrySlice;
import io.biplane.raft.message.RaftMessage;
import io.biplane.raft.message.RaftMessage.AppendRejection;
import io.biplane.raft.message.RaftMessage.AppendReply;
import io.biplane.raft.message.RaftMessage.AppendRequest;
import io.biplane.raft.message.RaftMessage.CommitRequest;
import io.biplane.raft.message.RaftMessage.CommittedEntry;
import io.biplane.raft.message.RaftMessage.Defortify;
import io.biplane.raft.message.RaftMessage.Fortify;
import io.biplane.raft.message.RaftMessage.FortifyReply;
import io.biplane.raft.message.RaftMessage.Heartbeat;
import io.biplane.raft.message.RaftMessage.HeartbeatReply;
import io.biplane.raft.message.RaftMessage.InstallSnapshot;
import io.biplane.raft.message.RaftMessage.PreVoteReply;
import io.biplane.raft.message.RaftMessage.PreVoteRequest;
import io.biplane.raft.message.RaftMessage.ReadIndexReply;
import io.biplane.raft.message.RaftMessage.ReadIndexRequest;
import io.biplane.raft.message.RaftMessage.TimeoutNow;
import io.biplane.raft.message.RaftMessage.VoteReply;
import io.biplane.raft.message.RaftMessage.VoteRequest;
import io.biplane.raft.message.RaftMessage.Wake;

import java.util.List;

/**
 * Bytes of what replicas of a group say to each other: kind, sender, receiver, term, then the
 * fields of the kind. A snapshot is no message here; it travels in parts.
 */
public final class RaftMessageCodec {
    private static final int PRE_VOTE_REQUEST = 1;
    private static final int PRE_VOTE_REPLY = 2;
    private static final int VOTE_REQUEST = 3;
    private static final int VOTE_REPLY = 4;
    private static final int APPEND_REQUEST = 5;
    private static final int APPEND_REPLY = 6;
    private static final int APPEND_REJECTION = 7;
    private static final int HEARTBEAT = 8;
    private static final int HEARTBEAT_REPLY = 9;
    private static final int READ_INDEX_REQUEST = 10;
    private static final int READ_INDEX_REPLY = 11;
    private static final int TIMEOUT_NOW = 12;
    private static final int FORTIFY = 13;
    private static final int FORTIFY_REPLY = 14;
    private static final int DEFORTIFY = 15;
    private static final int WAKE = 16;
    private static final int COMMIT_REQUEST = 17;

    /** Term, index and the kind of an empty payload. */
    private static final int ENTRY_BYTES_MIN = 17;

    private RaftMessageCodec() {}

    /** Writes any message but a snapshot. */
    public static void write(ByteWriter out, RaftMessage message) {
        switch (message) {
            case AppendRequest m -> writeAppend(head(out, APPEND_REQUEST, m), m);
            case AppendReply m -> head(out, APPEND_REPLY, m).varint(m.matchIndex());
            case Heartbeat m ->
                head(out, HEARTBEAT, m)
                        .varint(m.commitIndex())
                        .varint(m.readSequence())
                        .signedVarint(m.sentAtNanos())
                        .bool(m.isQuiesce());
            case HeartbeatReply m ->
                head(out, HEARTBEAT_REPLY, m)
                        .varint(m.readSequence())
                        .signedVarint(m.sentAtNanos());
            case AppendRejection m ->
                head(out, APPEND_REJECTION, m)
                        .varint(m.rejectedIndex())
                        .varint(m.hintIndex())
                        .varint(m.hintTerm());
            case PreVoteRequest m ->
                head(out, PRE_VOTE_REQUEST, m).varint(m.lastLogIndex()).varint(m.lastLogTerm());
            case PreVoteReply m -> write(head(out, PRE_VOTE_REPLY, m).bool(m.granted()), m.known());
            case VoteRequest m ->
                head(out, VOTE_REQUEST, m)
                        .varint(m.lastLogIndex())
                        .varint(m.lastLogTerm())
                        .bool(m.isTransfer());
            case VoteReply m -> write(head(out, VOTE_REPLY, m).bool(m.granted()), m.known());
            case ReadIndexRequest m -> head(out, READ_INDEX_REQUEST, m).varint(m.requestId());
            case ReadIndexReply m ->
                head(out, READ_INDEX_REPLY, m).varint(m.requestId()).varint(m.index());
            case TimeoutNow m -> head(out, TIMEOUT_NOW, m);
            case Fortify m -> head(out, FORTIFY, m);
            case FortifyReply m -> head(out, FORTIFY_REPLY, m).varint(m.epoch());
            case Defortify m -> head(out, DEFORTIFY, m);
            case Wake m -> head(out, WAKE, m);
            case CommitRequest m -> head(out, COMMIT_REQUEST, m);
            case InstallSnapshot _ ->
                throw new InvariantViolation("a snapshot travels in parts, not as a message");
        }
    }

    private static ByteWriter head(ByteWriter out, int kind, RaftMessage message) {
        return out.u8(kind)
                .varint(message.from().value())
                .varint(message.to().value())
                .varint(message.term());
    }

    private static void writeAppend(ByteWriter out, AppendRequest append) {
        out.varint(append.previousIndex())
                .varint(append.previousTerm())
                .varint(append.commitIndex())
                .varint(append.entries().size());
        for (int i = 0; i < append.entries().size(); i++) {
            PayloadCodec.write(out, append.entries().get(i));
        }
    }

    private static void write(ByteWriter out, CommittedEntry known) {
        out.varint(known.index()).varint(known.term());
    }

    /** Reads what {@link #write(ByteWriter, RaftMessage)} wrote. */
    public static RaftMessage read(ByteReader in) {
        int kind = in.u8();
        ReplicaId from = new ReplicaId(in.varint());
        ReplicaId to = new ReplicaId(in.varint());
        long term = in.varint();
        return switch (kind) {
            case PRE_VOTE_REQUEST -> new PreVoteRequest(from, to, term, in.varint(), in.varint());
            case PRE_VOTE_REPLY -> new PreVoteReply(from, to, term, in.bool(), readKnown(in));
            case VOTE_REQUEST ->
                new VoteRequest(from, to, term, in.varint(), in.varint(), in.bool());
            case VOTE_REPLY -> new VoteReply(from, to, term, in.bool(), readKnown(in));
            case APPEND_REQUEST -> readAppend(in, from, to, term);
            case APPEND_REPLY -> new AppendReply(from, to, term, in.varint());
            case APPEND_REJECTION ->
                new AppendRejection(from, to, term, in.varint(), in.varint(), in.varint());
            case HEARTBEAT ->
                new Heartbeat(
                        from, to, term, in.varint(), in.varint(), in.signedVarint(), in.bool());
            case HEARTBEAT_REPLY ->
                new HeartbeatReply(from, to, term, in.varint(), in.signedVarint());
            case READ_INDEX_REQUEST -> new ReadIndexRequest(from, to, term, in.varint());
            case READ_INDEX_REPLY -> new ReadIndexReply(from, to, term, in.varint(), in.varint());
            case TIMEOUT_NOW -> new TimeoutNow(from, to, term);
            case FORTIFY -> new Fortify(from, to, term);
            case FORTIFY_REPLY -> new FortifyReply(from, to, term, in.varint());
            case DEFORTIFY -> new Defortify(from, to, term);
            case WAKE -> new Wake(from, to, term);
            case COMMIT_REQUEST -> new CommitRequest(from, to, term);
            default ->
                throw new CorruptDataException(Reason.MALFORMED, "no Raft message of kind " + kind);
        };
    }

    private static AppendRequest readAppend(
            ByteReader in, ReplicaId from, ReplicaId to, long term) {
        long previousIndex = in.varint();
        long previousTerm = in.varint();
        long commitIndex = in.varint();
        List<Entry> entries = in.list(ENTRY_BYTES_MIN, () -> PayloadCodec.readEntry(in));
        return new AppendRequest(
                from,
                to,
                term,
                previousIndex,
                previousTerm,
                entries.isEmpty() ? EntrySlice.EMPTY : EntrySlice.of(entries),
                commitIndex);
    }

    private static CommittedEntry readKnown(ByteReader in) {
        return new CommittedEntry(in.varint(), in.varint());
    }
}
