package io.biplane.testbed.workload;

import io.biplane.base.random.SimRandom;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What the clients of a load do. One instance serves all clients of one load, on one thread, and
 * keeps nothing that changes: what a client does is drawn from the stream it is given, which is its
 * own and comes from the run's seed.
 */
public interface Workload {
    /**
     * Statements that make the tables, run once before the load. The first table is the one that
     * steps call as the load: {@code leaseholder(main.kv)}.
     */
    List<String> schema();

    /** The database that its clients use; empty for the default one. */
    default Optional<String> database() {
        return Optional.empty();
    }

    /** Statements that put the first rows in, run once after the schema. */
    default List<ClientOperation> initialRows() {
        return List.of();
    }

    /**
     * Draws the next operation of a client.
     *
     * @param client the client's number, 0 and up
     * @param number how many operations this client began before
     */
    ClientOperation next(int client, long number, SimRandom random);

    /**
     * How long a client thinks between an answer and its next operation, in virtual time. Loads of
     * the open model do not ask: their operations are due at a rate.
     *
     * @param number how many operations this client began before
     */
    default Duration pause(int client, long number, SimRandom random) {
        return Duration.ZERO;
    }

    /**
     * Reads of one statement each that look at the final state once all clients have stopped; their
     * answers go to the checks.
     */
    default List<ClientOperation> finalReads() {
        return List.of();
    }

    /**
     * Whether the final reads are the pages of one query, in order. None is read behind one that is
     * empty or fails.
     */
    default boolean readsInPages() {
        return false;
    }

    /**
     * A workload of the user's of which no operation needs an earlier one of its client, as a
     * payment needs the opening of its account. Shrinking may then leave out any of them; else only
     * a client's last ones.
     */
    interface Independent extends Workload {}
}
