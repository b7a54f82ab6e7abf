package io.biplane.kv.route;

import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Requests under way and those given up whose answer may still come. Pure bookkeeping. */
final class Attempts {
    /**
     * One message to a replica.
     *
     * @param target the node asked
     * @param mayProxy whether that node may pass it on to the leaseholder
     */
    record Attempt(
            long id,
            long partialId,
            RangeId range,
            NodeId target,
            long sentAtNanos,
            boolean mayProxy) {}

    private final TreeMap<Long, Attempt> open = new TreeMap<>();
    private final TreeMap<Long, Attempt> givenUp = new TreeMap<>();

    /** Ids of the attempts of each partial batch that is not forgotten; some may be over. */
    private final TreeMap<Long, List<Long>> byPartial = new TreeMap<>();

    void add(Attempt attempt) {
        List<Long> ids =
                byPartial.computeIfAbsent(attempt.partialId(), first -> new ArrayList<>(1));
        ids.removeIf(id -> find(id).isEmpty());
        ids.add(attempt.id());
        open.put(attempt.id(), attempt);
    }

    /**
     * The attempt an answer belongs to, which is over now; empty when nobody waits for it any more.
     */
    Optional<Attempt> answered(long attemptId) {
        Attempt attempt = open.remove(attemptId);
        return Optional.ofNullable(attempt != null ? attempt : givenUp.remove(attemptId));
    }

    /** The attempt, if somebody still waits for it or knows its answer when it comes late. */
    Optional<Attempt> find(long attemptId) {
        Attempt attempt = open.get(attemptId);
        return Optional.ofNullable(attempt != null ? attempt : givenUp.get(attemptId));
    }

    /** Stops waiting for an attempt, but knows its answer when it comes late. */
    void giveUp(Attempt attempt) {
        open.remove(attempt.id());
        givenUp.put(attempt.id(), attempt);
    }

    /** Forgets all attempts of a partial batch that is over. */
    void forget(long partialId) {
        for (Long id : byPartial.getOrDefault(partialId, List.of())) {
            open.remove(id);
            givenUp.remove(id);
        }
        byPartial.remove(partialId);
    }

    /** Whether some attempt of the partial batch is under way. */
    boolean isOpenFor(long partialId) {
        return byPartial.getOrDefault(partialId, List.of()).stream().anyMatch(open::containsKey);
    }

    /** Whether the attempt is under way. */
    boolean isOpen(long attemptId) {
        return open.containsKey(attemptId);
    }

    /** Those under way, oldest first. */
    Collection<Attempt> open() {
        return Collections.unmodifiableCollection(open.values());
    }

    /** The attempts under way to a node, oldest first. */
    List<Attempt> to(NodeId node) {
        List<Attempt> found = new ArrayList<>();
        for (Attempt attempt : open.values()) {
            if (attempt.target().equals(node)) {
                found.add(attempt);
            }
        }
        return found;
    }
}
