package io.biplane.kvserver.invariant;

import io.biplane.base.key.Timestamp;
import io.biplane.kvserver.command.ProposalId;
import io.biplane.kvserver.command.ReplicatedCommand;
import io.biplane.storage.engine.Version;
import io.biplane.storage.engine.WriteOperation;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks that no write takes effect at or below a timestamp that its range has closed. */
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
        for (WriteOperation operation : command.batch().operations()) {
            if (operation instanceof WriteOperation.Put put
                    && !put.version().at().isAfter(closed)) {
                return Optional.of(put.version());
            }
        }
        return Optional.empty();
    }
}
