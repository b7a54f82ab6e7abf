package io.biplane.clustered.message;

import akka.actor.typed.ActorRef;

import java.util.List;

/** What the coordinator of a swarm hears. */
public interface ToCoordinator {
    /** What workers tell it. */
    sealed interface Sent extends ToCoordinator, SwarmMessage {}

    /**
     * A worker wants runs to make.
     *
     * @param worker its name, unique and its own for as long as its process lives
     * @param build id of its program
     * @param slots runs it makes at the same time, at least 1
     */
    record Enlist(String worker, String build, int slots, ActorRef<ToWorker> from)
            implements Sent {}

    /**
     * The runs that a worker knows of and has not made; told every few seconds. A lease that it
     * does not know was lost on the way.
     */
    record Holds(String worker, String order, List<Integer> jobs) implements Sent {
        public Holds {
            jobs = List.copyOf(jobs);
        }
    }

    /**
     * A run is over, and this is a part of its result; see {@link ResultParts}. All are told in a
     * row, and again until they are answered by {@link ToWorker.Kept}.
     *
     * @param order the swarm it belongs to
     * @param job its number there
     * @param offset characters of the result before this part
     * @param length those of the whole
     */
    record Ended(String worker, String order, int job, int offset, int length, String text)
            implements Sent {}
}
