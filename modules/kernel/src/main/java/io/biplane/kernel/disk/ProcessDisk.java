package io.biplane.kernel.disk;

import io.biplane.kernel.host.Disk;
import io.biplane.kernel.host.Records;
import io.biplane.kernel.loop.LoopProcess;
import io.biplane.kernel.loop.Outbox;
import io.biplane.kernel.record.RecordFile;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * A process's hand on its machine's disk: what it asks for after its death has no effect, and
 * nothing is told to it.
 */
public final class ProcessDisk implements Disk, SimulatedVolumes {
    private final SimDisk disk;
    private final LoopProcess process;
    /** Opened by the first who asks; each process reads them anew. */
    private Optional<RecordFile> records = Optional.empty();
    /** Syncs asked for that have not ended. */
    private int waiting;
    /** When one was last begun with no other waiting, or ended; of no meaning while none waits. */
    private long progressAtNanos;

    public ProcessDisk(SimDisk disk, LoopProcess process) {
        this.disk = disk;
        this.process = process;
    }

    @Override
    public Records records() {
        if (records.isEmpty()) {
            records = Optional.of(RecordFile.open(new SimFile(this, RecordFile.NAME)));
        }
        return records.get();
    }

    @Override
    public <V> V volume(String name, Supplier<V> create) {
        return disk.volume(name, create);
    }

    @Override
    public void written(String volume, long growthBytes, long writtenBytes, Undo undo) {
        disk.written(volume, growthBytes, writtenBytes, undo);
    }

    @Override
    public boolean hasUnsynced(String volume) {
        return disk.hasUnsynced(volume);
    }

    @Override
    public boolean hasRoomFor(long bytes) {
        return disk.hasRoomFor(bytes);
    }

    @Override
    public void sync(SyncListener listener) {
        Outbox outbox = process.loop().outbox();
        long coversCount = disk.changeCount();
        SyncListener counted = counted(listener);
        SyncListener noting = records.isEmpty() ? counted : records.get().noting(counted);
        if (outbox == null) {
            disk.sync(process, noting, coversCount);
        } else {
            outbox.add(() -> disk.sync(process, noting, coversCount));
        }
    }

    @Override
    public void transfer(long bytes, Runnable done) {
        Outbox outbox = process.loop().outbox();
        if (outbox == null) {
            disk.transfer(process, bytes, done);
        } else {
            outbox.add(() -> disk.transfer(process, bytes, done));
        }
    }

    private SyncListener counted(SyncListener listener) {
        if (waiting++ == 0) {
            progressAtNanos = process.loop().nowNanos();
        }
        return outcome -> {
            waiting--;
            progressAtNanos = process.loop().nowNanos();
            listener.onSync(outcome);
        };
    }

    @Override
    public long writeCount() {
        return disk.changeCount();
    }

    @Override
    public long syncedCount() {
        return disk.promisedCount();
    }

    @Override
    public long stalledNanos() {
        return waiting == 0 ? 0 : process.loop().nowNanos() - progressAtNanos;
    }

    @Override
    public String toString() {
        return "the disk of " + process.hostName();
    }
}
