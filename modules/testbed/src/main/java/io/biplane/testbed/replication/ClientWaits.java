package io.biplane.testbed.replication;

import io.biplane.testbed.replication.ClientLedger.Ended;
import io.biplane.testbed.result.StreamCourse.Handover;
import io.biplane.testbed.result.StreamCourse.LostWrite;
import io.biplane.testbed.result.StreamCourse.Outage;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * What the clients saw of a change of primary.
 *
 * @param operations in the order in which they ended
 * @param isByNewPrimary whether an acknowledged operation was answered by the new primary
 */
@NullMarked
record ClientWaits(List<Ended> operations, Predicate<Ended> isByNewPrimary) {
    /** That of the load which waited longest. */
    Optional<Outage> longestOutage(List<String> loads) {
        return loads.stream()
                .flatMap(load -> outage(load::equals).stream())
                .max(Comparator.comparingLong(Outage::nanos));
    }

    /**
     * Time in which no operation was due does not count, so a light load shows no longer wait than
     * it had.
     */
    private Optional<Outage> outage(Predicate<String> isOfLoad) {
        List<Ended> waited = new ArrayList<>();
        long lastAnswerNanos = 0;
        boolean isOver = false;
        for (Ended operation : operations) {
            if (isOver || !isOfLoad.test(operation.load())) {
                continue;
            }
            isOver = !operation.gateway().isEmpty() && isByNewPrimary.test(operation);
            if (isOver || operation.gateway().isEmpty()) {
                waited.add(operation);
            } else {
                waited.clear();
                lastAnswerNanos = operation.doneAtNanos();
            }
        }
        if (waited.isEmpty()) {
            return Optional.empty();
        }
        long firstDueNanos = waited.stream().mapToLong(Ended::dueAtNanos).min().orElseThrow();
        return Optional.of(new Outage(
                Math.max(lastAnswerNanos, firstDueNanos), waited.getLast().doneAtNanos(), isOver));
    }

    /**
     * The RPO. It ends when the old primary failed, as its nodes or its clients show, or else with
     * the request; but not before the last write that was acknowledged and lost.
     *
     * @param downNanos for how long the old primary's cluster had been down at the request
     */
    long rpoNanos(
            long recoveryPointNanos, long requestedAtNanos, long downNanos, List<LostWrite> lost) {
        long silentFromNanos = outage(_ -> true)
                .filter(outage -> outage.untilNanos() >= requestedAtNanos)
                .map(Outage::fromNanos)
                .orElse(requestedAtNanos);
        long untilNanos = lost.stream()
                .mapToLong(LostWrite::acknowledgedAtNanos)
                .reduce(Math.min(requestedAtNanos - downNanos, silentFromNanos), Math::max);
        return Math.max(0, untilNanos - recoveryPointNanos);
    }

    /** @param untilNanos when the next change of primary began */
    Handover handover(long decidedAtNanos, long atNanos, long untilNanos) {
        Map<String, Ended> lastAnswers = new TreeMap<>();
        operations.stream()
                .filter(one -> !one.gateway().isEmpty()
                        && one.sentAtNanos() > atNanos
                        && one.doneAtNanos() < untilNanos)
                .forEach(one -> lastAnswers.put(one.client(), one));
        return new Handover(
                decidedAtNanos,
                atNanos,
                lastAnswers.values().stream().filter(isByNewPrimary.negate()).count());
    }
}
