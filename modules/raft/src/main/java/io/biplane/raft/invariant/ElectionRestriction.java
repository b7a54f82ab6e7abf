package io.biplane.raft.invariant;

import io.biplane.raft.ReplicaId;

import org.jspecify.annotations.NullMarked;

import java.util.Comparator;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * No vote goes to a candidate whose log is less up to date than the voter's (dissertation §3.6.1).
 *
 * <p>The candidate's log is taken from the moment it voted for itself, not from its request: a
 * request may arrive late, or misstate the log.
 */
@NullMarked
final class ElectionRestriction extends SafetyCheck {
    private static final Comparator<LogEnd> UP_TO_DATE =
            Comparator.comparingLong(LogEnd::term).thenComparingLong(LogEnd::index);

    private final TreeMap<Candidacy, LogEnd> candidacies = new TreeMap<>(
            Comparator.comparingLong(Candidacy::term).thenComparing(Candidacy::candidate));

    private record Candidacy(long term, ReplicaId candidate) {}

    private record LogEnd(long term, long index) {}

    @Override
    void termOrVoteChanged(GroupModel group, ReplicaModel replica, long term, ReplicaId vote) {
        Candidacy candidacy = new Candidacy(term, vote);
        LogEnd own = new LogEnd(replica.log.lastTerm(), replica.log.lastIndex());
        if (vote.is(replica.id)) {
            // A replica whose disk lost its vote can stand twice in one term.
            candidacies.merge(candidacy, own, BinaryOperator.maxBy(UP_TO_DATE));
            return;
        }
        LogEnd offered = candidacies.get(candidacy);
        if (offered != null && UP_TO_DATE.compare(offered, own) < 0) {
            throw broken(replica + " votes in term " + term + " for " + vote
                    + ", whose log ends at " + offered.term() + "/" + offered.index());
        }
    }
}
