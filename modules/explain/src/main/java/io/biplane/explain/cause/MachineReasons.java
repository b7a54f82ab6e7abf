package io.biplane.explain.cause;

import static io.biplane.explain.cause.PathWaits.machine;

import io.biplane.explain.path.Losses;
import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.Cause.Kind;
import io.biplane.testbed.detail.OperationPath.Part;
import io.biplane.testbed.detail.OperationPath.Step;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.Lane;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds why a machine was waited for. Of several things that were wrong with it or the way to it,
 * what can hold a request up for so long comes before what cannot.
 */
final class MachineReasons {
    private final Troubles troubles;

    MachineReasons(Troubles troubles) {
        this.troubles = troubles;
    }

    /**
     * Something was wrong with a machine, or with the way to it; else it is said what was waited
     * for.
     */
    List<Cause> of(Step step, Kind usual) {
        String host = machine(step);
        if (host.isEmpty()) {
            return List.of(new Cause(usual, step.fromNanos(), "clients had no session"));
        }
        Optional<List<Cause>> untaken = untaken(step, usual);
        if (untaken.isPresent()) {
            return untaken.get();
        }
        long from = step.fromNanos();
        long until = step.untilNanos();
        String asking = step.part() == Part.RESULT
                ? troubles.clients().stream()
                        .max(Comparator.comparing(clients ->
                                troubles.loss(clients, host, from, until).isPresent()))
                        .orElse(host)
                : step.host();
        // Of all that may be wrong with a machine that does not answer, its end says most.
        Kind preferred = usual == Kind.NETWORK ? Kind.PROCESS_DOWN : usual;
        Optional<Trouble> grave =
                grave(host, step, preferred).filter(found -> !isWithinAStall(found, step));
        Optional<Losses.Stretch> own = troubles.loss(asking, host, from, until)
                // It may have been sent before the stretch that is asked about.
                .or(() -> troubles.lastLoss(asking, host, from)
                        .filter(lost -> step.part() == Part.SEND));
        boolean isCutFirst = own.filter(troubles::isCut)
                .filter(lost ->
                        grave.isEmpty() || lost.fromNanos() < grave.get().fromNanos())
                .isPresent();
        if (grave.isPresent() && !isCutFirst) {
            return befell(step, usual, grave.get());
        }
        Optional<Trouble> slight = troubles.condition(host, step, preferred);
        Optional<List<Cause>> why = own.filter(lost -> isCutFirst)
                .map(lost -> lostBetween(lost, host))
                .or(() -> holdingUp(asking, host, step).map(List::of))
                .or(() -> own.map(lost -> lostBetween(lost, host)))
                .or(() -> stillDelayed(asking, host, step).map(List::of))
                .or(() -> unsent(step));
        // Others of that machine's messages may be lost, too, and what it worked on wait for them.
        Optional<Losses.Stretch> other = otherLoss(host, step);
        boolean isFelt = slight.filter(found -> isMeasured(step) && found.kind() == usual)
                .isPresent();
        if (why.isEmpty()
                && slight.isPresent()
                && (isFelt || other.filter(troubles::isCut).isEmpty())) {
            return befell(step, usual, slight.get());
        }
        boolean isBusy = usual != Kind.PROCESSOR || step.part() == Part.PROCESSOR;
        List<Cause> chain = new ArrayList<>(List.of(new Cause(
                usual, from, (isBusy ? waited(usual) : "requests took long on ") + host)));
        why.or(() -> other.map(lost -> lostBetween(lost, host)))
                // A login may be refused, whatever else is done to its node meanwhile.
                .or(() -> feltIn(step)
                        .step(asking, host, usual == Kind.NETWORK, from, until)
                        .filter(any -> usual != Kind.SESSION)
                        .map(List::of))
                .ifPresent(chain::addAll);
        return chain;
    }

    /** Processors that are slow as well, as under heap pressure, are not why they stand. */
    private Optional<Trouble> grave(String host, Step step, Kind preferred) {
        Optional<Trouble> grave = troubles.graveCondition(host, step, preferred);
        if (preferred != Kind.PROCESSOR) {
            return grave;
        }
        return troubles.graveCondition(host, step, Kind.PAUSE)
                .filter(found -> found.kind() == Kind.PAUSE)
                .or(() -> grave);
    }

    /** Pauses that take less than half of a wait are not its cause if a stall ends it. */
    private boolean isWithinAStall(Trouble found, Step step) {
        long from = step.fromNanos();
        long until = step.untilNanos();
        long pausedNanos = troubles.facts().conditions(found.host(), from, until).stream()
                .filter(still -> still.kind() == Kind.PAUSE)
                .mapToLong(still -> still.nanosWithin(from, until))
                .sum();
        return found.kind() == Kind.PAUSE
                && step.part() != Part.PROCESSOR
                && 2 * pausedNanos < step.nanos()
                && stall(found.host(), step)
                        .filter(stall -> stall.endNanos(Long.MAX_VALUE) <= until)
                        .filter(stall ->
                                2 * FaultWindows.nanosWithin(stall, from, until) > step.nanos())
                        .isPresent();
    }

    /** A delay between two machines, or a stuck actor, that is enough to explain a wait. */
    private Optional<Cause> holdingUp(String asking, String host, Step wait) {
        Stream<FaultWindow> slow = troubles.timeline()
                .between(asking, host)
                .filter(step -> step.action().delayNanos() < FaultWindow.Action.STOPS);
        return FaultWindows.gravest(
                        Stream.concat(stall(host, wait).stream(), slow),
                        wait.fromNanos(),
                        wait.untilNanos())
                .filter(step -> Troubles.isEnough(step.action().delayNanos(), wait))
                .map(FaultWindows::cause);
    }

    /** A request that has not come to the node which is asked may not have left its own. */
    private Optional<List<Cause>> unsent(Step step) {
        Cause held = new Cause(Kind.NETWORK, step.fromNanos(), "they had not left " + step.host());
        return troubles.timeline()
                .stuckSender(step.host(), step.fromNanos(), step.untilNanos())
                .filter(any -> step.part() == Part.ASK)
                .map(why -> List.of(held, why));
    }

    /** What machines have sent each other keeps its delay when that is over. */
    private Optional<Cause> stillDelayed(String asking, String host, Step wait) {
        return troubles.timeline()
                .between(wait.part() == Part.ANSWER ? wait.about() : asking, host)
                .filter(step -> step.action().subject() == FaultWindow.Subject.LATENCY)
                .filter(step -> Troubles.isEnough(step.action().delayNanos(), wait))
                .filter(step -> FaultWindows.isInForce(
                        step, wait.untilNanos() - step.action().delayNanos(), wait.fromNanos()))
                .max(Comparator.comparingLong(FaultWindow::fromNanos))
                .map(FaultWindows::cause);
    }

    private Optional<FaultWindow> stall(String host, Step wait) {
        return FaultWindows.longest(
                feltIn(wait).timeline().naming(host, FaultWindow.Subject.ACTOR),
                wait.fromNanos(),
                wait.untilNanos());
    }

    /** Without what is done to SQL servers, if a replica is waited for. */
    private Troubles feltIn(Step wait) {
        return troubles.isForReplica(wait) ? troubles.withoutServers() : troubles;
    }

    /** The end of the process behind which a machine was starting for a second of a wait. */
    List<Cause> starting(Step step) {
        long from = step.fromNanos();
        long until = step.untilNanos();
        return troubles.facts()
                .untilStarted(machine(step), from, until)
                .filter(down -> down.nanosWithin(from, until) >= Reasons.TOLD_NANOS_MIN)
                .findFirst()
                .map(down -> troubles.withStep("it was starting, as it", down))
                .orElse(List.of());
    }

    /** An answer has left, and what is wrong with the node that has asked keeps it waiting. */
    private Optional<List<Cause>> untaken(Step step, Kind usual) {
        if (step.part() != Part.ANSWER || step.about().isEmpty()) {
            return Optional.empty();
        }
        Cause waited = new Cause(
                usual, step.fromNanos(), "answers waited on their way back to " + step.about());
        Optional<List<Cause>> cut = troubles.loss(
                        step.host(), step.about(), step.fromNanos(), step.untilNanos())
                .filter(troubles::isCut)
                .map(lost -> Chains.inTurn(List.of(waited), lostBetween(lost, step.host())));
        // A cut alone is told with the node that was asked.
        return holdingUp(step.host(), step.about(), step)
                .map(why -> cut.orElse(List.of(waited, why)));
    }

    /** On its way there or back a request waits for no third machine. */
    private Optional<Losses.Stretch> otherLoss(String host, Step step) {
        long from = step.fromNanos();
        long until = step.untilNanos();
        if (step.part() == Part.ANSWER && !step.about().isEmpty()) {
            return troubles.loss(host, step.about(), from, until);
        }
        return step.part() == Part.ASK ? Optional.empty() : troubles.loss(host, from, until);
    }

    /** Whether it is known which part of the machine was waited for. */
    private static boolean isMeasured(Step step) {
        return step.part() == Part.PROCESSOR
                || step.part() == Part.READ
                || step.part() == Part.SYNC;
    }

    private List<Cause> befell(Step step, Kind usual, Trouble found) {
        Kind waited = usual == Kind.SESSION ? usual : waitedFor(found.kind());
        List<Cause> chain = new ArrayList<>();
        chain.add(new Cause(waited, step.fromNanos(), waited(waited) + found.host()));
        chain.addAll(troubles.withStep("it", found));
        if (found.isOfServer()) {
            keepingDown(found, step).ifPresent(chain::add);
        }
        if (found.kind() == Kind.PROCESSOR) {
            lostCores(found.host(), step)
                    .filter(lost -> !chain.contains(lost))
                    .ifPresent(chain::add);
        }
        return chain;
    }

    /** They make the queue for a core, though the processors may have been slow before. */
    private Optional<Cause> lostCores(String host, Step step) {
        long from = step.fromNanos();
        long until = step.untilNanos();
        Stream<FaultWindow> lost = troubles.timeline()
                .naming(host)
                .filter(fault -> fault.action().verb().equals("lose_cores"))
                .filter(fault -> 2 * FaultWindows.nanosWithin(fault, from, until) > step.nanos());
        return FaultWindows.gravest(lost, from, until).map(FaultWindows::cause);
    }

    /** No SQL server is started before each actor of the last one has stopped. */
    private Optional<Cause> keepingDown(Trouble lost, Step step) {
        String own = ".*virtual-clusters(/" + Pattern.quote(lost.virtualCluster()) + "(/.*)?)?";
        return FaultWindows.gravest(
                        troubles.timeline()
                                .naming(lost.host(), FaultWindow.Subject.ACTOR)
                                .filter(stall -> stall.label().matches(own)),
                        Math.max(lost.fromNanos(), step.fromNanos()),
                        Math.min(lost.untilNanos(), step.untilNanos()))
                .map(FaultWindows::cause);
    }

    /** What requests wait for while that is wrong with a machine. */
    private static Kind waitedFor(Kind wrong) {
        return switch (wrong) {
            case PAUSE -> Kind.PROCESSOR;
            case PROCESS_DOWN -> Kind.NETWORK;
            default -> wrong;
        };
    }

    /** Before the name of a machine. */
    static String waited(Kind kind) {
        return switch (kind) {
            case DISK -> "writes waited for the disk of ";
            case PROCESSOR -> "requests waited for the processors of ";
            case SESSION -> "clients had no sessions on ";
            default -> "requests waited for an answer of ";
        };
    }

    /** @param host the one of the two that was waited for */
    List<Cause> lostBetween(Losses.Stretch lost, String host) {
        Cause cause = new Cause(
                Kind.NETWORK,
                lost.fromNanos(),
                "messages from " + lost.from() + " to " + lost.to() + " " + lost.fate() + " from "
                        + Troubles.seconds(lost.fromNanos()) + " on");
        return troubles.withStep(cause, host, lost);
    }

    /**
     * A write is durable on its leaseholder and waits for others: what keeps each of them, or else
     * whatever is wrong with one.
     */
    List<Cause> quorum(Step step) {
        boolean hasMore = troubles.voters().of(step.about(), step.fromNanos()).size() > 3;
        return quorum(
                step,
                "writes to " + step.about() + " waited for "
                        + (hasMore ? "a quorum" : "a second replica"));
    }

    /** Why a command that is no client's took from one instant to another to be applied. */
    List<Cause> commit(String host, String range, long from, long until) {
        Step step = new Step(Part.QUORUM, host, range, from, until, true, List.of());
        String took = "that took until " + Troubles.seconds(until) + " to be committed";
        return troubles.graveCondition(host, step, Kind.DISK)
                .map(found -> Chains.inTurn(
                        List.of(new Cause(Kind.QUORUM, from, took)),
                        troubles.withStep(host, found)))
                .orElseGet(() -> quorum(step, took));
    }

    private List<Cause> quorum(Step step, String waited) {
        List<Cause> chain = List.of(new Cause(Kind.QUORUM, step.fromNanos(), waited));
        List<String> others = troubles.votersBeside(step.host(), step.about(), step.fromNanos());
        List<Cause> kept = List.of();
        for (String node : others) {
            List<Cause> why = keeping(node, step);
            // One step that cuts the leaseholder off from all is told once.
            boolean isTold = why.stream().anyMatch(cause -> cause.kind() == Kind.STEP)
                    && !Chains.addsStep(why, kept);
            kept = isTold ? kept : Chains.inTurn(kept, why);
        }
        if (!kept.isEmpty()) {
            return Chains.inTurn(chain, kept);
        }
        return Chains.inTurn(
                chain,
                troubles.loss(step.host(), others, step.fromNanos(), step.untilNanos())
                        .map(lost -> lostBetween(lost, step.host()))
                        // What the leaseholder sends them goes through its own actors.
                        .or(() -> troubles.timeline()
                                .stuck(
                                        step.host(),
                                        step.about(),
                                        step.fromNanos(),
                                        step.untilNanos(),
                                        step.nanos() / 2)
                                .map(List::of))
                        .or(() -> refusedAmong(step, others))
                        .orElseGet(() -> others.stream()
                                .flatMap(node -> troubles.condition(node, step, Kind.DISK).stream())
                                .flatMap(found -> troubles.withStep(found.host(), found).stream())
                                .toList()));
    }

    /** The messages of Raft carry timestamps, too. */
    private Optional<List<Cause>> refusedAmong(Step step, List<String> followers) {
        long from = step.fromNanos();
        long until = step.untilNanos();
        List<String> refusing = Stream.concat(Stream.of(step.host()), followers.stream())
                .filter(node -> troubles.facts().hasClockRefusal(node, from, until))
                .toList();
        Cause refused = new Cause(
                Kind.CLOCK,
                from,
                "messages between its replicas were refused for their timestamps");
        return troubles.timeline()
                .ofClocks(refusing, from, until)
                .filter(any -> refusing.size() > 1 && refusing.contains(step.host()))
                .map(why -> List.of(refused, why));
    }

    /** What keeps a follower from answering for as long as a write waits. */
    private List<Cause> keeping(String follower, Step step) {
        long from = step.fromNanos();
        String rangeId = troubles.voters().idOf(step.about(), from);
        return troubles.facts()
                .wiped(follower, troubles.voters().sinceNanos(step.about(), from), from)
                .or(() -> troubles.graveCondition(follower, step, Kind.DISK))
                .map(found -> troubles.withStep(follower, found))
                .or(() -> troubles.loss(step.host(), follower, step.fromNanos(), step.untilNanos())
                        .filter(troubles::isCut)
                        .map(lost -> lostBetween(lost, step.host())))
                .or(() -> troubles.facts()
                        .snapshots()
                        .to(follower, rangeId, from, step.untilNanos())
                        .filter(one -> one.nanosWithin(from, step.untilNanos()) >= step.nanos() / 2)
                        .findFirst()
                        .map(troubles::withStep))
                .or(() -> holdingUp(step.host(), follower, step).map(List::of))
                .orElse(List.of());
    }

    /**
     * A holder whose clock is too far off answers, and is not believed; or it believes nobody. So
     * it is with the node that asks it.
     */
    Optional<List<Cause>> untrusted(Step step, Lane.Segment lease) {
        long from = step.fromNanos();
        long until = Math.min(step.untilNanos(), lease.untilNanos());
        String holder = lease.value();
        return wrongClock(holder, "held the lease of " + step.about(), from, until)
                .or(() -> wrongClock(step.host(), "asked for " + step.about(), from, until));
    }

    private Optional<List<Cause>> wrongClock(String host, String role, long from, long until) {
        return troubles.clockStep(host, from, until)
                .filter(since -> troubles.facts().hasClockRefusal(host, from, until))
                .map(since -> troubles.withStep(
                        new Cause(
                                Kind.CLOCK,
                                since,
                                "the clock of " + host + ", which " + role
                                        + ", was so wrong that messages were refused for their timestamps"),
                        host));
    }

    /** Whether a machine was down or starting for most of a wait. */
    boolean wasMostlyStarting(Step step) {
        long from = step.fromNanos();
        long until = step.untilNanos();
        return troubles.facts()
                .untilStarted(machine(step), from, until)
                .anyMatch(down -> down.nanosWithin(from, until)
                        >= Math.max(Reasons.TOLD_NANOS_MIN, step.nanos() / 2));
    }
}
