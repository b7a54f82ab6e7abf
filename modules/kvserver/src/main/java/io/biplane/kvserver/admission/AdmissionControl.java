package io.biplane.kvserver.admission;

import io.biplane.kernel.host.Cores;
import io.biplane.kernel.host.CpuAccount;
import io.biplane.kernel.host.HostServices;
import io.biplane.kv.api.BatchExecutor;
import io.biplane.kvserver.change.AdmissionMeasurement;
import io.biplane.settings.registry.LiveSettings;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A node's admission control. KV batches and the tasks of SQL actors share one {@link WorkQueue},
 * because they compete for the same cores. The CPU takes work from it when a core has nothing else
 * to do, so work that bypasses the queue, or has passed it, runs first.
 *
 * <p>A batch also needs a slot, which it holds until its replica has taken it. The slots keep the
 * queue here, where it is ordered, and out of the replicas' mailboxes, where Raft messages would
 * wait behind it.
 */
public final class AdmissionControl implements Cores.Gate {
    private static final Setting<Boolean> ENABLED =
            Setting.bool("admission.kv.enabled", SettingScope.SYSTEM_ONLY);

    /** Enough to keep a replica busy while the next batches are on their way. Our choice. */
    static final int SLOTS_PER_CORE = 4;

    /** @param isBatch false for the task of a SQL actor */
    private record Held(Runnable turn, boolean isBatch, long sinceNanos) {}

    private final HostServices services;
    private final Cores cores;
    private final LiveSettings settings;
    private final WorkQueue<Held> queue = new WorkQueue<>();
    private final List<Slot> slots = new ArrayList<>();
    private int waitingBatches;
    private int waitingTasks;

    /** One batch's slot. */
    public final class Slot {
        private final BatchExecutor replica;

        private Slot(BatchExecutor replica) {
            this.replica = replica;
        }

        /** Returns the slot, unless it has been returned. */
        public void release() {
            slots.remove(this);
            measureQueues();
        }
    }

    public AdmissionControl(HostServices services, LiveSettings settings) {
        this.services = services;
        this.cores = services.cores();
        this.settings = settings;
    }

    /**
     * Runs {@code admitted} at once if the node has room, and otherwise queues it to run as a task
     * of its own. It may then call {@link #takeSlot}.
     *
     * @return false if it was queued
     */
    public boolean admit(CpuAccount account, WorkPriority priority, Runnable admitted) {
        measure(AdmissionMeasurement.Requested.INSTANCE);
        if (priority == WorkPriority.BYPASS
                || !settings.value(ENABLED)
                || (waitingBatches == 0 && !cores.isOverloaded() && hasSlot())) {
            measure(new AdmissionMeasurement.Admitted(true, 0));
            admitted.run();
            return true;
        }
        waitingBatches++;
        add(account, priority, WorkQueue.Kind.BATCH, cores.turn(admitted));
        return false;
    }

    /** Takes a slot for an admitted batch that goes to {@code replica}. */
    public Slot takeSlot(BatchExecutor replica) {
        Slot slot = new Slot(replica);
        if (settings.value(ENABLED) && !replica.isStalled()) {
            slots.add(slot);
        }
        measureQueues();
        return slot;
    }

    /** A stalled replica uses no CPU, so its batches lose their slots. */
    private boolean hasSlot() {
        if (slots.size() >= totalSlots()) {
            slots.removeIf(slot -> slot.replica.isStalled());
        }
        return slots.size() < totalSlots();
    }

    private int totalSlots() {
        return SLOTS_PER_CORE * cores.working();
    }

    @Override
    public boolean hold(CpuAccount account, Cores.Lane lane, Runnable turn) {
        if (!settings.value(ENABLED)) {
            return false;
        }
        waitingTasks++;
        add(
                account,
                lane == Cores.Lane.GATED_FIRST ? WorkPriority.HIGH : WorkPriority.NORMAL,
                lane == Cores.Lane.GATED_NEW ? WorkQueue.Kind.START : WorkQueue.Kind.TASK,
                turn);
        return true;
    }

    private void add(
            CpuAccount account, WorkPriority priority, WorkQueue.Kind kind, Runnable turn) {
        long nowNanos = services.monotonicNanos();
        queue.add(
                account,
                priority,
                kind,
                new Held(turn, kind == WorkQueue.Kind.BATCH, nowNanos),
                nowNanos);
        measureQueues();
    }

    @Override
    public Optional<Runnable> next() {
        long nowNanos = services.monotonicNanos();
        return queue.poll(hasSlot() || !settings.value(ENABLED), nowNanos).map(held -> {
            if (held.isBatch()) {
                waitingBatches--;
            } else {
                waitingTasks--;
            }
            measure(new AdmissionMeasurement.Admitted(
                    held.isBatch(), Math.max(0, nowNanos - held.sinceNanos())));
            measureQueues();
            return held.turn();
        });
    }

    @Override
    public boolean isEmpty() {
        return queue.isEmpty();
    }

    private void measureQueues() {
        if (services.isMeasuring()) {
            measure(new AdmissionMeasurement.Queues(
                    waitingBatches, waitingTasks, slots.size(), totalSlots()));
        }
    }

    private void measure(AdmissionMeasurement measurement) {
        services.measured(measurement);
    }
}
