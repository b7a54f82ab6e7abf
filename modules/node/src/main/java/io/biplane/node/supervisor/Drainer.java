package io.biplane.node.supervisor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;

import io.biplane.kvserver.liveness.NodeLiveness;
import io.biplane.kvserver.store.Store;
import io.biplane.node.change.NodeChange;
import io.biplane.node.drain.DrainListener;
import io.biplane.node.drain.DrainOptions;
import io.biplane.node.drain.DrainOutcome;
import io.biplane.node.drain.NodeDrain;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.settings.registry.SettingsSnapshot;
import io.biplane.sqlserver.drain.ServerDrain;
import io.biplane.sqlserver.tenant.VirtualClusters;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Carries {@link NodeDrain} out for the guardian. Mutable: where the drain stands, who watches it.
 */
final class Drainer {
    /** Longest pass of lease transfers. */
    private static final Setting<Duration> LEASE_TRANSFER_TIMEOUT = Setting.duration(
            "server.shutdown.lease_transfer_iteration.timeout", SettingScope.SYSTEM_ONLY);

    private final NodeParts parts;
    private final TimerScheduler<SystemClusterSupervisor.Command> timers;
    private final ActorRef<NodeLiveness.Stored> shown;
    private final ActorRef<Store.DrainProgress> passes;
    private final List<Asker> askers = new ArrayList<>();
    /** Where the drain stands; empty before it begins, and never again. */
    private Optional<NodeDrain> drain = Optional.empty();

    /** Whether a pass of lease transfers is under way, or the liveness record is being written. */
    private boolean isMovingLeases;
    /** What a drain had left when last heard of; looked at each round. */
    private Optional<VirtualClusters.Remaining> left = Optional.empty();

    /** Who waits for the drain, until when, and whether the process is to end with it. */
    private record Asker(DrainListener listener, long deadlineAtNanos, boolean endsProcess) {}

    /** What the guardian does next. */
    enum Verdict {
        GO_ON,
        END_PROCESS
    }

    Drainer(
            NodeParts parts,
            ActorContext<SystemClusterSupervisor.Command> context,
            TimerScheduler<SystemClusterSupervisor.Command> timers) {
        this.parts = parts;
        this.timers = timers;
        this.shown = context.messageAdapter(
                NodeLiveness.Stored.class, SystemClusterSupervisor.ShownAsDraining::new);
        this.passes = context.messageAdapter(
                Store.DrainProgress.class, SystemClusterSupervisor.PassOver::new);
    }

    /**
     * Begins, or joins the drain under way with patience of its own; after one that is done it
     * looks at the leases again.
     */
    void begin(DrainOptions options, DrainListener listener) {
        askers.add(new Asker(listener, now() + limitNanos(options), options.shutdown()));
        awaitFirstDeadline();
        if (drain.filter(NodeDrain::isDone).isPresent()) {
            // It may have taken leases since, where no other replica could lead.
            drain = Optional.of(NodeDrain.again());
            isMovingLeases = true;
            moveLeases();
            return;
        }
        if (drain.isPresent()) {
            // What is under way may wait for a liveness range that is gone; asking again is
            // harmless.
            isMovingLeases = false;
            report(drain.get());
            proceed(drain.get());
            return;
        }
        drain = Optional.of(NodeDrain.begin());
        emitStep(NodeDrain.Step.TENANTS);
        parts.virtualClusters().tell(VirtualClusters.DrainTenants.INSTANCE);
    }

    private OptionalLong firstDeadline() {
        return askers.stream().mapToLong(Asker::deadlineAtNanos).min();
    }

    private void awaitFirstDeadline() {
        firstDeadline()
                .ifPresent(deadline -> timers.startSingleTimer(
                        SystemClusterSupervisor.DrainLate.INSTANCE,
                        Duration.ofNanos(Math.max(0, deadline - now()))));
    }

    private long limitNanos(DrainOptions options) {
        SettingsSnapshot settings = parts.systemSettings();
        NodeDrain.ServerLimits limits = new NodeDrain.ServerLimits(
                ServerDrain.INITIAL_WAIT.in(settings).toNanos(),
                ServerDrain.CONNECTIONS_TIMEOUT.in(settings).toNanos(),
                ServerDrain.TRANSACTIONS_TIMEOUT.in(settings).toNanos());
        return NodeDrain.limitNanos(options.drainWait().toNanos(), limits, passNanos());
    }

    private long passNanos() {
        return LEASE_TRANSFER_TIMEOUT.in(parts.systemSettings()).toNanos();
    }

    /**
     * While virtual clusters' servers drain, rounds look at what is left; the system's is waited
     * for within a round.
     */
    Verdict onServers(VirtualClusters.Remaining remaining) {
        boolean isFirst = left.isEmpty();
        left = Optional.of(remaining);
        if (drain.orElseThrow().step() == NodeDrain.Step.TENANTS && !isFirst) {
            return Verdict.GO_ON;
        }
        return look(remaining);
    }

    /** The next round. */
    Verdict onRound() {
        if (drain.orElseThrow().step() == NodeDrain.Step.LEASES) {
            moveLeases();
            return Verdict.GO_ON;
        }
        return look(left.orElseThrow());
    }

    private void nextRound() {
        timers.startSingleTimer(
                SystemClusterSupervisor.DrainRound.INSTANCE,
                Duration.ofNanos(NodeDrain.ROUND_NANOS));
    }

    private Verdict look(VirtualClusters.Remaining remaining) {
        NodeDrain before = drain.orElseThrow();
        NodeDrain after = before.onServers(
                remaining.tenantServers(), remaining.systemServers(), remaining.sessions());
        if (after.step() == NodeDrain.Step.TENANTS) {
            nextRound();
        }
        if (after.step() != before.step()) {
            emitStep(after.step());
        }
        boolean entersSystem =
                before.step() == NodeDrain.Step.TENANTS && after.step() != NodeDrain.Step.TENANTS;
        if (entersSystem) {
            parts.virtualClusters().tell(VirtualClusters.DrainSystem.INSTANCE);
        }
        return proceed(after);
    }

    Verdict onShownAsDraining() {
        moveLeases();
        return Verdict.GO_ON;
    }

    /** A pass that left something is followed by another, as long as somebody waits for it. */
    Verdict onPassOver(Store.DrainProgress progress) {
        NodeDrain after = drain.orElseThrow().onLeases(progress.remaining());
        isMovingLeases = !after.isDone() && !askers.isEmpty();
        if (isMovingLeases) {
            nextRound();
        }
        return proceed(after);
    }

    /** An operator's patience is over. After the last one's, nothing new is begun. */
    Verdict onLate() {
        NodeDrain at = drain.orElseThrow();
        long deadline = firstDeadline().orElse(Long.MIN_VALUE);
        List<Asker> late = askers.stream()
                .filter(asker -> asker.deadlineAtNanos() == deadline)
                .toList();
        askers.removeAll(late);
        late.forEach(asker -> asker.listener().onEnd(new DrainOutcome.TimedOut(at.remaining())));
        awaitFirstDeadline();
        return Verdict.GO_ON;
    }

    private Verdict proceed(NodeDrain after) {
        boolean isNews = drain.orElseThrow().remaining() != after.remaining();
        drain = Optional.of(after);
        if (isNews) {
            report(after);
        }
        if (after.isDone()) {
            return finish();
        }
        boolean beginsLeases =
                after.step() == NodeDrain.Step.LEASES && !isMovingLeases && !askers.isEmpty();
        if (beginsLeases) {
            isMovingLeases = true;
            parts.liveness().tell(new NodeLiveness.SetDraining(true, shown));
        }
        return Verdict.GO_ON;
    }

    private void moveLeases() {
        parts.store().tell(new Store.TransferAllLeases(passNanos(), passes));
    }

    private Verdict finish() {
        timers.cancel(SystemClusterSupervisor.DrainLate.INSTANCE);
        emitStep(NodeDrain.Step.DONE);
        parts.services().emit(new NodeChange.DrainDone(parts.node()));
        boolean endsProcess = askers.stream().anyMatch(Asker::endsProcess);
        for (Asker asker : askers) {
            asker.listener().onProgress("ok");
            asker.listener().onEnd(DrainOutcome.Drained.INSTANCE);
        }
        askers.clear();
        return endsProcess ? Verdict.END_PROCESS : Verdict.GO_ON;
    }

    private void report(NodeDrain at) {
        parts.services().emit(new NodeChange.DrainRemaining(parts.node(), at.remaining()));
        for (Asker asker : askers) {
            asker.listener().onProgress(NodeDrain.progressLine(at.remaining(), at.isDone()));
            asker.listener().onRemaining(at.remaining());
        }
    }

    private void emitStep(NodeDrain.Step step) {
        parts.services().emit(new NodeChange.NodeDrainEntered(parts.node(), step));
    }

    private long now() {
        return parts.services().monotonicNanos();
    }
}
