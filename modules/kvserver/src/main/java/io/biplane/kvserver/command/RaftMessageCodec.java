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
        out.u8(kind(message))
                .varint(message.from().value())
                .varint(message.to().value())
                .varint(message.term());
        if (message instanceof AppendRequest append) {
            writeAppend(out, append);
        } else if (message instanceof Heartbeat beat) {
            out.varint(beat.commitIndex())
                    .varint(beat.readSequence())
                    .signedVarint(beat.sentAtNanos())
                    .bool(beat.isQuiesce());
        } else if (message instanceof HeartbeatReply reply) {
            out.varint(reply.readSequence()).signedVarint(reply.sentAtNanos());
        } else if (message instanceof AppendReply reply) {
            out.varint(reply.matchIndex());
        } else if (message instanceof AppendRejection rejection) {
            out.varint(rejection.rejectedIndex())
                    .varint(rejection.hintIndex())
                    .varint(rejection.hintTerm());
        } else if (message instanceof ReadIndexRequest request) {
            out.varint(request.requestId());
        } else if (message instanceof ReadIndexReply reply) {
            out.varint(reply.requestId()).varint(reply.index());
        } else if (message instanceof FortifyReply reply) {
            out.varint(reply.epoch());
        } else {
            writeVote(out, message);
        }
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

    private static void writeVote(ByteWriter out, RaftMessage message) {
        if (message instanceof PreVoteRequest request) {
            out.varint(request.lastLogIndex()).varint(request.lastLogTerm());
        } else if (message instanceof PreVoteReply reply) {
            out.bool(reply.granted());
            write(out, reply.known());
        } else if (message instanceof VoteRequest request) {
            out.varint(request.lastLogIndex())
                    .varint(request.lastLogTerm())
                    .bool(request.isTransfer());
        } else if (message instanceof VoteReply reply) {
            out.bool(reply.granted());
            write(out, reply.known());
        }
    }

    private static void write(ByteWriter out, CommittedEntry known) {
        out.varint(known.index()).varint(known.term());
    }

    private static int kind(RaftMessage message) {
        if (message instanceof AppendRequest) {
            return APPEND_REQUEST;
        } else if (message instanceof AppendReply) {
            return APPEND_REPLY;
        } else if (message instanceof Heartbeat) {
            return HEARTBEAT;
        } else if (message instanceof HeartbeatReply) {
            return HEARTBEAT_REPLY;
        } else if (message instanceof AppendRejection) {
            return APPEND_REJECTION;
        } else if (message instanceof PreVoteRequest) {
            return PRE_VOTE_REQUEST;
        } else if (message instanceof PreVoteReply) {
            return PRE_VOTE_REPLY;
        } else if (message instanceof VoteRequest) {
            return VOTE_REQUEST;
        } else if (message instanceof VoteReply) {
            return VOTE_REPLY;
        } else if (message instanceof ReadIndexRequest) {
            return READ_INDEX_REQUEST;
        } else if (message instanceof ReadIndexReply) {
            return READ_INDEX_REPLY;
        } else if (message instanceof TimeoutNow) {
            return TIMEOUT_NOW;
        } else if (message instanceof Fortify) {
            return FORTIFY;
        } else if (message instanceof FortifyReply) {
            return FORTIFY_REPLY;
        } else if (message instanceof Defortify) {
            return DEFORTIFY;
        } else if (message instanceof Wake) {
            return WAKE;
        } else if (message instanceof CommitRequest) {
            return COMMIT_REQUEST;
        } else if (message instanceof InstallSnapshot) {
            throw new InvariantViolation("a snapshot travels in parts, not as a message");
        }
        throw InvariantViolation.noCase(message);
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
