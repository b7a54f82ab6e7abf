package io.biplane.runner;

import io.biplane.runner.VerbExecutor.Firing;
import io.biplane.runner.api.StepOutcome;
import io.biplane.runner.step.DisruptedNode;
import io.biplane.runner.step.Disruptions;
import io.biplane.runner.step.PendingRemedies;
import io.biplane.runner.step.Starts;
import io.biplane.runner.step.Waiting;
import io.biplane.runner.topology.Conflicts;
import io.biplane.scenario.timeline.ClientFault;
import io.biplane.scenario.timeline.MachineFault;
import io.biplane.scenario.timeline.NetworkFault;
import io.biplane.scenario.timeline.Remedy;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.scenario.timeline.Verb;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.fault.Fault;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lasting faults in force, and what ends them: the {@code for} of their own step, {@code heal},
 * {@code resume}, the end of a paused process, or the end of the run. A step is done when its fault
 * is over on every machine, whoever ended it.
 */
final class LastingFaults {
    private final World world;
    private final SelfEnded selfEnded;
    private final Disruptions disruptions;
    private final Starts starts;
    private final Waiting waiting;
    /** By step id. */
    private final Map<String, Lasting> lasting = new TreeMap<>();

    /** By their ids, steps whose faults show only in a loss of power, and have met none. */
    private final Map<String, Firing> dormant = new TreeMap<>();

    /** By their ids, what is still to be said of steps when their faults end. */
    private final Map<String, Runnable> unjudged = new TreeMap<>();

    /** Over what nodes may end themselves while a fault lasts. */
    private enum Danger {
        NONE,
        /** Any node, when its clock is far from most others'. */
        CLOCKS,
        /** Those whose disks hang. */
        DISKS
    }

    /** A fault in force. */
    private record Lasting(Firing firing, Fault fault, Danger danger) {
        boolean endangers(SimNode node) {
            return danger != Danger.NONE && firing.nodes().contains(node.name());
        }
    }

    LastingFaults(
            World world,
            SelfEnded selfEnded,
            Disruptions disruptions,
            Starts starts,
            Waiting waiting) {
        this.starts = starts;
        this.waiting = waiting;
        this.world = world;
        this.selfEnded = selfEnded;
        this.disruptions = disruptions;
    }

    /** A fault is in force, until somebody ends it. */
    void began(Firing firing, Fault fault) {
        began(firing, fault, Danger.NONE);
    }

    /** A fault that makes the clocks of its machines wrong is in force. */
    void clocksWrong(Firing firing, Fault fault) {
        began(firing, fault, Danger.CLOCKS);
    }

    /** A fault that makes the disks of its machines slow, or hang, is in force. */
    void disksSlow(Firing firing, Fault fault) {
        began(firing, fault, Danger.DISKS);
    }

    /**
     * A fault that does nothing unless one of its machines loses its power is in force.
     *
     * @param afterNanos how long after its end that may still show it, and again while a sync is
     *     lost
     */
    void awaitsPowerLoss(Firing firing, Fault fault, long afterNanos) {
        dormant.put(firing.step().id(), firing);
        fault.onEnd(afterNanos == 0 ? () -> giveUp(firing) : () -> giveUpAfter(afterNanos, firing));
        began(firing, fault, Danger.NONE);
    }

    /**
     * A machine whose process is dead, paused or stalled makes no sync that keeps what was lost.
     */
    private void giveUpAfter(long nanos, Firing firing) {
        world.simulation().after(nanos, () -> {
            if (firing.nodes().stream()
                    .anyMatch(node -> world.simulation().host(node).disk().hasLostSyncs())) {
                giveUpAfter(nanos, firing);
            } else {
                giveUp(firing);
            }
        });
    }

    /** Has a step judged when its fault ends, or else the run. */
    void atItsEnd(Firing firing, Runnable judge) {
        unjudged.merge(firing.step().id(), judge, (first, next) -> () -> {
            first.run();
            next.run();
        });
    }

    private void judge(String stepId) {
        Optional.ofNullable(unjudged.remove(stepId)).ifPresent(Runnable::run);
    }

    /** The run is at its end: no power is lost any more, and no process meets a fault. */
    void judgeAll() {
        List.copyOf(unjudged.keySet()).forEach(this::judge);
        List.copyOf(dormant.values()).forEach(this::giveUp);
    }

    private void giveUp(Firing firing) {
        if (dormant.remove(firing.step().id()) != null) {
            firing.missed(StepOutcome.Ending.NO_EFFECT, "it met no loss of power");
        }
    }

    /** Some machines are about to be switched off. */
    void powerIsLost(List<String> machines) {
        dormant.values().removeIf(own -> own.nodes().stream().anyMatch(machines::contains));
    }

    private void began(Firing firing, Fault fault, Danger danger) {
        String id = firing.step().id();
        Verb verb = firing.step().verb();
        boolean isJudgedByRefusals = MachineFault.Symptom.REFUSAL.isOf(verb);
        if (verb instanceof MachineFault
                && verb.outlivesProcess()
                && !showsInPowerLoss(verb)
                && !isJudgedByRefusals) {
            judgePauses(firing, firing.nodes());
        }
        lasting.put(id, new Lasting(firing, fault, danger));
        fault.onEnd(() -> ended(id));
        firing.step()
                .forNanos()
                .ifPresent(nanos -> disruptions.endAfter(world.simulation(), nanos, fault::end));
    }

    /** A process feels nothing of a fault that comes and goes while it stands still. */
    void judgePauses(Firing firing, List<String> hosts) {
        long sinceNanos = world.simulation().nowNanos();
        atItsEnd(firing, () -> {
            if (hosts.stream()
                    .allMatch(host ->
                            world.simulation().host(host).cpu().isPausedSince(sinceNanos))) {
                hosts.forEach(host -> firing.missed(
                        StepOutcome.Ending.NO_EFFECT, "it lay within a pause of " + host));
            }
        });
    }

    /** {@code heal}: it is over when the nodes that it starts are up. */
    void heal(Remedy.Heal heal, Firing firing) {
        if (heal.stepId().isPresent()) {
            healNamed(heal.stepId().get(), firing);
        } else {
            world.compareRows();
            endAll();
            selfEnded.bringBack(
                    selfEnded.since(0),
                    "everything is healed",
                    firing,
                    firing.progress()::complete);
        }
    }

    private void healNamed(String idOrGroup, Firing firing) {
        List<String> own = disruptions.kept(step -> step.isCalled(idOrGroup));
        List<DisruptedNode> before = world.clusters().nodes().stream()
                .map(node -> new DisruptedNode(node.location()))
                .toList();
        endNamed(idOrGroup, firing);
        // A drain cannot be taken back half-way: its node is started behind it.
        List<DisruptedNode> due = before.stream()
                .filter(node -> !node.isKept()
                        || own.contains(node.machine().name()) && node.machine().isAskedToDrain())
                .toList();
        waiting.until(
                () -> due.stream()
                        .noneMatch(node ->
                                node.isKept() && node.machine().endedItself().isEmpty()),
                () -> waiting.until(
                        starts.areOverOrHindered(
                                due.stream().map(DisruptedNode::node).toList(),
                                this::hinderedWithoutEnd),
                        firing.progress()::complete));
    }

    /** Names of the machines that are under a fault which will end, or that a step may start. */
    Set<String> underFaults(PendingRemedies remedies) {
        Set<String> machines = new TreeSet<>(hindered(remedies::endFault));
        machines.addAll(disruptions.kept(remedies::bringBack));
        hindered(step -> step.verb().facts().endsWithResume()).stream()
                .filter(remedies::mayEndPause)
                .forEach(machines::add);
        world.clusters().nodes().stream()
                .filter(node -> !node.isRunning() || node.isAskedToDrain() && !node.isReady())
                .map(SimNode::name)
                .filter(remedies::mayStart)
                .forEach(machines::add);
        return machines;
    }

    /** What would end these faults may wait for the step that asks. */
    private Set<String> hinderedWithoutEnd() {
        Predicate<TimelineStep> hasNoEnd = step -> step.forNanos().isEmpty();
        Set<String> machines = new TreeSet<>(hindered(hasNoEnd));
        machines.addAll(disruptions.kept(hasNoEnd));
        return machines;
    }

    /** Names of the machines that are under a fault which is felt now, and of one of some steps. */
    List<String> hindered(Predicate<TimelineStep> isMeant) {
        // The end of a fault does not start a node that somebody else has ended.
        List<String> down = world.clusters().nodes().stream()
                .filter(node -> !node.isRunning() && !node.endedItselfSince(0))
                .map(SimNode::name)
                .toList();
        return lasting.values().stream()
                .filter(fault -> isMeant.test(fault.firing().step()))
                .filter(fault -> !showsInPowerLoss(fault.firing().step().verb()))
                .flatMap(this::machines)
                .filter(name -> !down.contains(name))
                .toList();
    }

    /** A wrong clock may take healthy nodes along. */
    private Stream<String> machines(Lasting fault) {
        Stream<String> own = fault.firing().sides().stream().flatMap(List::stream);
        return fault.danger() == Danger.CLOCKS
                ? Stream.concat(own, selfEnded.overClocksSince(fault.fault().sinceNanos()))
                : own;
    }

    private static boolean showsInPowerLoss(Verb verb) {
        return verb instanceof MachineFault.OfDisk fault && fault.symptom().needsPowerLoss();
    }

    /** Whether the fault of a step is in force. */
    boolean has(String stepId) {
        return lasting.values().stream()
                .anyMatch(fault -> fault.firing().step().id().equals(stepId));
    }

    /** Ends what the step of that id left, or all firings of a repeated one. */
    private void endNamed(String idOrGroup, Firing firing) {
        Predicate<TimelineStep> isMeant = step -> step.isCalled(idOrGroup);
        List<Lasting> meant = lasting.values().stream()
                .filter(fault -> isMeant.test(fault.firing().step()))
                .toList();
        if (!disruptions.end(isMeant) && meant.isEmpty()) {
            firing.missed(
                    StepOutcome.Ending.NO_EFFECT,
                    "no fault of step " + idOrGroup + " was in force");
        }
        meant.forEach(fault -> fault.fault().end());
    }

    /**
     * Whether a fault of the same kind is in force on a machine; for verbs that act on one side.
     */
    boolean isUnder(Verb verb, String node) {
        return verb.sides().size() == 1
                && lasting.values().stream()
                        .anyMatch(fault -> isSameKind(fault, verb)
                                && fault.firing().nodes().contains(node));
    }

    /**
     * Ids of the steps whose faults are of the same kind as a new one and in force on the same
     * machines, or links. What two faults do to one disk cannot be told apart, whatever their
     * verbs.
     */
    List<String> overlapped(Firing firing) {
        Set<String> places = places(firing);
        return lasting.entrySet().stream()
                .filter(entry -> isSameKind(entry.getValue(), firing.step().verb())
                        || Conflicts.shareDisks(
                                entry.getValue().firing().step().verb(),
                                firing.step().verb()))
                .filter(entry ->
                        places(entry.getValue().firing()).stream().anyMatch(places::contains))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean isSameKind(Lasting fault, Verb verb) {
        Verb other = fault.firing().step().verb();
        boolean isOfAnotherActor = other instanceof MachineFault.StallActor one
                && verb instanceof MachineFault.StallActor two
                && !one.actor().equals(two.actor());
        return other.facts().equals(verb.facts()) && !isOfAnotherActor;
    }

    /** Machines; of a fault with several sides, the links between them; of clients, their load. */
    private static Set<String> places(Firing firing) {
        if (firing.step().verb() instanceof ClientFault fault) {
            return new TreeSet<>(List.of(fault.load()));
        }
        if (firing.sides().size() < 2) {
            return firing.sides().stream()
                    .flatMap(List::stream)
                    .collect(Collectors.toCollection(TreeSet::new));
        }
        Set<String> links = new TreeSet<>();
        List<List<String>> sides = firing.sides();
        int senders = firing.step().verb() instanceof NetworkFault fault
                ? fault.senderCount()
                : sides.size();
        for (int from = 0; from < senders; from++) {
            for (int to = 0; to < sides.size(); to++) {
                for (String one : from == to ? List.<String>of() : sides.get(from)) {
                    sides.get(to).forEach(other -> links.add(one + ">" + other));
                }
            }
        }
        return links;
    }

    /** {@code resume}: ends every pause of these nodes, and of no other. */
    void resume(Firing firing) {
        firing.nodes().forEach(node -> world.simulation().host(node).resume());
        firing.progress().complete();
    }

    /** Ends every lasting fault; it is calm until the next one. */
    void endAll() {
        world.simulation().calm(true);
        // First: a fault that lay within a pause has not outlasted it.
        List.copyOf(lasting.keySet()).forEach(this::judge);
        List.copyOf(lasting.values()).forEach(fault -> fault.fault().end());
    }

    private void ended(String stepId) {
        judge(stepId);
        Lasting ended = lasting.remove(stepId);
        VerbExecutor.Progress progress = ended.firing().progress();
        if (ended.danger() == Danger.NONE) {
            progress.complete();
            return;
        }
        progress.healed();
        // Whoever ended itself meanwhile did so over this fault, or over another that lasts.
        List<SimNode> due = selfEnded.since(ended.fault().sinceNanos()).stream()
                .filter(node -> ended.danger() == Danger.CLOCKS
                        ? !node.hasEndedOverDisk()
                        : ended.endangers(node))
                .toList();
        String why = "fault " + stepId + " is over";
        if (ended.danger() == Danger.DISKS) {
            long endedAtNanos = world.simulation().nowNanos();
            selfEnded.bringBackLate(
                    ended.firing().nodes().stream().map(world.clusters()::node).toList(),
                    true,
                    node -> isKeptDown(node) || hasDiskFaultSince(node, endedAtNanos),
                    why,
                    ended.firing());
        } else {
            selfEnded.bringBackLate(
                    world.clusters().nodes(),
                    false,
                    node -> selfEnded.hasClockBeyondLimit(node)
                            || lasting.values().stream()
                                    .anyMatch(fault -> fault.danger() == Danger.CLOCKS),
                    why,
                    ended.firing());
        }
        selfEnded.bringBack(
                selfEnded.release(due, this::isKeptDown), why, ended.firing(), progress::complete);
    }

    /**
     * Whether a process would end itself again over a fault that lasts. Of a disk that is only slow
     * that is not known before.
     */
    private boolean isKeptDown(SimNode node) {
        return lasting.values().stream()
                .filter(fault -> fault.endangers(node))
                .anyMatch(fault -> fault.danger() == Danger.CLOCKS
                        ? selfEnded.hasClockBeyondLimit(node)
                        : !MachineFault.Symptom.DELAY.isOf(fault.firing().step().verb()));
    }

    /** Such a fault answers for the node's end, and starts it at its own. */
    private boolean hasDiskFaultSince(SimNode node, long atNanos) {
        return lasting.values().stream()
                .anyMatch(fault -> fault.danger() == Danger.DISKS
                        && fault.endangers(node)
                        && fault.fault().sinceNanos() >= atNanos);
    }
}
