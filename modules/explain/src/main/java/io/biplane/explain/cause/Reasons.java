package io.biplane.explain.cause;

import static io.biplane.explain.cause.PathWaits.machine;

import io.biplane.kvserver.change.AdmissionStage;
import io.biplane.kvserver.change.KvServerChange;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.Cause.Kind;
import io.biplane.testbed.detail.OperationPath;
import io.biplane.testbed.detail.OperationPath.Holder;
import io.biplane.testbed.detail.OperationPath.Part;
import io.biplane.testbed.detail.OperationPath.Step;
import io.biplane.testbed.result.Lane;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds why an operation took long, link by link: from what it waited for to the range or machine,
 * from there to what was wrong with it, and to the step of the timeline that did it. Each link is
 * read from what the run told; where it told nothing, the chain ends.
 */
public final class Reasons {
    /** Shorter operations need no reason. Our choice. */
    static final long SLOW_NANOS = 20_000_000L;
    /** What else is told of an operation, or of an outage, when one cause was over. Our choice. */
    static final long TOLD_NANOS_MIN = 1_000_000_000L;
    /**
     * A node is marked down so long after it went at the latest. Source: the load balancer's three
     * checks, 2 s apart, of which the first may have just passed, and its time to answer.
     */
    private static final long CHECKING_NANOS_MAX = 10_000_000_000L;
    /** What took a smaller share of an operation does not explain it. Our choice. */
    private static final double EXPLAINING_SHARE = 1 / 3.0;

    private final Troubles troubles;
    private final LeaseReasons leases;
    private final MachineReasons machines;
    private final RefusalReasons refusals;

    /** Reasons in one run. */
    public Reasons(Troubles troubles, long endNanos) {
        this(troubles, new LeaseReasons(troubles, endNanos));
    }

    private Reasons(Troubles troubles, LeaseReasons leases) {
        this.troubles = troubles;
        this.leases = leases;
        this.machines = new MachineReasons(troubles);
        this.refusals = new RefusalReasons(troubles, leases, machines);
    }

    /** Why an operation took as long as it did; empty when it was not slow or nothing is known. */
    public List<Cause> of(OperationPath path) {
        long due = path.operation().dueAtNanos();
        return Chains.fromTheStart(
                within(path, due, path.operation().doneAtNanos()),
                due,
                until -> within(path, due, until));
    }

    /** Why an operation waited in a stretch: what was over before, or came later, is no reason. */
    List<Cause> within(OperationPath whole, long from, long until) {
        return new Reasons(troubles.seenBy(whole.operation().load()), leases)
                .chain(whole, from, until);
    }

    private List<Cause> chain(OperationPath whole, long from, long until) {
        long due = Math.max(from, whole.operation().dueAtNanos());
        long done = Math.min(until, whole.operation().doneAtNanos());
        OperationPath path = cut(whole, due, done);
        if (done - due < SLOW_NANOS || path.steps().isEmpty()) {
            return List.of();
        }
        List<Cause> standstill = troubles.standstill(due, done, EXPLAINING_SHARE);
        return standstill.isEmpty() ? ofWaits(whole, path, due, done) : standstill;
    }

    /** @param path what there is of the whole one in the stretch */
    private List<Cause> ofWaits(OperationPath whole, OperationPath path, long due, long done) {
        List<Step> waits = PathWaits.longestFirst(path.steps());
        Step most = waits.get(0);
        boolean isLookup = most.part() == Part.ROUTE;
        List<String> ranges = isLookup ? List.of(meta(most)) : ranges(path, most);
        Optional<LeaseGap> gap = leases.longestGap(ranges, due, done);
        if (gap.isPresent() && gap.get().nanosWithin(due, done) >= most.nanos() / 2) {
            List<Cause> chain =
                    new ArrayList<>(isLookup ? lookedUp(most) : unanswered(path, due, gap.get()));
            if (most.part() == Part.STAGE) {
                chain.addAll(0, ofStep(most));
            }
            chain.addAll(leases.of(gap.get()));
            if (gap.get().next().isPresent() && done - gap.get().untilNanos() >= TOLD_NANOS_MIN) {
                within(whole, gap.get().untilNanos(), done).stream()
                        .filter(cause -> cause.kind() != Kind.BACKLOG && !chain.contains(cause))
                        .forEach(chain::add);
            }
            return chain;
        }
        List<Cause> chain = new ArrayList<>();
        if (!most.isOwn()) {
            chain.add(new Cause(
                    Kind.BACKLOG, due, "its client was busy with operations due before it"));
        }
        List<Cause> rerun = RerunReasons.of(troubles, path, due, done, EXPLAINING_SHARE);
        // A lease that lapses for a moment and stays where it is has not made the wait.
        if (gap.isPresent()
                && !gap.get().isLapse()
                && most.part() != Part.CONNECT
                && (most.part() == Part.REFUSED || gap.get().holder().equals(machine(most)))) {
            String unanswered = MachineReasons.waited(Kind.NETWORK) + machine(most);
            chain.addAll(Chains.inTurn(
                    EnumSet.of(Part.PROPOSE, Part.QUORUM, Part.REFUSED, Part.STAGE)
                                    .contains(most.part())
                            ? ofStep(most)
                            : one(most, Kind.NETWORK, unanswered),
                    leases.end(gap.get())));
            leases.stranded(most, gap.get()).ifPresent(chain::add);
        } else if (!rerun.isEmpty()) {
            chain.addAll(rerun);
            // One wait may have been long too, or a fault may have lengthened each.
            List<Cause> ofWait = ofStep(sinceGatewayEnded(whole, most));
            if (path.longest().nanos() >= knownNanos(path) * EXPLAINING_SHARE
                    || Chains.addsStep(ofWait, rerun)) {
                chain.addAll(ofWait);
            }
        } else if (most.nanos() >= knownNanos(path) * EXPLAINING_SHARE) {
            helper(path, most).ifPresent(chain::add);
            chain.addAll(ofStep(sinceGatewayEnded(whole, most)));
        } else if (done - due >= TOLD_NANOS_MIN) {
            chain.addAll(ofSeveral(waits, knownNanos(path)));
        }
        return chain;
    }

    /** No wait explains it alone, as between far zones: the longest, until together they do. */
    private List<Cause> ofSeveral(List<Step> longestFirst, long knownNanos) {
        List<Cause> told = new ArrayList<>();
        long nanos = 0;
        for (Step wait : longestFirst) {
            List<Cause> chain = ofStep(wait);
            Cause first = chain.get(0);
            told.add(new Cause(
                    first.kind(),
                    first.atNanos(),
                    "for " + Troubles.seconds(wait.nanos()) + " of it, " + first.text()));
            told.addAll(chain.subList(1, chain.size()));
            nanos += wait.nanos();
            if (nanos >= knownNanos * EXPLAINING_SHARE) {
                break;
            }
        }
        return told;
    }

    /** A client may wait for the answer of a process that ended long before a stretch began. */
    private Step sinceGatewayEnded(OperationPath path, Step most) {
        if (most.part() != Part.ASK || !most.host().equals(path.client())) {
            return most;
        }
        long begun = path.steps().stream()
                .filter(step -> step.part() == Part.ASK && step.host().equals(path.client()))
                .filter(step ->
                        step.about().equals(most.about()) && step.untilNanos() > most.fromNanos())
                .findFirst()
                .orElse(most)
                .fromNanos();
        // The node may have ended before and since; it is the end that the statement met.
        long from = path.strandedSinceNanos().stream()
                .filter(since -> since <= begun)
                .max(Comparator.naturalOrder())
                .flatMap(since -> troubles.facts()
                        .condition(most.about(), since, most.fromNanos(), Kind.PROCESS_DOWN))
                .map(Trouble::fromNanos)
                .orElse(most.fromNanos());
        return new Step(
                Part.ASK,
                most.host(),
                most.about(),
                from,
                most.untilNanos(),
                most.isOwn(),
                most.holders());
    }

    private static OperationPath cut(OperationPath path, long from, long until) {
        List<Step> steps = path.steps().stream()
                .filter(step -> step.fromNanos() < until && step.untilNanos() > from)
                .map(step -> new Step(
                        step.part(),
                        step.host(),
                        step.about(),
                        Math.max(step.fromNanos(), from),
                        Math.min(step.untilNanos(), until),
                        step.isOwn(),
                        step.holders()))
                .toList();
        return new OperationPath(
                path.line(),
                path.client(),
                path.operation(),
                path.error(),
                steps,
                path.strandedSinceNanos(),
                path.reruns());
    }

    /** What was waited for belongs to another node's part of a query. */
    private static Optional<Cause> helper(OperationPath path, Step most) {
        String node = machine(most);
        return path.steps().stream()
                .filter(step -> step.part() == Part.HELP || step.part() == Part.FLOW)
                .filter(step -> machine(step).equals(node))
                .findFirst()
                .map(step -> new Cause(
                        Kind.FLOW, step.fromNanos(), node + " was given a part of the query"));
    }

    /** How long the path is known to have taken. */
    private static long knownNanos(OperationPath path) {
        return path.steps().stream()
                .filter(step -> step.part() != Part.MORE)
                .mapToLong(Step::nanos)
                .sum();
    }

    /**
     * A holder that nobody reaches keeps its lease for a while: until then its requests wait for
     * it.
     */
    private static List<Cause> unanswered(OperationPath path, long due, LeaseGap gap) {
        long before = gap.fromNanos() - due;
        long waited = path.steps().stream()
                .filter(step -> step.part() != Part.REFUSED)
                .filter(step ->
                        step.fromNanos() < gap.fromNanos() && machine(step).equals(gap.holder()))
                .mapToLong(step -> Math.min(step.untilNanos(), gap.fromNanos()) - step.fromNanos())
                .sum();
        return before >= SLOW_NANOS && waited >= before / 2
                ? List.of(new Cause(
                        Kind.NETWORK,
                        due,
                        MachineReasons.waited(Kind.NETWORK) + gap.holder()
                                + ", which held the lease of " + gap.range()))
                : List.of();
    }

    /** None for a change that is stored, and waits for nodes. */
    private static List<String> ranges(OperationPath path, Step most) {
        if (most.part() == Part.NOTIFY || most.part() == Part.DESCRIPTOR_LEASE) {
            return List.of();
        }
        return path.steps().stream()
                .filter(step -> switch (step.part()) {
                    case LEASE, REFUSED, LATCH, LOCK, EVALUATE, QUORUM -> true;
                    default -> false;
                })
                .map(Step::about)
                .distinct()
                .toList();
    }

    private List<Cause> ofStep(Step step) {
        return switch (step.part()) {
            case READ, SYNC -> machines.of(step, Kind.DISK);
            case PROPOSE -> propose(step);
            case PROCESSOR, SESSION, FLOW, EVALUATE -> machines.of(step, Kind.PROCESSOR);
            case ROUTE -> lookup(step);
            case ASK ->
                machines.of(step, step.about().equals(step.host()) ? Kind.PROCESSOR : Kind.NETWORK);
            case SEND, HELP, NOTIFY, RESULT, ANSWER -> machines.of(step, Kind.NETWORK);
            case DESCRIPTOR_LEASE -> descriptorLease(step);
            case CONNECT -> connect(step);
            case QUORUM -> machines.quorum(step);
            case LATCH -> latch(step);
            case LOCK ->
                heldByUnknown(
                        step, Kind.LOCK, "another transaction held a lock in " + step.about());
            case REFUSED -> refusals.refused(step);
            case LEASE -> refusals.onItsWay(step);
            case STAGE -> stage(step);
            case THINK ->
                one(step, Kind.BACKLOG, "its client thought between statements ('think')");
            case QUEUE, MORE -> one(step, Kind.BACKLOG, "its client was busy");
        };
    }

    /** Admission control queues work because the processors are busy, which may have a cause. */
    private List<Cause> stage(Step step) {
        String waited = "requests on " + step.host() + " waited ";
        if (isIn(step, AdmissionStage.TENANT_RATE_LIMITER)) {
            return one(step, Kind.STAGE, waited + "for the tenant rate limiter");
        }
        if (!isIn(step, AdmissionStage.ADMISSION_CONTROL)) {
            return one(step, Kind.STAGE, waited + "in stage " + step.about());
        }
        Step forCore = new Step(
                Part.PROCESSOR,
                step.host(),
                step.host(),
                step.fromNanos(),
                step.untilNanos(),
                step.isOwn(),
                List.of());
        List<Cause> chain = new ArrayList<>(one(step, Kind.STAGE, waited + "in admission control"));
        chain.addAll(ofStep(forCore));
        return chain;
    }

    private static boolean isIn(Step step, AdmissionStage stage) {
        return step.about().startsWith(stage.name().toLowerCase(Locale.ROOT));
    }

    /** Who holds it, and what kept that node from giving it up. */
    private List<Cause> descriptorLease(Step step) {
        List<Cause> chain = new ArrayList<>(machines.of(step, Kind.NETWORK));
        chain.set(
                0,
                new Cause(
                        Kind.DESCRIPTOR_LEASE,
                        step.fromNanos(),
                        "a schema change waited for " + step.about()
                                + ", which had a descriptor lease"));
        return chain;
    }

    RunFacts facts() {
        return troubles.facts();
    }

    /** A chain, and behind its refusals for a timestamp the steps that had set the clocks. */
    List<Cause> withClocks(List<Cause> chain, String load) {
        return chain.stream()
                .flatMap(
                        cause -> Stream.concat(Stream.of(cause), refusals.wrongClocks(load, cause)))
                .distinct()
                .toList();
    }

    /** The statements of the timeline with which a load's clients began to be refused. */
    List<Cause> refusing(String load, long sinceNanos, String error) {
        return troubles.timeline()
                .changes(
                        troubles.facts().addressOf(load),
                        sinceNanos - TOLD_NANOS_MIN,
                        sinceNanos,
                        error);
    }

    /** Clients go where the load balancer sends them, which trusts its health checks alone. */
    private List<Cause> connect(Step step) {
        String load = step.host().substring(step.host().indexOf('-') + 1);
        return troubles.withoutBackend(load, step.fromNanos(), step.untilNanos())
                .filter(none ->
                        none.nanosWithin(step.fromNanos(), step.untilNanos()) >= step.nanos() / 2)
                .map(none -> unchecked(none, load))
                .orElseGet(() -> login(step, troubles.facts().addressOf(load)));
    }

    /** With nothing wrong about its gateway, a login waits for the range that has the users. */
    private List<Cause> login(Step step, String virtualCluster) {
        List<Cause> chain = new ArrayList<>(machines.of(step, Kind.SESSION));
        String system = SimClusters.beside(virtualCluster, "system");
        String range = virtualCluster + (virtualCluster.equals(system) ? ".tables" : ".system");
        long from = step.fromNanos();
        // A node that starts has no server to log in to.
        if (chain.size() == 1 && !machine(step).isEmpty() && !machines.wasMostlyStarting(step)) {
            leases.longestGap(List.of(range), from, step.untilNanos())
                    .filter(gap -> gap.nanosWithin(from, step.untilNanos()) >= step.nanos() / 2)
                    .ifPresent(gap -> {
                        chain.addAll(one(
                                step,
                                Kind.LEASE,
                                "a server's first login reads the users from " + range));
                        chain.addAll(leases.of(gap));
                    });
        }
        return chain.size() == 1 ? Chains.inTurn(chain, machines.starting(step)) : chain;
    }

    /** Whoever was down last left the load balancer without a node. */
    private List<Cause> unchecked(Trouble without, String load) {
        long from = without.fromNanos();
        List<Cause> chain = new ArrayList<>(List.of(new Cause(
                without.kind(),
                from,
                "the load balancer " + without.text() + " from " + Troubles.seconds(from)
                        + (without.untilNanos() == Long.MAX_VALUE
                                ? " on"
                                : " to " + Troubles.seconds(without.untilNanos())))));
        List<Trouble> downs = troubles.nodesBeside(troubles.facts().addressOf(load)).stream()
                .flatMap(node ->
                        troubles
                                .condition(node, from - CHECKING_NANOS_MAX, from, Kind.SERVICE)
                                .stream())
                .filter(down -> down.kind() == Kind.PROCESS_DOWN || down.kind() == Kind.SERVICE)
                .toList();
        troubles.facts()
                .lastMarkedDown(load, from)
                .filter(node -> downs.stream().noneMatch(down -> down.host().equals(node)))
                .flatMap(node -> notLive(node, from))
                .ifPresent(chain::add);
        downs.stream()
                .max(Comparator.comparingLong(Trouble::fromNanos))
                .ifPresent(last -> chain.addAll(troubles.withStep(last.host(), last)));
        return chain.size() == 1 ? Chains.inTurn(chain, unanswering(load, from)) : chain;
    }

    /** The node that was marked down last ran, and did not answer its checks. */
    private List<Cause> unanswering(String load, long markedNanos) {
        return troubles.facts()
                .lastMarkedDown(load, markedNanos)
                .flatMap(node ->
                        troubles.facts().condition(node, markedNanos, markedNanos, Kind.PAUSE))
                .map(still -> troubles.withStep(still.host(), still))
                .orElse(List.of());
    }

    /** A node that runs is not ready while its liveness record has run out. */
    private Optional<Cause> notLive(String node, long markedNanos) {
        return troubles.facts()
                .last(
                        markedNanos - CHECKING_NANOS_MAX,
                        markedNanos,
                        (host, change) -> host.equals(node)
                                && change instanceof KvServerChange.HeartbeatFailed)
                .map(failed -> new Cause(
                        Kind.SESSION,
                        markedNanos,
                        node + ", the last, ran, and could not renew its liveness record"));
    }

    /** The range that says where all others are. */
    private static String meta(Step step) {
        return SimClusters.beside(step.host(), "system.meta");
    }

    private static List<Cause> lookedUp(Step step) {
        return one(step, Kind.LEASE, "where the range is had to be looked up in " + meta(step));
    }

    /** A node that does not know where a range is asks who has the lease of the meta range. */
    private List<Cause> lookup(Step step) {
        Optional<String> holder = troubles.holder(Lane.Kind.LEASE, meta(step), step.fromNanos());
        if (holder.isEmpty()) {
            return lookedUp(step);
        }
        List<Cause> chain = new ArrayList<>(lookedUp(step));
        chain.addAll(ofStep(new Step(
                Part.ASK,
                step.host(),
                holder.get(),
                step.fromNanos(),
                step.untilNanos(),
                step.isOwn(),
                List.of())));
        return chain;
    }

    /** A leaseholder that does not lead hands its writes to who does. */
    private List<Cause> propose(Step step) {
        Optional<String> leader = troubles.holder(Lane.Kind.LEADER, step.about(), step.fromNanos());
        if (leader.equals(Optional.of(step.host()))) {
            return machines.of(step, Kind.PROCESSOR);
        }
        List<Cause> chain = new ArrayList<>(one(
                step,
                Kind.LEADERSHIP,
                "writes to " + step.about() + " waited on " + step.host() + ", which held its lease"
                        + leader.map(node -> ", for " + node + ", which led its Raft group")
                                .orElse(", while nobody led its Raft group")));
        List<String> voters = troubles.votersBeside(step.host(), step.about(), step.fromNanos());
        troubles.loss(step.host(), voters, step.fromNanos(), step.untilNanos())
                .ifPresent(lost -> chain.addAll(machines.lostBetween(lost, step.host())));
        List<Cause> befallen = new QuorumReasons(troubles).ofLeader(step);
        return Chains.addsStep(befallen, chain) ? Chains.inTurn(chain, befallen) : chain;
    }

    /** What the holder waited for is not known; what was done to the leaseholder's node is. */
    private List<Cause> heldByUnknown(Step step, Kind kind, String text) {
        List<Cause> chain = new ArrayList<>(one(step, kind, text));
        troubles.step(step.host(), step.host(), false, step.fromNanos(), step.untilNanos())
                .ifPresent(chain::add);
        return chain;
    }

    /** Who held the keys, and what those operations waited for meanwhile. */
    private List<Cause> latch(Step step) {
        List<Holder> holders = step.holders();
        String keys = " held the same keys of " + step.about();
        if (holders.isEmpty()) {
            return heldByUnknown(step, Kind.LATCH, "earlier operations" + keys);
        }
        String who = holders.size() == 1
                ? "an operation of " + holders.get(0).client() + keys
                : holders.size() + " earlier operations" + keys + " in turn";
        List<Cause> chain = new ArrayList<>(one(step, Kind.LATCH, who));
        Step most = PathWaits.longestFirst(holders.stream()
                        .flatMap(holder -> holder.steps().stream())
                        .toList())
                .get(0);
        long held = holders.stream().mapToLong(Holder::nanos).sum();
        if (most.nanos() >= held * EXPLAINING_SHARE) {
            chain.addAll(ofStep(most));
        }
        return chain;
    }

    static List<Cause> one(Step step, Kind kind, String text) {
        return List.of(new Cause(kind, step.fromNanos(), text));
    }
}
