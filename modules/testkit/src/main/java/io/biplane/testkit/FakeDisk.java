package io.biplane.testkit;

import io.biplane.base.random.SimRandom;
import io.biplane.kernel.disk.SimFile;
import io.biplane.kernel.disk.SimulatedVolumes;
import io.biplane.kernel.host.Disk;
import io.biplane.kernel.host.Records;
import io.biplane.kernel.record.RecordFile;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * A disk whose syncs end when the test says so. Held to the kernel's simulated disk by the tests
 * that run on both.
 */
public final class FakeDisk implements Disk, SimulatedVolumes {
    private final Map<String, Object> volumes = new TreeMap<>();
    private final Deque<Change> unsynced = new ArrayDeque<>();
    private final Deque<PendingSync> syncs = new ArrayDeque<>();
    private long capacityBytes = Long.MAX_VALUE;
    private long usedBytes;
    private final boolean immediate;
    /** Opened by the first who asks after a start; a kill or power loss closes them. */
    private Optional<RecordFile> records = Optional.empty();

    private record Change(String volume, long growthBytes, Undo undo) {}

    private record PendingSync(int covered, SyncListener listener) {}

    /** A disk whose syncs wait for {@link #completeSync}. */
    public FakeDisk() {
        this(false);
    }

    private FakeDisk(boolean immediate) {
        this.immediate = immediate;
    }

    /** A disk that completes each sync inside the call. */
    public static FakeDisk immediate() {
        return new FakeDisk(true);
    }

    @Override
    public synchronized Records records() {
        if (records.isEmpty()) {
            records = Optional.of(RecordFile.open(new SimFile(this, RecordFile.NAME)));
        }
        return records.get();
    }

    @Override
    @SuppressWarnings("unchecked")
    public synchronized <V> V volume(String name, Supplier<V> create) {
        return (V) volumes.computeIfAbsent(name, unused -> create.get());
    }

    @Override
    public synchronized void written(
            String volume, long growthBytes, long writtenBytes, Undo undo) {
        usedBytes += growthBytes;
        unsynced.addLast(new Change(volume, growthBytes, undo));
    }

    /** What the volumes hold, as they reported it. */
    public synchronized long usedBytes() {
        return usedBytes;
    }

    @Override
    public synchronized boolean hasRoomFor(long bytes) {
        return usedBytes + bytes <= capacityBytes;
    }

    public synchronized void setRoom(long bytes) {
        capacityBytes = usedBytes + bytes;
    }

    @Override
    public void sync(SyncListener listener) {
        synchronized (this) {
            SyncListener noting = records.isEmpty() ? listener : records.get().noting(listener);
            syncs.addLast(new PendingSync(unsynced.size(), noting));
        }
        if (immediate) {
            completeSync(SyncOutcome.SYNCED);
        }
    }

    @Override
    public void transfer(long bytes, Runnable done) {
        done.run();
    }

    /** It has no time of its own: whoever tests with it sees {@link #pendingSyncs}. */
    @Override
    public long stalledNanos() {
        return 0;
    }

    public synchronized int pendingSyncs() {
        return syncs.size();
    }

    /** Ends the oldest sync. */
    public void completeSync(SyncOutcome outcome) {
        PendingSync sync;
        synchronized (this) {
            sync = syncs.removeFirst();
            if (outcome == SyncOutcome.SYNCED) {
                cover(sync.covered());
            }
        }
        sync.listener().onSync(outcome);
    }

    private void cover(int covered) {
        for (int i = 0; i < covered; i++) {
            unsynced.removeFirst();
        }
        List<PendingSync> rest = new ArrayList<>(syncs);
        syncs.clear();
        rest.forEach(sync -> syncs.addLast(
                new PendingSync(Math.max(0, sync.covered() - covered), sync.listener())));
    }

    /** The process is gone: nobody is told of its syncs; the page cache stays. */
    public synchronized void kill() {
        syncs.clear();
        records = Optional.empty();
    }

    /** Power is lost: as a kill, and what no sync covered is taken back. */
    public void powerOff() {
        powerOffSparing(0);
    }

    /**
     * As {@link #powerOff}, but the {@code spared} oldest uncovered writes had reached the disk
     * after all.
     */
    public synchronized void powerOffSparing(int spared) {
        kill();
        while (unsynced.size() > spared) {
            Change change = unsynced.removeLast();
            usedBytes -= change.growthBytes();
            change.undo().run();
        }
        unsynced.clear();
    }

    /**
     * As {@link #powerOff} with a torn tail: of each volume's uncovered writes a prefix drawn from
     * {@code random} had reached the disk, and a part of the next.
     */
    public synchronized void powerOffTearing(SimRandom random) {
        kill();
        Map<String, List<Change>> byVolume = new TreeMap<>();
        for (Change change : unsynced) {
            byVolume.computeIfAbsent(change.volume(), unused -> new ArrayList<>())
                    .add(change);
        }
        unsynced.clear();
        byVolume.values().forEach(changes -> tear(changes, random));
    }

    private void tear(List<Change> changes, SimRandom random) {
        int spared = random.nextInt(changes.size() + 1);
        for (int i = changes.size() - 1; i >= spared; i--) {
            Change change = changes.get(i);
            usedBytes -= change.growthBytes();
            if (i == spared) {
                change.undo().tear(random);
            } else {
                change.undo().run();
            }
        }
    }
}
