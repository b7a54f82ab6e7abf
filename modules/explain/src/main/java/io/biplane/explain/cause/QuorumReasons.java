package io.biplane.explain.cause;

import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.Cause.Kind;
import io.biplane.testbed.detail.OperationPath.Part;
import io.biplane.testbed.detail.OperationPath.Step;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.FaultWindow.Action;
import io.biplane.testbed.result.FaultWindow.Subject;
import io.biplane.testbed.result.Lane;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds what kept a Raft group from having a leader. The fault that ends a lease costs an election;
 * where an outage is longer, others have often left no quorum to hold one.
 */
final class QuorumReasons {
    /** A loop of kills has dozens. Our choice. */
    private static final int STEPS_MAX = 4;

    private final Troubles troubles;

    QuorumReasons(Troubles troubles) {
        this.troubles = troubles.withoutServers();
    }

    /**
     * What keeps a voter from taking part for a time, or two from hearing each other.
     *
     * @param voters one, or the two ends of a link
     * @param why what it is, and its step if it has one
     */
    private record Obstacle(List<String> voters, long fromNanos, long untilNanos, List<Cause> why) {
        boolean isAt(long nanos) {
            return fromNanos <= nanos && nanos < untilNanos;
        }

        boolean isOfMachine() {
            return voters.size() == 1;
        }

        /** A voter that is away does not even hear itself. */
        boolean parts(String one, String other) {
            return List.of(one, other).containsAll(voters);
        }
    }

    /**
     * The faults that together left too few voters in touch during a gap, each for a second or
     * more.
     *
     * @param told what is said of the gap already; its steps are not told again
     */
    List<Cause> of(LeaseGap gap, List<Cause> told) {
        TreeSet<Long> changes = new TreeSet<>(List.of(gap.fromNanos(), gap.untilNanos()));
        changes.addAll(troubles.voters().changes(gap.range(), gap.fromNanos(), gap.untilNanos()));
        List<Obstacle> all = obstacles(
                gap,
                changes.headSet(gap.untilNanos()).stream()
                        .flatMap(at -> troubles.voters().of(gap.range(), at).stream())
                        .distinct()
                        .toList());
        all.forEach(one -> changes.addAll(List.of(one.fromNanos(), one.untilNanos())));
        Map<Obstacle, Long> nanosOf = new LinkedHashMap<>();
        for (long at : changes.subSet(gap.fromNanos(), gap.untilNanos())) {
            List<String> voters = troubles.voters().of(gap.range(), at);
            List<Obstacle> now = all.stream()
                    .filter(one -> one.isAt(at) && voters.containsAll(one.voters()))
                    .toList();
            for (Obstacle one : againstQuorum(voters, now)) {
                nanosOf.merge(one, changes.higher(at) - at, Long::sum);
            }
        }
        List<Cause> more = longest(nanosOf, told).stream()
                .flatMap(one -> one.why().stream())
                .toList();
        if (more.isEmpty()
                || Chains.inTurn(told, more).stream()
                        .anyMatch(cause -> cause.kind() == Kind.QUORUM)) {
            return more;
        }
        long from = Math.max(gap.fromNanos(), more.get(0).atNanos());
        return Chains.inTurn(
                List.of(new Cause(Kind.QUORUM, from, "too few of its replicas reached each other")),
                more);
    }

    /**
     * Of those with a step that is not told yet; one of each step, the earliest first. Of short
     * faults of one machine or link that are long together, one stands for all.
     */
    private static List<Obstacle> longest(Map<Obstacle, Long> nanosOf, List<Cause> told) {
        List<Obstacle> untold = nanosOf.keySet().stream()
                .filter(one -> Chains.addsStep(one.why(), told) || isOfSnapshot(one))
                .sorted(Comparator.comparing(nanosOf::get, Comparator.reverseOrder()))
                .toList();
        Map<List<String>, Long> briefly = new LinkedHashMap<>();
        Map<Cause, Obstacle> byStep = new LinkedHashMap<>();
        for (Obstacle one : untold) {
            long nanos = nanosOf.get(one);
            long before = briefly.getOrDefault(one.voters(), 0L);
            if (nanos < Reasons.TOLD_NANOS_MIN) {
                briefly.put(one.voters(), before + nanos);
            }
            if (before < Reasons.TOLD_NANOS_MIN && before + nanos >= Reasons.TOLD_NANOS_MIN) {
                byStep.putIfAbsent(one.why().get(one.why().size() - 1), one);
            }
        }
        return byStep.values().stream()
                .limit(STEPS_MAX)
                .sorted(Comparator.comparingLong(Obstacle::fromNanos))
                .toList();
    }

    /** A large one takes long with no step to blame. */
    private static boolean isOfSnapshot(Obstacle one) {
        return one.why().get(0).kind() == Kind.QUORUM;
    }

    /** Those that make a difference; none if a voter hears from a quorum all the same. */
    private static List<Obstacle> againstQuorum(List<String> voters, List<Obstacle> now) {
        List<Obstacle> away = now.stream().filter(Obstacle::isOfMachine).toList();
        List<Obstacle> cuts = now.stream().filter(one -> !one.isOfMachine()).toList();
        if (!hasQuorum(voters, away)) {
            return away;
        }
        if (!hasQuorum(voters, cuts)) {
            return cuts;
        }
        List<String> out = away.stream().map(one -> one.voters().get(0)).toList();
        return hasQuorum(voters, now)
                ? List.of()
                : now.stream()
                        .filter(one -> one.isOfMachine() || Collections.disjoint(one.voters(), out))
                        .toList();
    }

    private static boolean hasQuorum(List<String> voters, List<Obstacle> obstacles) {
        return voters.stream()
                .mapToLong(voter -> voters.stream()
                        .filter(peer -> obstacles.stream().noneMatch(one -> one.parts(voter, peer)))
                        .count())
                .anyMatch(heard -> 2 * heard > voters.size());
    }

    private List<Obstacle> obstacles(LeaseGap gap, List<String> voters) {
        List<Obstacle> all = new ArrayList<>();
        String rangeId = troubles.voters().idOf(gap.range(), gap.fromNanos());
        for (int i = 0; i < voters.size(); i++) {
            String voter = voters.get(i);
            absences(voter, gap)
                    .forEach(away -> all.add(new Obstacle(
                            List.of(voter),
                            away.fromNanos(),
                            away.untilNanos(),
                            troubles.withStep(voter, away))));
            // It may vote, but no lease is committed by it.
            troubles.facts()
                    .snapshots()
                    .to(voter, rangeId, gap.fromNanos(), gap.untilNanos())
                    .forEach(snapshot -> all.add(new Obstacle(
                            List.of(voter),
                            snapshot.fromNanos(),
                            snapshot.untilNanos(),
                            troubles.withStep(snapshot))));
            troubles.timeline()
                    .naming(voter, Subject.ACTOR)
                    .filter(step -> FaultWindows.stallsReplica(step, gap.range()))
                    .forEach(step -> all.add(ofStep(
                            step,
                            List.of(voter),
                            Kind.LEADERSHIP,
                            voter + "'s replica was stuck")));
            for (String peer : voters.subList(i + 1, voters.size())) {
                troubles.timeline()
                        .between(voter, peer)
                        .filter(step -> step.lasting()
                                && step.action().delayNanos() >= LapseReasons.RENEWAL_NANOS
                                && FaultWindows.isInForce(step, gap.fromNanos(), gap.untilNanos()))
                        .forEach(step -> all.add(cut(voter, peer, step)));
            }
        }
        return all;
    }

    private Stream<Trouble> absences(String voter, LeaseGap gap) {
        long placedNanos = troubles.voters().sinceNanos(gap.range(), gap.fromNanos());
        return Stream.concat(
                troubles
                        .facts()
                        .withoutReplica(voter, placedNanos, gap.fromNanos(), gap.untilNanos())
                        .stream(),
                troubles.conditions(voter, gap.fromNanos(), gap.untilNanos()).stream()
                        .filter(found -> found.kind() == Kind.PAUSE || found.kind() == Kind.DISK)
                        // What befalls the machine behind a wipe befalls another node.
                        .filter(found -> troubles.facts()
                                .wiped(voter, placedNanos, found.fromNanos())
                                .isEmpty())
                        .filter(found -> troubles.delayNanos(found) >= LapseReasons.RENEWAL_NANOS));
    }

    private static Obstacle cut(String one, String other, FaultWindow step) {
        String how = step.action().delayNanos() == Action.STOPS ? " was cut" : " was slow";
        String what = "the link between " + one + " and " + other + how;
        return ofStep(step, List.of(one, other), Kind.NETWORK, what);
    }

    private static Obstacle ofStep(FaultWindow step, List<String> voters, Kind kind, String what) {
        long from = step.fromNanos();
        Cause own = new Cause(kind, from, what + " from " + Troubles.seconds(from) + " on");
        return new Obstacle(
                voters,
                from,
                step.endNanos(Long.MAX_VALUE),
                List.of(own, FaultWindows.cause(step)));
    }

    /**
     * What befell the leader for which a holder's writes wait, or the last one if there is none.
     */
    List<Cause> ofLeader(Step wait) {
        return troubles.lanes().stream()
                .filter(lane ->
                        lane.kind() == Lane.Kind.LEADER && lane.subject().equals(wait.about()))
                .flatMap(lane -> lane.segments().stream())
                .filter(led -> led.fromNanos() <= wait.fromNanos())
                .max(Comparator.comparingLong(Lane.Segment::fromNanos))
                .filter(led -> !led.value().equals(wait.host()))
                .flatMap(led -> troubles.graveCondition(
                                led.value(), since(led, wait), Kind.PROCESS_DOWN)
                        .map(found -> troubles.withStep(
                                led.untilNanos() < wait.fromNanos()
                                        ? led.value() + ", which had led it,"
                                        : led.value(),
                                found)))
                .orElse(List.of());
    }

    /** The wait as one for a replica, and from the end of a leadership on if that came before. */
    private static Step since(Lane.Segment led, Step wait) {
        return new Step(
                Part.QUORUM,
                wait.host(),
                wait.about(),
                Math.min(led.untilNanos(), wait.fromNanos()),
                wait.untilNanos(),
                wait.isOwn(),
                List.of());
    }
}
