package io.biplane.kernel.disk;

import static java.util.stream.Collectors.joining;

import io.biplane.base.random.Latency;
import io.biplane.base.random.SimRandom;
import io.biplane.kernel.fault.HostFault;
import io.biplane.kernel.fault.HostFaults;
import io.biplane.kernel.host.Disk.SyncListener;
import io.biplane.kernel.host.Disk.SyncOutcome;
import io.biplane.kernel.loop.EventLoop;
import io.biplane.kernel.loop.LoopProcess;
import io.biplane.kernel.queue.SimEvent;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * A machine's disk: volumes that outlive processes, changes that are durable only after a sync, and
 * everything that can go wrong with that.
 *
 * <p>Syncs overlap but complete in the order asked for, as a device with a volatile cache flushes
 * everything written so far. Reads and syncs begin as bandwidth and operations a second let them
 * ({@link DeviceQueue}). A sync in progress goes on when the process is killed (the kernel owns it)
 * and ends with the power.
 *
 * <p>Owner object of a disk's state, hence more fields than usual. What goes wrong with it is read
 * from its machine's {@link HostFaults}.
 */
public final class SimDisk {
    private final EventLoop loop;
    private final HostFaults faults;
    private final SimRandom random;
    /** Draws how long reads take, so that they leave the syncs' draws alone. */
    private final SimRandom readRandom;

    private final DeviceQueue queue = new DeviceQueue();
    private final Map<String, Object> volumes = new LinkedHashMap<>();
    private final ArrayDeque<Change> unsynced = new ArrayDeque<>();
    private final List<Operation> held = new ArrayList<>();
    /** Syncs that are not over, oldest first. */
    private final ArrayDeque<AskedSync> asked = new ArrayDeque<>();

    /** Those that the device has taken in, in the order in which they complete. */
    private final ArrayDeque<Sync> syncing = new ArrayDeque<>();

    /** The disk's own speed, without any fault. */
    private DeviceSpec device;

    private final Map<Refusal, List<Runnable>> listeners = new EnumMap<>(Refusal.class);

    /** The disk's own, without any fault. */
    private long capacityBytes;
    /** Latencies that count where longer than the disk's own; none when no fault slows it. */
    private List<HostFault.SlowDisk> slowing = List.of();
    /** What all volumes hold. */
    private long usedBytes;
    /** Changes reported since the disk was made. */
    private long changeCount;
    /** Changes that were told to be durable, whether they are or not. */
    private long promisedCount;

    /** Raised by a power loss: syncs begun before it never complete. */
    private int powerCycle;

    private boolean stalled;
    private boolean failingSyncs;
    private boolean losingSyncs;
    private boolean tearing;
    /** What fits now: the least of the disk's own capacity and what faults leave of it. */
    private long roomBytes;

    /**
     * A disk of that speed, which holds {@code capacityBytes}.
     *
     * @param random of the syncs and of what goes wrong
     * @param readRandom of the reads
     */
    public SimDisk(
            EventLoop loop,
            HostFaults faults,
            SimRandom random,
            SimRandom readRandom,
            DeviceSpec device,
            long capacityBytes) {
        this.loop = loop;
        this.faults = faults;
        this.random = random;
        this.readRandom = readRandom;
        this.device = device;
        this.capacityBytes = capacityBytes;
        this.roomBytes = capacityBytes;
        faults.onChange(this::faultsChanged);
    }

    /** What a disk can refuse. */
    public enum Refusal {
        NO_ROOM,
        FAILED_SYNC
    }

    private record Change(String volume, long growthBytes, SimulatedVolumes.Undo undo) {}

    private record AskedSync(LoopProcess process, SyncListener listener, long coversCount) {}

    /** The volume of that name, made when missing. */
    @SuppressWarnings("unchecked")
    <V> V volume(String name, Supplier<V> create) {
        return (V) volumes.computeIfAbsent(name, missing -> create.get());
    }

    void written(String volume, long growthBytes, long writtenBytes, SimulatedVolumes.Undo undo) {
        queue.wrote(writtenBytes);
        usedBytes += growthBytes;
        changeCount++;
        unsynced.addLast(new Change(volume, growthBytes, undo));
    }

    boolean hasRoomFor(long bytes) {
        boolean fits = usedBytes + bytes <= roomBytes;
        if (!fits) {
            happens(Refusal.NO_ROOM);
        }
        return fits;
    }

    /** Has something done once, when the disk next refuses in that way. For observers. */
    public void whenNext(Refusal refusal, Runnable listener) {
        listeners.computeIfAbsent(refusal, none -> new ArrayList<>()).add(listener);
    }

    private void happens(Refusal refusal) {
        Optional.ofNullable(listeners.remove(refusal)).ifPresent(all -> all.forEach(Runnable::run));
    }

    long changeCount() {
        return changeCount;
    }

    void sync(LoopProcess process, SyncListener listener, long coversCount) {
        asked.addLast(new AskedSync(process, listener, coversCount));
        submit(new Sync());
    }

    void transfer(LoopProcess process, long bytes, Runnable done) {
        submit(new Transfer(process, bytes, done));
    }

    private void submit(Operation operation) {
        if (stalled) {
            held.add(operation);
        } else {
            operation.begin();
        }
    }

    private long drawLatency() {
        if (slowing.isEmpty()) {
            return device.sync().draw(random);
        }
        long longest = 0;
        for (HostFault.SlowDisk slow : slowing) {
            longest = Math.max(longest, slow.sync().draw(random));
        }
        Latency own = device.sync();
        return longest >= own.mostNanos() ? longest : Math.max(longest, own.draw(random));
    }

    /** Something the device does for a process. */
    private abstract class Operation extends SimEvent {
        private final int begunInPowerCycle = powerCycle;

        /** The device takes it in; {@link #done} comes when it is through. */
        abstract void begin();

        /** It is through. */
        abstract void done();

        @Override
        public void fire() {
            if (begunInPowerCycle != powerCycle) {
                return;
            }
            if (stalled) {
                held.add(this);
                return;
            }
            done();
        }
    }

    /** No task is ready when the device's event fires, so this one needs no step of its own. */
    private void tell(LoopProcess process, Runnable told) {
        if (process.isAlive()) {
            process.run(told);
        }
    }

    /**
     * A stall may let a later one get through first; whichever does ends the oldest that was asked
     * for.
     */
    private final class Sync extends Operation {
        /** When the device gets to it. */
        private long takenAtNanos;

        /** When it would complete if no other were ahead of it. */
        private long ownAtNanos;

        private long atNanos;

        @Override
        void begin() {
            takenAtNanos = queue.takeSync(loop.nowNanos(), device);
            ownAtNanos = takenAtNanos + drawLatency();
            getInLine();
        }

        private void getInLine() {
            atNanos = Math.max(ownAtNanos, syncing.isEmpty() ? 0 : syncing.peekLast().atNanos);
            syncing.addLast(this);
            loop.at(atNanos, this);
        }

        /** What is left of it takes no longer than a sync that is asked for now. */
        void hurry() {
            loop.cancel(this);
            ownAtNanos =
                    Math.min(ownAtNanos, Math.max(takenAtNanos, loop.nowNanos()) + drawLatency());
            getInLine();
        }

        @Override
        public void fire() {
            syncing.remove(this);
            super.fire();
        }

        @Override
        void done() {
            AskedSync oldest = asked.removeFirst();
            if (!failingSyncs && !losingSyncs) {
                makeDurable(oldest.coversCount());
            }
            if (!failingSyncs) {
                promisedCount = Math.max(promisedCount, oldest.coversCount());
            } else {
                happens(Refusal.FAILED_SYNC);
            }
            SyncOutcome outcome = failingSyncs ? SyncOutcome.FAILED : SyncOutcome.SYNCED;
            tell(oldest.process(), () -> oldest.listener().onSync(outcome));
        }
    }

    /** What goes to or comes from files that no sync is waited for. */
    private final class Transfer extends Operation {
        private final LoopProcess process;
        private final long bytes;
        private final Runnable done;

        Transfer(LoopProcess process, long bytes, Runnable done) {
            this.process = process;
            this.bytes = bytes;
            this.done = done;
        }

        @Override
        void begin() {
            long movedAtNanos = queue.take(loop.nowNanos(), bytes, device);
            loop.at(movedAtNanos + device.read().draw(readRandom), this);
        }

        @Override
        void done() {
            tell(process, done);
        }
    }

    private void makeDurable(long untilCount) {
        while (durableCount() < untilCount) {
            unsynced.removeFirst();
        }
    }

    /** Changes that no loss of power can undo any more. */
    private long durableCount() {
        return changeCount - unsynced.size();
    }

    /**
     * Power is lost: unsynced changes are undone, newest first. With a torn tail a prefix of each
     * volume's stays, drawn for each alone, and of its next one perhaps a part.
     */
    public void powerLost() {
        forgetOperations();
        Map<String, Integer> toUndo = drawLosses();
        int kept = 0;
        int undone = 0;
        while (!unsynced.isEmpty()) {
            Change change = unsynced.pollLast();
            int left = toUndo.merge(change.volume(), -1, Integer::sum);
            if (left < 0) {
                kept++;
                continue;
            }
            usedBytes -= change.growthBytes();
            if (tearing && left == 0) {
                change.undo().tear(random);
            } else {
                change.undo().run();
            }
            undone++;
        }
        note("disk.power_loss", undone + " changes undone, " + kept + " torn in");
        if (kept > 0 && undone > 0) {
            note("disk.partly_written", kept + " of " + (kept + undone) + " changes");
        }
    }

    /** How many of its newest changes each volume loses with the power. */
    private Map<String, Integer> drawLosses() {
        Map<String, Integer> losses = new TreeMap<>();
        unsynced.forEach(change -> losses.merge(change.volume(), 1, Integer::sum));
        if (tearing) {
            losses.replaceAll((volume, count) -> count - random.nextInt(count + 1));
        }
        return losses;
    }

    /** Forgets all volumes, as an empty disk in place of this one would. */
    public void wipe() {
        dispose();
        unsynced.clear();
        usedBytes = 0;
        forgetOperations();
    }

    private void forgetOperations() {
        powerCycle++;
        held.clear();
        asked.clear();
        syncing.clear();
        queue.clear(loop.nowNanos());
    }

    /** Takes over what lies on another disk, which is empty then. */
    public void takeContentOf(SimDisk other) {
        wipe();
        volumes.putAll(other.volumes);
        unsynced.addAll(other.unsynced);
        changeCount += other.unsynced.size();
        usedBytes = other.usedBytes;
        other.volumes.clear(); // they live on here
        other.wipe();
    }

    // ------------------------------------------------------------------ properties and faults

    private void faultsChanged() {
        List<HostFault.SlowDisk> slower = faults.of(HostFault.SlowDisk.class);
        if (!slower.equals(slowing)) {
            boolean hasEnded = slower.size() < slowing.size();
            slowing = slower;
            note("disk.sync_latency", latencyText());
            if (hasEnded) {
                List<Sync> underWay = List.copyOf(syncing);
                syncing.clear();
                underWay.forEach(Sync::hurry);
            }
        }
        failingSyncs = flag(HostFault.FailingSyncs.class, failingSyncs, "disk.sync_error");
        losingSyncs = flag(HostFault.LostSyncs.class, losingSyncs, "disk.lost_sync");
        tearing = flag(HostFault.TornTails.class, tearing, "disk.torn_tail");
        long room = capacityBytes;
        for (HostFault.SmallDisk small : faults.of(HostFault.SmallDisk.class)) {
            room = Math.min(room, small.capacityBytes());
        }
        if (room != roomBytes) {
            roomBytes = room;
            note("disk.capacity", Long.toString(room));
        }
        boolean stalls = faults.any(HostFault.DiskStall.class);
        if (stalls && !stalled) {
            stalled = true;
            note("disk.stall", "");
        } else if (!stalls && stalled) {
            stalled = false;
            note("disk.release", "");
            List<Operation> waiting = List.copyOf(held);
            held.clear();
            waiting.forEach(Operation::begin);
        }
    }

    /** Whether such a fault is in force now; a change is told. */
    private boolean flag(Class<? extends HostFault> kind, boolean before, String told) {
        boolean now = faults.any(kind);
        if (now != before) {
            note(told, Boolean.toString(now));
        }
        return now;
    }

    private String latencyText() {
        return slowing.isEmpty()
                ? device.sync().toString()
                : slowing.stream().map(slow -> slow.sync().toString()).collect(joining(", "));
    }

    /** Sets how long syncs take from now on when no fault says otherwise. */
    public void syncLatency(Latency latency) {
        device(device.sync(latency));
    }

    /** Sets how fast the disk is from now on when no fault says otherwise. */
    public void device(DeviceSpec spec) {
        device = spec;
        note("disk.sync_latency", spec.sync().toString());
    }

    /** Time the device was at work since it was made, in nanoseconds. */
    public long busyNanos() {
        return queue.busyNanos(loop.nowNanos());
    }

    /** Whether it is stalled. */
    public boolean isStalled() {
        return stalled;
    }

    /** Sets the capacity; below {@link #usedBytes} the disk is full at once. */
    public void capacity(long bytes) {
        capacityBytes = bytes;
        faultsChanged();
    }

    /** What the volumes hold, in bytes, as they reported it. */
    public long usedBytes() {
        return usedBytes;
    }

    /**
     * Damages a record in a volume; false when there is no such volume or it has none.
     *
     * @param random which record, and how
     */
    public boolean damage(String volume, Damage damage, SimRandom random) {
        Optional<String> damaged = volumes.get(volume) instanceof Damageable damageable
                ? damageable.damage(damage, random)
                : Optional.empty();
        damaged.ifPresent(record -> note("disk.damage", volume + ": " + record));
        return damaged.isPresent();
    }

    /** The simulation is over: gives back what the volumes hold and forgets them. */
    public void dispose() {
        for (Object volume : volumes.values()) {
            if (volume instanceof Disposable disposable) {
                disposable.dispose();
            }
        }
        volumes.clear();
    }

    /** Changes that a power loss now would undo. */
    public int unsyncedCount() {
        return unsynced.size();
    }

    /** Whether a power loss now would undo a change that a sync has told to be durable. */
    public boolean hasLostSyncs() {
        return promisedCount > durableCount();
    }

    long promisedCount() {
        return promisedCount;
    }

    boolean hasUnsynced(String volume) {
        return unsynced.stream().anyMatch(change -> change.volume().equals(volume));
    }

    private void note(String kind, String detail) {
        loop.trace().fault(loop.nowNanos(), faults.host(), kind, detail);
    }
}
