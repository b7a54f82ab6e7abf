package io.biplane.explain.cause;

import io.biplane.explain.path.Losses;
import io.biplane.settings.kv.KvConfig;
import io.biplane.settings.registry.SettingNames;
import io.biplane.testbed.client.Loads;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.Cause.Kind;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.FaultWindow.Action;
import io.biplane.testbed.result.FaultWindow.Subject;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What the timeline of a run did to which machines, and when. */
record FaultWindows(List<FaultWindow> steps) {
    /**
     * A service that is stopped serves its open transactions for so long. Source:
     * {@code server.shutdown.transactions.timeout}, and a second until all nodes know.
     */
    private static final long STOPPING_NANOS_MAX = 11_000_000_000L;

    /** Source: RFC 6298, 2.1; no connection waits longer before it first sends again. */
    private static final long FIRST_TIMEOUT_NANOS = 1_000_000_000L;

    /** Nodes compare their clocks each second. Our choice: two rounds. */
    private static final long PINGING_NANOS_MAX = 2_000_000_000L;

    private static final long MAX_OFFSET_NANOS = KvConfig.defaults().maxOffsetNanos();

    private static final Pattern STOP_SERVICE = Pattern.compile("(?i)STOP\\s+SERVICE");

    private static final Pattern OF_VIRTUAL_CLUSTER = Pattern.compile("virtual-clusters/([^/]+)");

    private static final Pattern QUOTED = Pattern.compile("\"([^\"]+)\"");

    private static final Set<Subject> WAYS = EnumSet.of(Subject.LINK, Subject.LATENCY);

    /**
     * Faults that follow each other closely make one stretch: its part from the last of them on
     * that began by an instant and while none before it was in force. A connection is dead from
     * when it is forgotten, whenever that is noticed.
     */
    Losses.Stretch sinceItsStep(Losses.Stretch lost, long by) {
        long latest = Math.max(lost.fromNanos(), Math.min(by, lost.untilNanos()));
        List<FaultWindow> begun = losing(lost, latest)
                .filter(step -> step.lasting() != lost.isOfForgotten())
                .toList();
        long since = begun.stream()
                .map(FaultWindow::fromNanos)
                .sorted(Comparator.reverseOrder())
                .filter(at -> lost.isOfForgotten()
                        || at > lost.fromNanos()
                                && begun.stream()
                                        .noneMatch(step -> isInForce(step, at - 1, at - 1)))
                .findFirst()
                .orElse(lost.fromNanos());
        return new Losses.Stretch(
                lost.from(), lost.to(), lost.rule(), since, lost.untilNanos(), lost.count());
    }

    long sentAgainAtNanos(Losses.Stretch lost) {
        long over = Stream.concat(naming(lost.to()), ofClients(lost.from(), lost.to()))
                .filter(step -> isInForce(step, lost.fromNanos(), lost.fromNanos()))
                .mapToLong(step -> step.endNanos(Long.MAX_VALUE / 4))
                .reduce(lost.untilNanos(), Math::max);
        return over + (over - lost.fromNanos()) + FIRST_TIMEOUT_NANOS;
    }

    /**
     * Who stops a service does it by a statement, which names no machine. Of several, that which
     * names the virtual cluster.
     */
    Optional<Cause> statement(long stoppedAtNanos, String server) {
        String cluster = server.substring(0, server.indexOf('.') + 1);
        Pattern own =
                Pattern.compile("(?i)[\\s'\"]" + Pattern.quote(server.substring(cluster.length()))
                        + "\\W+" + STOP_SERVICE.pattern());
        return steps.stream()
                .filter(step -> step.action().subject() == Subject.VIRTUAL_CLUSTER
                        && STOP_SERVICE.matcher(step.label()).find()
                        && step.label().contains(" in " + cluster)
                        && step.fromNanos() <= stoppedAtNanos
                        && step.fromNanos() >= stoppedAtNanos - STOPPING_NANOS_MAX)
                .max(Comparator.comparing(
                                (FaultWindow step) -> own.matcher(step.label()).find())
                        .thenComparingLong(FaultWindow::fromNanos))
                .map(FaultWindows::cause);
    }

    /**
     * The statements in a virtual cluster that began within a stretch, and do more than read; if
     * some name what an error quotes, those alone.
     */
    List<Cause> changes(String virtualCluster, long from, long until, String error) {
        List<FaultWindow> all = steps.stream()
                .filter(step -> step.action().subject() == Subject.VIRTUAL_CLUSTER
                        && step.label().contains(" in " + virtualCluster + ": ")
                        && !step.onlyReads()
                        && from <= step.fromNanos()
                        && step.fromNanos() <= until)
                .toList();
        List<FaultWindow> naming =
                all.stream().filter(step -> namesQuoted(step, error)).toList();
        return (naming.isEmpty() ? all : naming)
                .stream().map(FaultWindows::cause).toList();
    }

    private static boolean namesQuoted(FaultWindow statement, String error) {
        String text = statement.label().substring(statement.label().indexOf(": "));
        return QUOTED.matcher(error)
                .results()
                .map(name -> Pattern.compile("(?i)\\b" + Pattern.quote(name.group(1)) + "\\b"))
                .anyMatch(name -> name.matcher(text).find());
    }

    /**
     * What has held a snapshot up: a step that made its way narrow or a second slow, or else the
     * last that set their rate.
     */
    Optional<Cause> slowing(Snapshots.Transfer snapshot) {
        String cluster = SimClusters.beside(snapshot.sender(), "system");
        return gravest(
                        between(snapshot.sender(), snapshot.receiver())
                                .filter(step -> step.label().contains("B/s")
                                        || step.action().delayNanos()
                                                >= LapseReasons.RENEWAL_NANOS),
                        snapshot.fromNanos(),
                        snapshot.untilNanos())
                .or(() -> steps.stream()
                        .filter(step -> step.label().contains(SettingNames.SNAPSHOT_RATE)
                                && step.label().contains(" in " + cluster)
                                && !step.onlyReads()
                                && step.fromNanos() <= snapshot.fromNanos())
                        .max(Comparator.comparingLong(FaultWindow::fromNanos)))
                .map(FaultWindows::cause);
    }

    Stream<FaultWindow> between(String one, String other) {
        return steps.stream()
                .filter(step -> WAYS.contains(step.action().subject()))
                .filter(step -> !one.equals(other) && step.isBetween(one, other));
    }

    Optional<Cause> last(String host, long from, long until, Subject subject) {
        return (subject == Subject.CLOCK
                        ? ofClock(host, from, until).gravest()
                        : gravest(naming(host, subject), from, until))
                .map(FaultWindows::cause);
    }

    /** The step in force at an instant that names a machine and can do such a thing to it. */
    Optional<Cause> bringingAbout(Kind kind, String host, long at) {
        FaultWindows able = new FaultWindows(steps.stream()
                .filter(step -> isInForce(step, at, at) && canDo(step.action(), kind))
                .toList());
        return subjects(kind).stream()
                .flatMap(subject -> able.last(host, at, at, subject).stream())
                .findFirst();
    }

    private static boolean canDo(Action action, Kind kind) {
        return switch (kind) {
            case PROCESS_DOWN -> action.mayEndProcess();
            case SERVICE -> action.mayEndServer();
            default -> true;
        };
    }

    /** What a step acts on that brings such a cause about, the likeliest first. */
    static List<Subject> subjects(Kind kind) {
        return switch (kind) {
            case PROCESS_DOWN, SERVICE, SESSION, QUORUM -> List.of(Subject.NODE);
            case PAUSE, PROCESSOR -> List.of(Subject.PROCESSOR);
            case NETWORK ->
                List.of(
                        Subject.LINK,
                        Subject.LATENCY,
                        Subject.NODE,
                        Subject.PROCESSOR,
                        Subject.ACTOR);
            case CLOCK -> List.of(Subject.CLOCK);
            case DISK -> List.of(Subject.DISK);
            case LEASE,
                    LEADERSHIP,
                    LATCH,
                    LOCK,
                    FLOW,
                    DESCRIPTOR_LEASE,
                    STAGE,
                    BACKLOG,
                    REFUSAL,
                    STEP ->
                List.of(
                        Subject.PROCESSOR,
                        Subject.ACTOR,
                        Subject.LINK,
                        Subject.LATENCY,
                        Subject.DISK,
                        Subject.NODE,
                        Subject.CLOCK,
                        Subject.RANGE);
        };
    }

    ClockSteps ofClock(String host, long from, long until) {
        return new ClockSteps(
                naming(host, Subject.CLOCK)
                        .filter(step -> isInForce(step, from, until))
                        .sorted(Comparator.comparingLong(FaultWindow::fromNanos))
                        .toList(),
                until);
    }

    /**
     * The step that has last moved the clock of one of these machines, by its begin or its end; one
     * that is beyond the usual limit before any other. It may be over: a hybrid clock stays ahead
     * for as long as it was ahead.
     */
    Optional<Cause> ofClocks(List<String> hosts, long from, long until) {
        ToLongFunction<FaultWindow> offNanos = step -> Math.abs(step.clockOffsetNanos(until));
        ToLongFunction<FaultWindow> movedAtNanos =
                step -> isInForce(step, until, until) ? step.fromNanos() : step.endNanos(until);
        return hosts.stream()
                .flatMap(host -> naming(host, Subject.CLOCK))
                .filter(step -> !ClockSteps.isSlight(offNanos.applyAsLong(step)))
                .filter(step -> isInForce(step, from - offNanos.applyAsLong(step), until))
                .max(Comparator.comparing(
                                (FaultWindow step) -> offNanos.applyAsLong(step) > MAX_OFFSET_NANOS)
                        .thenComparingLong(movedAtNanos))
                .map(FaultWindows::cause);
    }

    /**
     * A node ends itself soon after its own clock has been set, or those of most others; or when a
     * drift has come far enough.
     */
    Optional<Cause> endingOverClock(String host, List<String> nodes, long at) {
        List<Cause> ownFirst = Stream.concat(
                        bringingAbout(Kind.CLOCK, host, at).stream(),
                        ofClocks(nodes, at, at).stream())
                .toList();
        return ownFirst.stream()
                .filter(step -> at - step.atNanos() < PINGING_NANOS_MAX)
                .findFirst()
                .or(() -> ownFirst.stream().findFirst());
    }

    /**
     * Damage to a disk, or connections that are forgotten, take a moment and are felt later: the
     * last fault of that part of a machine, if it was such a one.
     */
    Optional<Cause> lingering(String host, Subject subject, long at) {
        return naming(host, subject)
                .filter(step -> step.fromNanos() <= at)
                .max(Comparator.comparingLong(FaultWindow::fromNanos))
                .filter(step -> !step.lasting())
                .map(FaultWindows::cause);
    }

    /**
     * The last step that has harmed what a machine's disk holds; one that names the store in which
     * damage was found comes first.
     */
    Optional<Cause> damage(String host, String store, long at) {
        return naming(host)
                .filter(step -> step.action().isDamage() && step.fromNanos() <= at)
                .max(Comparator.comparing((FaultWindow step) ->
                                step.action().damaged().equals(Optional.of(store)))
                        .thenComparingLong(FaultWindow::fromNanos))
                .map(FaultWindows::cause);
    }

    Stream<FaultWindow> naming(String host, Subject subject) {
        return naming(host).filter(step -> step.action().subject() == subject);
    }

    /** Of those in force in a stretch; of equals the last. */
    static Optional<FaultWindow> gravest(Stream<FaultWindow> among, long from, long until) {
        return among.filter(step -> isInForce(step, from, until))
                .max(Comparator.comparingLong(
                                (FaultWindow step) -> step.action().delayNanos())
                        .thenComparingLong(FaultWindow::fromNanos));
    }

    /**
     * Of some actors that were stuck in a wait, that which was for longest; of several that were
     * for nearly all of it, one that was over when the wait ended, and of those the last.
     */
    static Optional<FaultWindow> longest(Stream<FaultWindow> stalls, long from, long until) {
        long nearlyAll = (until - from) / 10 * 9;
        return stalls.filter(step -> isInForce(step, from, until))
                .max(Comparator.comparingLong((FaultWindow step) ->
                                Math.min(nearlyAll, nanosWithin(step, from, until)))
                        .thenComparing(step -> step.endNanos(Long.MAX_VALUE) <= until)
                        .thenComparingLong(FaultWindow::fromNanos));
    }

    /**
     * The step that kept an actor stuck which a machine's replica of a range may need.
     *
     * @param nanosMin for so long of the stretch at least
     */
    Optional<Cause> stuck(String host, String range, long from, long until, long nanosMin) {
        Stream<FaultWindow> stalls = naming(host, Subject.ACTOR)
                .filter(step -> !stallsServers(step))
                .filter(step -> !step.label().contains("replica(") || stallsReplica(step, range))
                .filter(step -> nanosWithin(step, from, until) >= nanosMin);
        return longest(stalls, from, until).map(FaultWindows::cause);
    }

    /** The step that kept an actor stuck for most of a stretch through which a node asks others. */
    Optional<Cause> stuckSender(String host, long from, long until) {
        Stream<FaultWindow> stalls = naming(host, Subject.ACTOR)
                .filter(step -> step.label().endsWith(": kv-server"))
                .filter(step -> 2 * nanosWithin(step, from, until) > until - from);
        return longest(stalls, from, until).map(FaultWindows::cause);
    }

    /** Whether a step that keeps an actor stuck names the replica of that range. */
    static boolean stallsReplica(FaultWindow step, String range) {
        return step.label().contains("replica(" + range + ")");
    }

    /** Whether an actor of the SQL servers is stuck, which no replica and no lease needs. */
    static boolean stallsServers(FaultWindow step) {
        return step.action().subject() == Subject.ACTOR
                && step.label().contains("virtual-clusters");
    }

    /**
     * Whether it is an actor of a virtual cluster other than this one.
     *
     * @param server a virtual cluster, with or without its cluster's name; empty: not known
     */
    static boolean stallsAnother(FaultWindow step, String server) {
        if (!stallsServers(step) || server.isEmpty()) {
            return false;
        }
        Matcher stalled = OF_VIRTUAL_CLUSTER.matcher(step.label());
        return stalled.find() && !stalled.group(1).equals(Trouble.virtualClusterOf(server));
    }

    static long nanosWithin(FaultWindow step, long from, long until) {
        return step.endNanos(until) - Math.max(from, step.fromNanos());
    }

    /**
     * Whether a step has cut the other direction alone: these were lost as their connection was.
     */
    boolean isAgainstItsStep(Losses.Stretch lost) {
        return stepOf(lost)
                .filter(step -> step.action().verb().equals("one_way"))
                .filter(step -> !step.sides().get(0).contains(lost.from()))
                .isPresent();
    }

    /** What only lies between clients and a node does nothing to that node. */
    Stream<FaultWindow> naming(String host) {
        return steps.stream()
                .filter(step -> step.names(host))
                .filter(step -> Loads.isOfClients(host) || !isOfClientsAlone(step));
    }

    /** The steps that only lie between clients and nodes, and between these two among them. */
    Stream<FaultWindow> ofClients(String one, String other) {
        return steps.stream().filter(step -> isOfClientsAlone(step) && step.isBetween(one, other));
    }

    /** The steps that can lose what one machine sends the other, and began by an instant. */
    private Stream<FaultWindow> losing(Losses.Stretch lost, long by) {
        return steps.stream()
                .filter(step -> step.fromNanos() <= by)
                .filter(step -> step.action().subject() == Subject.LINK)
                .filter(step -> step.isBetween(lost.from(), lost.to()));
    }

    /** The step that lost them. What follows a lost message waits, also when the step is over. */
    Optional<FaultWindow> stepOf(Losses.Stretch lost) {
        long at = lost.fromNanos();
        if (lost.isOfSlowDial()) {
            Stream<FaultWindow> delaying = between(lost.from(), lost.to())
                    .filter(step -> step.action().delayNanos() != Action.STOPS);
            return gravest(delaying, at, at);
        }
        if (lost.isOfForgotten()) {
            return losing(lost, at)
                    .filter(step -> !step.lasting())
                    .max(Comparator.comparingLong(FaultWindow::fromNanos));
        }
        return gravest(losing(lost, at).filter(FaultWindow::lasting), at, at);
    }

    private static boolean isOfClientsAlone(FaultWindow step) {
        return step.sides().size() == 2
                && step.sides().stream()
                        .anyMatch(side -> side.stream().allMatch(Loads::isOfClients));
    }

    static boolean isInForce(FaultWindow step, long from, long until) {
        return step.fromNanos() <= until && step.endNanos(Long.MAX_VALUE) >= from;
    }

    static Cause cause(FaultWindow step) {
        return new Cause(
                Kind.STEP,
                step.fromNanos(),
                "the cause was the step \"" + step.label() + "\" at "
                        + Troubles.seconds(step.fromNanos()));
    }
}
