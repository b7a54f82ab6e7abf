package io.biplane.kvserver.invariant;

import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;
import io.biplane.kvserver.command.ProposalId;
import io.biplane.kvserver.command.ReplicatedCommand;
import io.biplane.kvserver.evaluate.Intent;
import io.biplane.kvserver.evaluate.Intents;
import io.biplane.kvserver.evaluate.ReplicatedLocks;
import io.biplane.storage.engine.Version;
import io.biplane.storage.engine.WriteOperation;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks that no write takes effect at or below a timestamp that its range has closed. An intent
 * counts when it is first laid, not when it is moved or resolved. A write that replaces a
 * replicated lock does not count, because followers have seen that.
 */
@NullMarked
final class ClosedStaysClosed {
    /** The highest timestamp that any leaseholder has closed. */
    private Timestamp closed = Timestamp.ZERO;

    /** The highest index of an effective command that any replica has applied. */
    private long appliedIndex;

    /** Ingests of history that have not been applied yet. */
    private final List<ProposalId> exempt = new ArrayList<>();

    void closes(Timestamp at) {
        closed = closed.max(at);
    }

    Timestamp closed() {
        return closed;
    }

    void exempt(ProposalId proposal) {
        exempt.add(proposal);
    }

    /** The first version that an effective command writes too late, at its first application. */
    Optional<Version> lateWrite(long index, ReplicatedCommand command) {
        if (index <= appliedIndex) {
            return Optional.empty();
        }
        appliedIndex = index;
        if (exempt.remove(command.id()) || closed.isZero()) {
            return Optional.empty();
        }
        Set<Key> resolved = new TreeSet<>();
        Set<Key> unlocked = new TreeSet<>();
        command.batch()
                .operations()
                .forEach(
                        operation -> ReplicatedLocks.removedBy(operation).ifPresent(unlocked::add));
        for (WriteOperation operation : command.batch().operations()) {
            Intents.removedBy(operation).ifPresent(resolved::add);
            Optional<Intent> late = Intents.laidBy(operation)
                    .filter(intent -> !intent.isMoved()
                            && !unlocked.contains(intent.key())
                            && !intent.at().isAfter(closed));
            if (late.isPresent()) {
                return Optional.of(
                        Version.tombstone(late.get().key(), late.get().at()));
            }
            if (operation instanceof WriteOperation.Put put
                    && !resolved.contains(put.version().key())
                    && !unlocked.contains(put.version().key())
                    && !put.version().at().isAfter(closed)) {
                return Optional.of(put.version());
            }
        }
        return Optional.empty();
    }
}
