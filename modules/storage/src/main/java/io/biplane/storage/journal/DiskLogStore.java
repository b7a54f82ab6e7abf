package io.biplane.storage.journal;

import io.biplane.base.random.SimRandom;
import io.biplane.kernel.disk.Damage;
import io.biplane.kernel.disk.Damageable;
import io.biplane.kernel.disk.SimulatedVolumes;
import io.biplane.kernel.host.Disk;
import io.biplane.storage.commit.Syncer;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Logs on a simulated disk, in a volume that outlives the process; power loss takes back what no
 * sync covered.
 */
public final class DiskLogStore implements LogStore {
    private final Disk disk;
    private final SimulatedVolumes volumes;
    private final String volumeName;
    private final Volume volume;

    private static final class Volume implements Damageable {
        private final TreeMap<String, LogIndex<HeldBatch>> logs = new TreeMap<>();

        LogIndex<HeldBatch> log(String name) {
            return logs.computeIfAbsent(name, unused -> new LogIndex<>(0, 0));
        }

        @Override
        public Optional<String> damage(Damage damage, SimRandom random) {
            List<String> names = logs.entrySet().stream()
                    .filter(log -> log.getValue().count() > 0)
                    .map(Map.Entry::getKey)
                    .toList();
            if (names.isEmpty()) {
                return Optional.empty();
            }
            String name = names.get(random.nextInt(names.size()));
            LogIndex<HeldBatch> log = logs.get(name);
            int hit = random.nextInt(log.count());
            int other = random.nextInt(log.count());
            if (damage == Damage.MISDIRECTED_WRITE && other > hit) {
                log.replace(hit, log.at(other));
                log.replace(other, log.at(other).rotten(random));
            } else {
                // What lay in the place before has the checksum of something else.
                log.replace(hit, log.at(hit).rotten(random));
            }
            return Optional.of(damage + " at batch " + hit + " of " + log.count() + " of " + name);
        }
    }

    /** The logs in the volume of that name. */
    public DiskLogStore(Disk disk, String volumeName) {
        this.disk = disk;
        this.volumes = SimulatedVolumes.of(disk);
        this.volumeName = volumeName;
        this.volume = volumes.volume(volumeName, Volume::new);
    }

    @Override
    public synchronized void append(String log, EventBatch batch) {
        LogIndex<HeldBatch> index = volume.log(log);
        index.checkIsAbove(log, batch.first());
        if (!disk.hasRoomFor(batch.bytes())) {
            throw new LogWriteException("no room on the disk for " + batch + " of " + log);
        }
        long before = index.highest();
        index.append(new LogIndex.Entry<>(batch.first(), batch.last(), HeldBatch.of(batch)));
        volumes.written(volumeName, batch.bytes(), () -> index.takeBackAppend(before));
    }

    @Override
    public synchronized void deleteTo(String log, long toSequenceNumber) {
        LogIndex<HeldBatch> index = volume.log(log);
        long to = Math.min(toSequenceNumber, index.highest());
        if (to > index.deletedTo()) {
            long before = index.deletedTo();
            List<LogIndex.Entry<HeldBatch>> dropped = index.deleteTo(to);
            long freedBytes = dropped.stream()
                    .mapToLong(entry -> entry.batch().sizeBytes())
                    .sum();
            volumes.written(volumeName, -freedBytes, () -> index.takeBackDelete(before, dropped));
        }
    }

    @Override
    public synchronized long highestSequenceNumber(String log) {
        return volume.log(log).highest();
    }

    @Override
    public synchronized void replay(
            String log, long from, long to, long max, Consumer<StoredEvent> visitor) {
        LogIndex<HeldBatch> index = volume.log(log);
        long start = Math.max(from, index.deletedTo() + 1);
        Replay replay = new Replay(start, to, max, visitor);
        index.forEach(start, to, entry -> {
            if (!replay.isDone()) {
                replay.accept(entry.batch().read(entry.first()));
            }
        });
    }

    /** Size of the batches of a log from a sequence number on. */
    synchronized long bytes(String log, long from) {
        long[] sum = {0};
        volume.log(log)
                .forEach(from, Long.MAX_VALUE, entry -> sum[0] += entry.batch().sizeBytes());
        return sum[0];
    }

    @Override
    public Syncer syncer() {
        return disk::sync;
    }

    @Override
    public void close() {
        // the volume is the disk's and stays
    }

    /**
     * Whether the volume has writes that no sync has covered, such as those of a killed process.
     */
    boolean hasUnsynced() {
        return volumes.hasUnsynced(volumeName);
    }
}
