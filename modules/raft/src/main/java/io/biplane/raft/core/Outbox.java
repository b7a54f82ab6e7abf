package io.biplane.raft.core;

import io.biplane.raft.HardState;
import io.biplane.raft.RaftInvariantViolation;
import io.biplane.raft.config.PlantedBug;
import io.biplane.raft.log.EntrySlice;
import io.biplane.raft.log.Snapshot;
import io.biplane.raft.message.RaftMessage;
import io.biplane.raft.port.LogWrite;
import io.biplane.raft.port.RaftObserver;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What leaves: messages that may go now, and messages that wait for a write.
 *
 * <p>A message held back waits for everything that was unwritten when it was made. When nothing new
 * is to be written but a write is under way, it waits for that one.
 */
final class Outbox {
    private final RaftState state;
    /** May go now. */
    private ArrayList<RaftMessage> sendable = new ArrayList<>();
    /** Waits for a write not yet taken. */
    private final ArrayList<RaftMessage> held = new ArrayList<>();
    /** Writes taken and not reported, oldest first. */
    private final ArrayDeque<Outstanding> outstanding = new ArrayDeque<>();

    /** Number of the last write that was handed out, from 1; reports of writes name theirs. */
    private long lastNumber;
    /** The term that a restart would find. */
    private long durableTerm;

    /** A write under way: where it ends, and what waits for it. */
    private record Outstanding(
            LogWrite write, long lastIndex, long lastTerm, ArrayList<RaftMessage> messages) {}

    Outbox(RaftState state, long durableTerm) {
        this.state = state;
        this.durableTerm = durableTerm;
    }

    boolean isEmpty() {
        return sendable.isEmpty();
    }

    /** Sends without waiting for anything. */
    void send(RaftMessage message) {
        sendable.add(message);
    }

    /**
     * Sends once all that this replica holds at present is durable. A message to itself is stepped
     * then.
     */
    void sendAfterWrite(RaftMessage message) {
        if (state.hasUnwritten()) {
            if (skipsWrite(message)) {
                sendable.add(message);
                return;
            }
            held.add(message);
        } else if (!outstanding.isEmpty()) {
            outstanding.getLast().messages().add(message);
        } else {
            sendable.add(message);
        }
    }

    /**
     * Sends a refusal, once the term that it tells is durable. A candidate whose disk hangs raises
     * its term with each timeout and asks nobody for a vote; told that term, the others would give
     * up each campaign of their own. Source: etcd's {@code raft.send}, which lets all replies to
     * votes and appends wait for the write.
     */
    void refuse(RaftMessage refusal) {
        if (refusal.term() > durableTerm) {
            sendAfterWrite(refusal);
        } else {
            send(refusal);
        }
    }

    /** Takes back all that is equal to a message and has not left yet. */
    void withdraw(RaftMessage message) {
        sendable.removeIf(message::equals);
        held.removeIf(message::equals);
        outstanding.forEach(write -> write.messages().removeIf(message::equals));
    }

    /** Whether a planted bug lets this message go before the write. */
    private boolean skipsWrite(RaftMessage message) {
        return (state.has(PlantedBug.ACKNOWLEDGE_BEFORE_DURABLE)
                        && message instanceof RaftMessage.AppendReply)
                || (state.has(PlantedBug.REQUEST_VOTES_BEFORE_WRITE)
                        && message instanceof RaftMessage.VoteRequest);
    }

    /** Hands over the messages that may go. */
    List<RaftMessage> take() {
        if (sendable.isEmpty()) {
            return List.of();
        }
        List<RaftMessage> taken = sendable;
        sendable = new ArrayList<>();
        if (state.observer != RaftObserver.NONE) {
            for (RaftMessage message : taken) {
                if (isPromise(message)) {
                    state.observer.promises(message, state.hardState());
                }
            }
        }
        return taken;
    }

    private static boolean isPromise(RaftMessage message) {
        return message instanceof RaftMessage.AppendReply
                || message instanceof RaftMessage.FortifyReply
                || (message instanceof RaftMessage.VoteReply reply && reply.granted());
    }

    /** Hands out everything unwritten as one write. */
    LogWrite takeWrite() {
        RaftInvariantViolation.check(state.hasUnwritten(), "no write to take");
        Optional<Snapshot> snapshot = state.log.handOutSnapshot();
        EntrySlice entries = state.log.handOut();
        HardState hardState = state.hardState();
        state.hardStateDirty = false;
        state.observer.writes(hardState);
        LogWrite write = new LogWrite(++lastNumber, hardState, entries, snapshot);
        outstanding.add(new Outstanding(
                write, state.log.lastIndex(), state.log.lastTerm(), new ArrayList<>(held)));
        held.clear();
        return write;
    }

    /** Whether a write was taken and not reported. */
    boolean isWriteOutstanding() {
        return !outstanding.isEmpty();
    }

    /** All writes up to {@code number} are durable; returns messages of this replica to itself. */
    List<RaftMessage> persisted(long number) {
        RaftInvariantViolation.check(
                number <= lastNumber, "a write was reported that was never taken");
        List<RaftMessage> toSelf = List.of();
        while (!outstanding.isEmpty() && outstanding.getFirst().write().number() <= number) {
            Outstanding done = outstanding.removeFirst();
            done.write()
                    .snapshot()
                    .ifPresent(snapshot -> state.log.snapshotStable(snapshot.index()));
            durableTerm = done.write().hardState().term();
            // A later write may overwrite entries that a third leader has put back since.
            if (outstanding.isEmpty() || durableTerm == state.term) {
                state.log.stableTo(done.lastIndex(), done.lastTerm());
            }
            state.observer.durable(done.write().hardState(), done.lastIndex(), done.lastTerm());
            for (RaftMessage message : done.messages()) {
                if (message.to().is(state.self)) {
                    toSelf = toSelf.isEmpty() ? new ArrayList<>() : toSelf;
                    toSelf.add(message);
                } else {
                    sendable.add(message);
                }
            }
        }
        return toSelf;
    }
}
