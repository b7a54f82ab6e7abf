package io.biplane.testbed.cause;

import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.Cause.Kind;
import io.biplane.testbed.detail.OperationPath.Part;
import io.biplane.testbed.detail.OperationPath.Step;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.FaultWindow.Action;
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
    }

    /**
     * The faults that together left too few voters in touch during a gap, each for a second or
     * more.
     *
     * @param told what is said of the gap already; its steps are not told again
     */
    List<Cause> of(LeaseGap gap, List<Cause> told) {
        List<String> voters = troubles.voters().of(gap.range(), gap.fromNanos());
        List<Obstacle> all = obstacles(gap, voters);
        TreeSet<Long> changes = new TreeSet<>(List.of(gap.fromNanos(), gap.untilNanos()));
        all.forEach(one -> changes.addAll(List.of(one.fromNanos(), one.untilNanos())));
        Map<Obstacle, Long> nanosOf = new LinkedHashMap<>();
        for (long at : changes.subSet(gap.fromNanos(), gap.untilNanos())) {
            for (Obstacle one : againstQuorum(voters, all, at)) {
                nanosOf.merge(one, changes.higher(at) - at, Long::sum);
            }
        }
        List<Cause> more = longest(nanosOf, told).stream()
                .flatMap(one -> one.why().stream())
                .toList();
        if (more.isEmpty() || told.stream().anyMatch(cause -> cause.kind() == Kind.QUORUM)) {
            return more;
        }
        long from = Math.max(gap.fromNanos(), more.get(0).atNanos());
        return Chains.inTurn(
                List.of(new Cause(Kind.QUORUM, from, "too few of its replicas reached each other")),
                more);
    }

    /** Of those with a step that is not told yet; one of each step, the earliest first. */
    private static List<Obstacle> longest(Map<Obstacle, Long> nanosOf, List<Cause> told) {
        Map<Cause, Obstacle> byStep = new LinkedHashMap<>();
        nanosOf.keySet().stream()
                .filter(one -> nanosOf.get(one) >= Reasons.TOLD_NANOS_MIN)
                .filter(one -> Chains.addsStep(one.why(), told))
                .sorted(Comparator.comparing(nanosOf::get, Comparator.reverseOrder()))
                .forEach(one -> byStep.putIfAbsent(one.why().get(one.why().size() - 1), one));
        return byStep.values().stream()
                .limit(STEPS_MAX)
                .sorted(Comparator.comparingLong(Obstacle::fromNanos))
                .toList();
    }

    /** What is in the way at an instant; nothing if a voter hears from a quorum all the same. */
    private static List<Obstacle> againstQuorum(List<String> voters, List<Obstacle> all, long at) {
        List<Obstacle> now = all.stream().filter(one -> one.isAt(at)).toList();
        List<String> out = now.stream()
                .filter(one -> one.voters().size() == 1)
                .map(one -> one.voters().get(0))
                .toList();
        List<Obstacle> cuts = now.stream()
                .filter(one -> Collections.disjoint(one.voters(), out))
                .toList();
        List<String> there =
                voters.stream().filter(voter -> !out.contains(voter)).toList();
        for (String voter : there) {
            long heard = there.stream()
                    .filter(peer -> peer.equals(voter)
                            || cuts.stream()
                                    .noneMatch(
                                            cut -> cut.voters().containsAll(List.of(voter, peer))))
                    .count();
            if (2 * heard > voters.size()) {
                return List.of();
            }
        }
        // Where too few are there, their links make no difference.
        boolean areEnough = 2 * there.size() > voters.size();
        return now.stream()
                .filter(one -> one.voters().size() == 1 || areEnough && cuts.contains(one))
                .toList();
    }

    private List<Obstacle> obstacles(LeaseGap gap, List<String> voters) {
        List<Obstacle> all = new ArrayList<>();
        for (int i = 0; i < voters.size(); i++) {
            String voter = voters.get(i);
            absences(voter, gap)
                    .forEach(away -> all.add(new Obstacle(
                            List.of(voter),
                            away.fromNanos(),
                            away.untilNanos(),
                            troubles.withStep(voter, away))));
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
                        .filter(found -> troubles.delayNanos(found) >= LapseReasons.RENEWAL_NANOS));
    }

    private static Obstacle cut(String one, String other, FaultWindow step) {
        String how = step.action().delayNanos() == Action.STOPS ? " was cut" : " was slow";
        Cause link = new Cause(
                Kind.NETWORK,
                step.fromNanos(),
                "the link between " + one + " and " + other + how + " from "
                        + Troubles.seconds(step.fromNanos()) + " on");
        return new Obstacle(
                List.of(one, other),
                step.fromNanos(),
                step.endNanos(Long.MAX_VALUE),
                List.of(link, FaultWindows.cause(step)));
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
