package io.biplane.testbed.cause;

import io.biplane.testbed.client.Loads;
import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.Cause.Kind;
import io.biplane.testbed.detail.OperationPath;
import io.biplane.testbed.path.Losses;
import io.biplane.testbed.result.FaultWindow;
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
import java.util.regex.Pattern;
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
    /**
     * A service that is stopped serves its open transactions for so long. Source:
     * {@code server.shutdown.transactions.timeout}, and a second until all nodes know.
     */
    private static final long STOPPING_NANOS_MAX = 11_000_000_000L;

    /** Source: RFC 6298, 2.1; no connection waits longer before it first sends again. */
    private static final long FIRST_TIMEOUT_NANOS = 1_000_000_000L;

    private static final Pattern STOP_SERVICE = Pattern.compile("(?i)STOP\\s+SERVICE");

    /** A process that was down has had other leases since; a SQL server renews none. */
    private static final Set<Kind> HINDRANCES = EnumSet.of(Kind.PAUSE, Kind.DISK, Kind.PROCESSOR);

    private static final Set<Subject> WAYS = EnumSet.of(Subject.LINK, Subject.LATENCY);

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

    Troubles seenBy(String asking) {
        return new Troubles(facts, losses, steps, lanes, voters, Optional.of(asking));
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
        List<Trouble> all = conditions(host, step.fromNanos(), step.untilNanos());
        boolean isOfReplica = switch (step.part()) {
            case EVALUATE, READ, SYNC, QUORUM -> true;
            case ASK -> nodes().contains(step.host());
            default -> false;
        };
        all.removeIf(condition -> isOfReplica && condition.isOfServer());
        return first(all, preferred);
    }

    /**
     * What keeps a machine that runs from renewing a lease; what lasts until the end before what
     * was over by then.
     */
    Optional<Trouble> hindrance(String host, long from, long until) {
        List<Trouble> all = conditions(host, from, until);
        all.removeIf(condition -> !HINDRANCES.contains(condition.kind()));
        List<Trouble> lasting = all.stream()
                .filter(condition -> condition.touches(until, until))
                .toList();
        return first(lasting.isEmpty() ? all : lasting, Kind.PAUSE);
    }

    private static Optional<Trouble> first(List<Trouble> all, Kind preferred) {
        return all.stream()
                .min(Comparator.comparing((Trouble condition) -> condition.kind() != preferred)
                        .thenComparing(condition ->
                                condition.kind() == Kind.DISK || condition.kind() == Kind.PROCESSOR)
                        .thenComparing(Trouble::fromNanos));
    }

    private List<Trouble> conditions(String host, long from, long until) {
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
            case LEASE, LEADER, LIVENESS, CONNECTIONS, BACKEND -> Optional.empty();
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
        last(clients().orElseThrow(), at, at, Subject.PROCESSOR::equals).ifPresent(chain::add);
        return chain;
    }

    /** The machine of those who ask. */
    Optional<String> clients() {
        return load.map(Loads::hostOf);
    }

    /** All nodes of the cluster. */
    List<String> nodes() {
        return lanes.stream()
                .filter(lane -> lane.kind() == Lane.Kind.NODE)
                .map(Lane::subject)
                .toList();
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
                .toList();
    }

    /** What is first lost when a wait is over has not caused it. */
    private Stream<Losses.Stretch> lossesBefore(long from, long until) {
        return losses.between(from, Math.max(from, until - 1)).stream()
                .map(lost -> sinceItsStep(lost, Math.min(until, from + UNDER_WAY_NANOS)));
    }

    /**
     * Faults that follow each other closely make one stretch: its part from the last of them on
     * that began by an instant and while none before it was in force.
     */
    private Losses.Stretch sinceItsStep(Losses.Stretch lost, long by) {
        long since = losing(lost)
                .mapToLong(FaultWindow::fromNanos)
                .filter(at -> at <= Math.min(by, lost.untilNanos()))
                .filter(at -> latest(losing(lost), at - 1, at - 1).isEmpty())
                .reduce(lost.fromNanos(), Math::max);
        return new Losses.Stretch(
                lost.from(), lost.to(), lost.rule(), since, lost.untilNanos(), lost.count());
    }

    /** The stretch in which most messages from or to a machine were lost. */
    Optional<Losses.Stretch> loss(String host, long from, long until) {
        return lossesBefore(from, until)
                .filter(lost -> lost.from().equals(host) || lost.to().equals(host))
                .max(Comparator.comparingLong(Losses.Stretch::count));
    }

    /** The same of one pair of machines, whoever sent. */
    Optional<Losses.Stretch> loss(String one, String other, long from, long until) {
        return lossesBefore(from, until)
                .filter(lost -> lost.from().equals(one) && lost.to().equals(other)
                        || lost.from().equals(other) && lost.to().equals(one))
                .max(Comparator.comparingLong(Losses.Stretch::count));
    }

    /**
     * The last stretch before an instant in which messages of one machine to another were lost, if
     * TCP may not have sent them again by then: it doubles its timeout, so that they wait once more
     * as long as the fault has kept them.
     */
    Optional<Losses.Stretch> lastLoss(String from, String to, long before) {
        return lossesBefore(0, before)
                .filter(lost -> lost.from().equals(from) && lost.to().equals(to))
                .reduce((earlier, later) -> later)
                .filter(lost -> before <= sentAgainAtNanos(lost));
    }

    private long sentAgainAtNanos(Losses.Stretch lost) {
        long over = Stream.concat(naming(lost.to()), ofClients(lost.from(), lost.to()))
                .filter(step -> isInForce(step, lost.fromNanos(), lost.fromNanos()))
                .mapToLong(step -> step.endNanos(Long.MAX_VALUE / 4))
                .reduce(lost.untilNanos(), Math::max);
        return over + (over - lost.fromNanos()) + FIRST_TIMEOUT_NANOS;
    }

    // ------------------------------------------------------------------ lanes

    Optional<Lane.Segment> segment(Lane.Kind kind, String subject, long at) {
        return lanes.stream()
                .filter(lane -> lane.kind() == kind && lane.subject().equals(subject))
                .flatMap(lane -> lane.segments().stream())
                .filter(segment -> segment.fromNanos() <= at && segment.untilNanos() >= at)
                .findFirst();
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
        long at = cause.atNanos();
        Kind kind = cause.kind() == Kind.PROCESS_DOWN
                ? facts.endedOver(host, at).orElse(Kind.PROCESS_DOWN)
                : cause.kind();
        List<Cause> chain = new ArrayList<>(List.of(cause));
        subjects(kind).stream()
                .flatMap(subject -> (subject == Subject.VIRTUAL_CLUSTER
                                ? statement(at)
                                : last(host, at, at, subject::equals))
                        .stream())
                .findFirst()
                .or(() -> lingering(kind, host, at))
                .ifPresent(chain::add);
        return chain;
    }

    /** Of two machines between which something was lost, a step may name either. */
    List<Cause> withStep(Cause cause, String host, Losses.Stretch lost) {
        long at = cause.atNanos();
        Optional<FaultWindow> own = latest(losing(lost), at, at).or(() -> forgetting(lost, at));
        if (own.isPresent()) {
            return List.of(cause, cause(own.get()));
        }
        List<Cause> chain = withStep(cause, host);
        return chain.size() > 1
                ? chain
                : withStep(cause, lost.from().equals(host) ? lost.to() : lost.from());
    }

    /**
     * Damage to a disk, or connections that are forgotten, take a moment and are felt later: the
     * last fault of that part of a machine, if it was such a one.
     */
    private Optional<Cause> lingering(Kind kind, String host, long at) {
        Subject subject = subjects(kind).get(0);
        return naming(host)
                .filter(step -> kind == Kind.DISK || kind == Kind.NETWORK)
                .filter(step -> step.action().subject() == subject && step.fromNanos() <= at)
                .max(Comparator.comparingLong(FaultWindow::fromNanos))
                .filter(step -> !step.lasting())
                .map(Troubles::cause);
    }

    /** What a step acts on that brings such a cause about, the likeliest first. */
    private static List<Subject> subjects(Kind kind) {
        return switch (kind) {
            case PROCESS_DOWN, SESSION, QUORUM -> List.of(Subject.NODE);
            case SERVICE -> List.of(Subject.VIRTUAL_CLUSTER, Subject.NODE);
            case PAUSE, PROCESSOR -> List.of(Subject.PROCESSOR);
            case NETWORK -> List.of(Subject.LINK, Subject.LATENCY, Subject.NODE, Subject.PROCESSOR);
            case CLOCK -> List.of(Subject.CLOCK);
            case DISK -> List.of(Subject.DISK);
            case LEASE, LEADERSHIP, LATCH, FLOW, BACKLOG, REFUSAL, STEP ->
                List.of(
                        Subject.PROCESSOR,
                        Subject.LINK,
                        Subject.LATENCY,
                        Subject.DISK,
                        Subject.NODE,
                        Subject.CLOCK,
                        Subject.RANGE);
        };
    }

    /** Who stops a service does it by a statement, which names no machine. */
    private Optional<Cause> statement(long stoppedAtNanos) {
        return steps.stream()
                .filter(step -> step.action().subject() == Subject.VIRTUAL_CLUSTER
                        && STOP_SERVICE.matcher(step.label()).find()
                        && step.fromNanos() <= stoppedAtNanos
                        && step.fromNanos() >= stoppedAtNanos - STOPPING_NANOS_MAX)
                .max(Comparator.comparingLong(FaultWindow::fromNanos))
                .map(Troubles::cause);
    }

    /**
     * The last step in force in a stretch that lies between two machines, or else names the one
     * that is asked.
     *
     * @param isOnTheWay whether a message was waited for; else what lies between them comes last
     */
    Optional<Cause> step(String asking, String host, boolean isOnTheWay, long from, long until) {
        Stream<FaultWindow> between = steps.stream()
                .filter(step -> WAYS.contains(step.action().subject()))
                .filter(step -> step.isBetween(asking, host));
        return latest(isOnTheWay ? between : naming(host), from, until)
                .or(() -> latest(isOnTheWay ? naming(host) : ofClients(asking, host), from, until))
                .map(Troubles::cause);
    }

    private Optional<Cause> last(String host, long from, long until, Predicate<Subject> subject) {
        return latest(
                        naming(host).filter(step -> subject.test(step.action().subject())),
                        from,
                        until)
                .map(Troubles::cause);
    }

    private static Optional<FaultWindow> latest(Stream<FaultWindow> among, long from, long until) {
        return among.filter(step -> isInForce(step, from, until))
                .max(Comparator.comparingLong(FaultWindow::fromNanos));
    }

    /** What only lies between clients and a node does nothing to that node. */
    private Stream<FaultWindow> naming(String host) {
        return steps.stream()
                .filter(step -> step.machines().contains(host))
                .filter(step -> Loads.isOfClients(host) || !isOfClientsAlone(step));
    }

    /** The steps that only lie between clients and nodes, and between these two among them. */
    private Stream<FaultWindow> ofClients(String one, String other) {
        return steps.stream().filter(step -> isOfClientsAlone(step) && step.isBetween(one, other));
    }

    /** The steps that can lose what one machine sends the other. */
    private Stream<FaultWindow> losing(Losses.Stretch lost) {
        return steps.stream()
                .filter(step -> step.action().subject() == Subject.LINK)
                .filter(step -> step.isBetween(lost.from(), lost.to()));
    }

    /** The last step that made their connections vanish, unless one of the two is out itself. */
    private Optional<FaultWindow> forgetting(Losses.Stretch lost, long at) {
        boolean isOut = Stream.concat(naming(lost.from()), naming(lost.to()))
                .filter(step -> isInForce(step, at, at))
                .map(step -> step.action().subject())
                .anyMatch(subject -> subject == Subject.NODE || subject == Subject.PROCESSOR);
        return losing(lost)
                .filter(step -> !isOut && step.fromNanos() <= at)
                .max(Comparator.comparingLong(FaultWindow::fromNanos))
                .filter(step -> !step.lasting());
    }

    private static boolean isOfClientsAlone(FaultWindow step) {
        return step.sides().size() == 2
                && step.sides().stream()
                        .anyMatch(side -> side.stream().allMatch(Loads::isOfClients));
    }

    /** When the last step began that set a machine's clock wrong, if one was in force. */
    Optional<Long> clockStep(String host, long from, long until) {
        return last(host, from, until, Subject.CLOCK::equals).map(Cause::atNanos);
    }

    private static boolean isInForce(FaultWindow step, long from, long until) {
        return step.fromNanos() <= until && step.endNanos(Long.MAX_VALUE) >= from;
    }

    private static Cause cause(FaultWindow step) {
        return new Cause(
                Kind.STEP,
                step.fromNanos(),
                "that was the timeline's " + step.label() + " at " + seconds(step.fromNanos()));
    }

    static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.1f s", nanos / 1e9);
    }
}
