package io.biplane.bench.storage;

import io.biplane.kernel.disk.SimFile;
import io.biplane.kernel.disk.SimulatedVolumes;
import io.biplane.kernel.host.Disk;
import io.biplane.kernel.host.Records;
import io.biplane.kernel.record.RecordFile;

import java.util.TreeMap;
import java.util.function.Supplier;

/** A disk that costs nothing: room without end, syncs at once, nothing to take back. */
final class BoundlessDisk implements Disk, SimulatedVolumes {
    private final TreeMap<String, Object> volumes = new TreeMap<>();

    @Override
    public Records records() {
        return RecordFile.open(new SimFile(this, RecordFile.NAME));
    }

    @Override
    @SuppressWarnings("unchecked")
    public <V> V volume(String name, Supplier<V> create) {
        return (V) volumes.computeIfAbsent(name, missing -> create.get());
    }

    @Override
    public void written(String volume, long growthBytes, long writtenBytes, Undo undo) {
        // never taken back
    }

    @Override
    public boolean hasRoomFor(long bytes) {
        return true;
    }

    @Override
    public void sync(SyncListener listener) {
        listener.onSync(SyncOutcome.SYNCED);
    }

    @Override
    public void transfer(long bytes, Runnable done) {
        done.run();
    }

    @Override
    public long stalledNanos() {
        return 0;
    }
}
