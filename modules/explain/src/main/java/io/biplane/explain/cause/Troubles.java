package io.biplane.explain.cause;

import io.biplane.explain.path.Losses;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.Cause.Kind;
import io.biplane.testbed.detail.OperationPath;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.FaultWindow.Action;
import io.biplane.testbed.result.FaultWindow.Subject;
import io.biplane.testbed.result.Lane;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Answers what was wrong where and when in one run.
 *
 * @param facts what it told of processes, liveness and Raft
 * @param losses what its network lost
 * @param steps what its timeline did
 * @param lanes who had what, and how machines fared
 * @param voters where its ranges were, by the names that the lanes have
 * @param load whose clients ask; empty: what is wrong for anybody counts
 */
public record Troubles(
        RunFacts facts,
        Losses losses,
        List<FaultWindow> steps,
        List<Lane> lanes,
        Voters voters,
        Optional<String> load) {
    /** A process that was down has had other leases since; a SQL server renews none. */
    private static final Set<Kind> HINDRANCES = EnumSet.of(Kind.PAUSE, Kind.DISK, Kind.PROCESSOR);

    /** A request meets a fault several times: on each way, or behind others. Our choice. */
    private static final double GRAVE_SHARE = 0.1;

    /** So long a message may be under way when a fault meets it. Source: Linux's least timeout. */
    private static final long UNDER_WAY_NANOS = 200_000_000L;

    public Troubles {
        steps = List.copyOf(steps);
        lanes = List.copyOf(lanes);
    }

    /** Whoever asks. */
    public Troubles(
            RunFacts facts,
            Losses losses,
            List<FaultWindow> steps,
            List<Lane> lanes,
            Voters voters) {
        this(facts, losses, steps, lanes, voters, Optional.empty());
    }

    FaultWindows timeline() {
        return new FaultWindows(steps);
    }

    /** The SQL servers of other virtual clusters do nothing for a load. */
    Troubles seenBy(String asking) {
        String server = facts.addressOf(asking);
        return new Troubles(facts, losses, steps, lanes, voters, Optional.of(asking))
                .ofSteps(step -> !FaultWindows.stallsAnother(step, server));
    }

    /** As replicas and leases meet them, which need no SQL server. */
    Troubles withoutServers() {
        return ofSteps(step -> !FaultWindows.stallsServers(step));
    }

    /** The same with a part of the timeline. */
    Troubles ofSteps(Predicate<FaultWindow> isKept) {
        return new Troubles(
                facts, losses, steps.stream().filter(isKept).toList(), lanes, voters, load);
    }

    /**
     * What was wrong with a machine at some time of a stretch; the preferred kind before others,
     * then what stops it before what slows it down, then the earliest.
     */
    Optional<Trouble> condition(String host, long from, long until, Kind preferred) {
        return first(conditions(host, from, until), preferred);
    }

    /** The same for whoever waited in a step: those who ask a replica wait for no SQL server. */
    Optional<Trouble> condition(String host, OperationPath.Step step, Kind preferred) {
        return first(conditions(host, step), preferred);
    }

    /** The same of those that can hold a request up for about as long as that step. */
    Optional<Trouble> graveCondition(String host, OperationPath.Step step, Kind preferred) {
        List<Trouble> all = conditions(host, step);
        return first(all.stream().filter(found -> isGrave(found, all, step)).toList(), preferred);
    }

    /** Who has asked a process that ends may wait on when the next one runs. */
    private boolean isGrave(Trouble found, List<Trouble> all, OperationPath.Step step) {
        if (!HINDRANCES.contains(found.kind())) {
            return true;
        }
        long nanos = all.stream()
                .filter(alike -> alike.kind() == found.kind())
                .mapToLong(alike -> alike.nanosWithin(step.fromNanos(), step.untilNanos()))
                .sum();
        return isEnough(Math.min(nanos, delayNanos(found)), step);
    }

    static boolean isEnough(long delayNanos, OperationPath.Step step) {
        return delayNanos >= step.nanos() * GRAVE_SHARE;
    }

    /** About how long it holds up one request; 0 for a part that is only busy. */
    long delayNanos(Trouble found) {
        return found.kind() == Kind.PAUSE
                ? Action.STOPS
                : FaultWindows.gravest(
                                timeline()
                                        .naming(
                                                found.host(),
                                                FaultWindows.subjects(found.kind())
                                                        .get(0)),
                                found.fromNanos(),
                                found.fromNanos())
                        .map(step -> step.action().delayNanos())
                        .orElse(0L);
    }

    private List<Trouble> conditions(String host, OperationPath.Step step) {
        List<Trouble> all = conditions(host, step.fromNanos(), step.untilNanos());
        // A drain ends sessions, while the node's replicas go on serving.
        all.removeIf(condition ->
                (condition.isOfServer() || condition.kind() == Kind.SESSION) && isForReplica(step));
        return all;
    }

    /** Whether a replica is waited for, which needs no SQL server. */
    boolean isForReplica(OperationPath.Step step) {
        return switch (step.part()) {
            case EVALUATE, READ, SYNC, QUORUM -> true;
            case ASK -> nodes().contains(step.host());
            default -> false;
        };
    }

    /**
     * What keeps a machine that runs from renewing a lease; what lasts until the end before what
     * was over by then, and the gravest.
     */
    Optional<Trouble> hindrance(String host, long from, long until) {
        List<Trouble> all = conditions(host, from, until);
        all.removeIf(condition -> !HINDRANCES.contains(condition.kind()));
        if (all.stream().anyMatch(found -> LapseReasons.isStandstill(found, until))) {
            all.removeIf(condition -> condition.kind() == Kind.PROCESSOR);
        }
        List<Trouble> lasting = all.stream()
                .filter(condition -> condition.touches(until, until))
                .toList();
        return (lasting.isEmpty() ? all : lasting)
                .stream()
                        .max(Comparator.comparingLong((Trouble found) ->
                                        Math.min(delayNanos(found), found.nanosWithin(from, until)))
                                .thenComparing(Trouble::fromNanos, Comparator.reverseOrder()));
    }

    private static Optional<Trouble> first(List<Trouble> all, Kind preferred) {
        return all.stream()
                .min(Comparator.comparing((Trouble condition) -> condition.kind() != preferred)
                        .thenComparing(condition ->
                                condition.kind() == Kind.DISK || condition.kind() == Kind.PROCESSOR)
                        .thenComparing(Trouble::fromNanos));
    }

    List<Trouble> conditions(String host, long from, long until) {
        List<Trouble> all = new ArrayList<>(facts.conditions(host, from, until));
        load.ifPresent(asking -> all.removeIf(condition -> !facts.concerns(asking, condition)));
        for (Lane lane : lanes) {
            if (lane.subject().equals(host)) {
                lane.segments().stream()
                        .flatMap(segment -> condition(lane, segment).stream())
                        .filter(condition -> condition.touches(from, until))
                        .forEach(all::add);
            }
        }
        return all;
    }

    /** What a stretch of a machine's lane says is wrong with it, if anything. */
    private static Optional<Trouble> condition(Lane lane, Lane.Segment segment) {
        return switch (lane.kind()) {
            case DISK ->
                condition(
                        Kind.DISK,
                        lane,
                        segment,
                        switch (segment.value()) {
                            case "STALLED" -> "had a disk that synced nothing";
                            case "BUSY" -> "had a busy disk (" + segment.detail() + ")";
                            default -> "had a slow disk (" + segment.detail() + ")";
                        });
            case PROCESSOR ->
                condition(
                        Kind.PROCESSOR,
                        lane,
                        segment,
                        segment.value().equals("SLOW")
                                ? "had slow processors (" + segment.detail() + ")"
                                : "had busy processors (" + segment.detail() + ")");
            case NODE ->
                segment.value().equals("DRAINING")
                        ? condition(Kind.SESSION, lane, segment, "was drained")
                        : Optional.empty();
            case LEASE, LEADER, QUORUM, LIVENESS, CONNECTIONS, BACKEND, DESCRIPTOR_LEASE ->
                Optional.empty();
        };
    }

    private static Optional<Trouble> condition(
            Kind kind, Lane lane, Lane.Segment segment, String text) {
        return Optional.of(
                new Trouble(kind, lane.subject(), text, segment.fromNanos(), segment.untilNanos()));
    }

    /**
     * Why those who ask did nothing for at least a share of a stretch: they stood still themselves,
     * and whatever they seem to wait for is not to blame. Empty when they did not.
     */
    List<Cause> standstill(long from, long until, double share) {
        return clients().stream()
                .flatMap(asking -> facts.conditions(asking, from, until).stream())
                .filter(still -> still.nanosWithin(from, until) >= (until - from) * share)
                .findFirst()
                .map(this::standstill)
                .orElse(List.of());
    }

    private List<Cause> standstill(Trouble still) {
        long at = still.fromNanos();
        List<Cause> chain = new ArrayList<>(
                List.of(new Cause(still.kind(), at, "the clients " + still.since())));
        timeline().last(clients().getFirst(), at, at, Subject.PROCESSOR).ifPresent(chain::add);
        return chain;
    }

    /** The machines of those who ask: one per region. */
    List<String> clients() {
        return load.map(facts::clientHosts).orElse(List.of());
    }

    /** All nodes of the cluster. */
    List<String> nodes() {
        return lanes.stream()
                .filter(lane -> lane.kind() == Lane.Kind.NODE)
                .map(Lane::subject)
                .toList();
    }

    /** Those of the cluster that a machine or a virtual cluster belongs to. */
    List<String> nodesBeside(String name) {
        return nodes().stream()
                .filter(node -> SimClusters.nameIn(node).equals(SimClusters.nameIn(name)))
                .toList();
    }

    /** The voters of a range but one; all other nodes where they are not known. */
    List<String> votersBeside(String node, String range, long at) {
        List<String> known = voters.of(range, at);
        return (known.isEmpty() ? nodes() : known)
                .stream().filter(other -> !other.equals(node)).toList();
    }

    /** For how long of a stretch the load balancer had no node to send a load's clients to. */
    Optional<Trouble> withoutBackend(String load, long from, long until) {
        return facts.withoutBackend(load, nodes()).stream()
                .filter(condition -> condition.touches(from, until))
                .max(Comparator.comparingLong(condition -> condition.nanosWithin(from, until)));
    }

    // ------------------------------------------------------------------ the network

    /** What was lost between a machine and the cluster's nodes. */
    List<Losses.Stretch> losses(String host, long from, long until) {
        List<String> nodes = nodes();
        return losses.between(from, until).stream()
                .filter(lost -> lost.from().equals(host) && nodes.contains(lost.to())
                        || lost.to().equals(host) && nodes.contains(lost.from()))
                .map(lost -> timeline().sinceItsStep(lost, until))
                .toList();
    }

    /** What is first lost when a wait is over has not caused it. */
    private Stream<Losses.Stretch> lossesBefore(long from, long until) {
        return losses.between(from, Math.max(from, until - 1)).stream()
                .map(lost ->
                        timeline().sinceItsStep(lost, Math.min(until, from + UNDER_WAY_NANOS)));
    }

    private Comparator<Losses.Stretch> gravestLast() {
        return Comparator.comparing(this::isCut)
                .thenComparing(lost -> !timeline().isAgainstItsStep(lost))
                .thenComparingLong(Losses.Stretch::count);
    }

    /** Whether a fault of the timeline was in force at some time of a stretch. */
    boolean hasFault(long from, long until) {
        return steps.stream()
                .anyMatch(step ->
                        step.action().isFault() && FaultWindows.isInForce(step, from, until));
    }

    /** What a network loses now and then is of no consequence once TCP has sent it again. */
    boolean mayMatterAt(Losses.Stretch lost, long at) {
        return timeline().stepOf(lost).isPresent() || isFeltAt(lost, at);
    }

    /** Whether what was lost may not have been sent again by an instant. */
    boolean isFeltAt(Losses.Stretch lost, long at) {
        return timeline().sentAgainAtNanos(lost) >= at;
    }

    /** Whether a step let nothing pass there. */
    boolean isCut(Losses.Stretch lost) {
        return cut(lost).isPresent();
    }

    /** Whether that step is still in force at an instant. */
    boolean isCutAt(Losses.Stretch lost, long at) {
        return cut(lost).filter(step -> FaultWindows.isInForce(step, at, at)).isPresent();
    }

    private Optional<FaultWindow> cut(Losses.Stretch lost) {
        return timeline().stepOf(lost).filter(step -> step.action().delayNanos() == Action.STOPS);
    }

    /** The stretch in which most messages from or to a machine were lost, cuts before the rest. */
    Optional<Losses.Stretch> loss(String host, long from, long until) {
        return lossesBefore(from, until)
                .filter(lost -> lost.from().equals(host) || lost.to().equals(host))
                .max(gravestLast());
    }

    /** The same of one pair of machines, whoever sent. */
    Optional<Losses.Stretch> loss(String one, String other, long from, long until) {
        return loss(one, List.of(other), from, until);
    }

    /** The same between one machine and any of some others. */
    Optional<Losses.Stretch> loss(String one, List<String> others, long from, long until) {
        return lossesBefore(from, until)
                .filter(lost -> lost.from().equals(one) && others.contains(lost.to())
                        || others.contains(lost.from()) && lost.to().equals(one))
                .max(gravestLast());
    }

    /**
     * The last stretch before an instant in which messages of one machine to another were lost, if
     * TCP may not have sent them again by then: it doubles its timeout, so that they wait once more
     * as long as the fault has kept them.
     */
    Optional<Losses.Stretch> lastLoss(String from, String to, long before) {
        return losses.between(0, Math.max(0, before - 1)).stream()
                .filter(lost -> lost.from().equals(from) && lost.to().equals(to))
                .reduce((earlier, later) -> later)
                .map(lost -> timeline().sinceItsStep(lost, before))
                .filter(lost -> before <= timeline().sentAgainAtNanos(lost));
    }

    // ------------------------------------------------------------------ lanes

    Optional<Lane.Segment> segment(Lane.Kind kind, String subject, long at) {
        return segments(kind, subject, at, at).findFirst();
    }

    /** Those that touch a stretch; a holder has one for each kind of its lease. */
    Stream<Lane.Segment> segments(Lane.Kind kind, String subject, long from, long until) {
        return lanes.stream()
                .filter(lane -> lane.kind() == kind && lane.subject().equals(subject))
                .flatMap(lane -> lane.segments().stream())
                .filter(segment -> segment.fromNanos() <= until && segment.untilNanos() >= from);
    }

    Optional<String> holder(Lane.Kind kind, String subject, long at) {
        return segment(kind, subject, at).map(Lane.Segment::value);
    }

    // ------------------------------------------------------------------ the timeline

    /**
     * A cause that began with a machine, and the step of the timeline that was in force then, names
     * it, and can do such a thing.
     */
    List<Cause> withStep(Cause cause, String host) {
        return withStep(cause, host, "");
    }

    private List<Cause> withStep(Cause cause, String host, String server) {
        long at = cause.atNanos();
        Kind kind = cause.kind() == Kind.PROCESS_DOWN
                ? facts.endedOver(host, at).orElse(Kind.PROCESS_DOWN)
                : cause.kind();
        List<Cause> chain = new ArrayList<>(List.of(cause));
        facts.damageFound(host, at)
                .filter(store -> kind == Kind.DISK)
                .flatMap(store -> timeline().damage(host, store, at))
                .or(() -> kind == Kind.SERVICE && !facts.wasDrained(host, at)
                        ? timeline().statement(at, server)
                        : Optional.empty())
                .or(() -> kind == Kind.CLOCK && cause.kind() == Kind.PROCESS_DOWN
                        ? timeline().endingOverClock(host, nodesBeside(host), at)
                        : timeline().bringingAbout(kind, host, at))
                .or(() -> kind == Kind.DISK || kind == Kind.NETWORK
                        ? timeline().lingering(host, FaultWindows.subjects(kind).get(0), at)
                        : Optional.empty())
                .ifPresent(chain::add);
        return chain;
    }

    /** What was wrong with a machine, which is called so, and its step. */
    List<Cause> withStep(String called, Trouble found) {
        return withStep(
                new Cause(found.kind(), found.fromNanos(), called + " " + found.since()),
                found.host(),
                found.server());
    }

    /** That a replica waited for a snapshot, and the step that held it up. */
    List<Cause> withStep(Snapshots.Transfer snapshot) {
        long from = snapshot.fromNanos();
        String text = snapshot.receiver() + " waited for a snapshot from " + seconds(from) + " on";
        return Stream.concat(
                        Stream.of(new Cause(Kind.QUORUM, from, text)),
                        timeline().slowing(snapshot).stream())
                .toList();
    }

    /** Of two machines between which something was lost, a step may name either. */
    List<Cause> withStep(Cause cause, String host, Losses.Stretch lost) {
        Optional<FaultWindow> own = timeline().stepOf(lost);
        if (own.isPresent()) {
            return List.of(cause, FaultWindows.cause(own.get()));
        }
        List<Cause> chain = withStep(cause, host);
        return chain.size() > 1
                ? chain
                : withStep(cause, lost.from().equals(host) ? lost.to() : lost.from());
    }

    /**
     * The gravest step in force in a stretch that lies between two machines, or else names the one
     * that is asked.
     *
     * @param isOnTheWay whether a message was waited for; else what lies between them comes last
     */
    Optional<Cause> step(String asking, String host, boolean isOnTheWay, long from, long until) {
        return FaultWindows.gravest(
                        isOnTheWay
                                ? timeline().between(asking, host)
                                : timeline().naming(host),
                        from,
                        until)
                .or(() -> FaultWindows.gravest(
                        isOnTheWay ? timeline().naming(host) : timeline().ofClients(asking, host),
                        from,
                        until))
                .map(FaultWindows::cause);
    }

    /** When the last step began that set a machine's clock wrong, if one was in force. */
    Optional<Long> clockStep(String host, long from, long until) {
        return timeline().last(host, from, until, Subject.CLOCK).map(Cause::atNanos);
    }

    static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
    }
}
