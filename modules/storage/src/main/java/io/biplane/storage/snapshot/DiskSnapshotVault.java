package io.biplane.storage.snapshot;

import akka.persistence.SnapshotSelectionCriteria;

import io.biplane.base.random.SimRandom;
import io.biplane.kernel.disk.Damage;
import io.biplane.kernel.disk.Damageable;
import io.biplane.kernel.disk.SimulatedVolumes;
import io.biplane.kernel.host.DamagedStoreException;
import io.biplane.kernel.host.Disk;
import io.biplane.storage.codec.SerializedPayload;
import io.biplane.storage.commit.Syncer;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/** Snapshots on a simulated disk, as a volume that outlives the process. */
final class DiskSnapshotVault implements SnapshotVault {
    private final Disk disk;
    private final SimulatedVolumes volumes;
    private final String volumeName;
    private final Volume volume;

    /** A snapshot where it lies, and the checksum written with it. */
    private record Held(StoredSnapshot snapshot, int checksum) {
        static Held of(StoredSnapshot snapshot) {
            return new Held(snapshot, checksumOf(snapshot));
        }

        private static int checksumOf(StoredSnapshot snapshot) {
            CRC32C checksum = new CRC32C();
            checksum.update(snapshot.payload().bytes());
            return (int) checksum.getValue();
        }

        StoredSnapshot read(String persistenceId) {
            if (checksumOf(snapshot) != checksum) {
                throw new DamagedStoreException(
                        "snapshots",
                        "the checksum of " + snapshot.sequenceNumber() + " of " + persistenceId
                                + " is wrong");
            }
            return snapshot;
        }

        Held rotten(SimRandom random) {
            SerializedPayload sound = snapshot.payload();
            byte[] bytes = sound.bytes().clone();
            int bit = random.nextInt(bytes.length * Byte.SIZE);
            bytes[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
            StoredSnapshot changed = new StoredSnapshot(
                    snapshot.sequenceNumber(),
                    snapshot.timestampMillis(),
                    new SerializedPayload(sound.serializerId(), sound.manifest(), bytes));
            return new Held(changed, checksum);
        }
    }

    private static final class Volume implements Damageable {
        private final TreeMap<String, TreeMap<Long, Held>> byId = new TreeMap<>();

        TreeMap<Long, Held> of(String persistenceId) {
            return byId.computeIfAbsent(persistenceId, unused -> new TreeMap<>());
        }

        /** Which way makes no difference: each leaves bytes that their checksum does not fit. */
        @Override
        public Optional<String> damage(Damage damage, SimRandom random) {
            List<String> ids = byId.entrySet().stream()
                    .filter(entry -> !entry.getValue().isEmpty())
                    .map(Map.Entry::getKey)
                    .toList();
            if (ids.isEmpty()) {
                return Optional.empty();
            }
            String id = ids.get(random.nextInt(ids.size()));
            TreeMap<Long, Held> snapshots = byId.get(id);
            long number = List.copyOf(snapshots.keySet()).get(random.nextInt(snapshots.size()));
            snapshots.put(number, snapshots.get(number).rotten(random));
            return Optional.of(damage + " at snapshot " + number + " of " + id);
        }
    }

    DiskSnapshotVault(Disk disk, String volumeName) {
        this.disk = disk;
        this.volumes = SimulatedVolumes.of(disk);
        this.volumeName = volumeName;
        this.volume = volumes.volume(volumeName, Volume::new);
    }

    @Override
    public synchronized void save(String persistenceId, StoredSnapshot snapshot) {
        if (!disk.hasRoomFor(snapshot.bytes())) {
            throw new SnapshotWriteException("no room on the disk for a snapshot of "
                    + persistenceId + ", " + snapshot.bytes() + " bytes");
        }
        TreeMap<Long, Held> snapshots = volume.of(persistenceId);
        long number = snapshot.sequenceNumber();
        Optional<Held> before = Optional.ofNullable(snapshots.put(number, Held.of(snapshot)));
        volumes.written(
                volumeName,
                snapshot.bytes() - before.map(old -> old.snapshot().bytes()).orElse(0),
                snapshot.bytes(),
                () -> before.ifPresentOrElse(
                        old -> snapshots.put(number, old), () -> snapshots.remove(number)));
    }

    @Override
    public synchronized Optional<StoredSnapshot> select(
            String persistenceId, SnapshotSelectionCriteria criteria) {
        for (Held held : volume.of(persistenceId).descendingMap().values()) {
            if (matches(criteria, held)) {
                return Optional.of(held.read(persistenceId));
            }
        }
        return Optional.empty();
    }

    private static boolean matches(SnapshotSelectionCriteria criteria, Held held) {
        return SnapshotVault.matches(
                criteria, held.snapshot().sequenceNumber(), held.snapshot().timestampMillis());
    }

    @Override
    public synchronized void delete(String persistenceId, SnapshotSelectionCriteria criteria) {
        TreeMap<Long, Held> snapshots = volume.of(persistenceId);
        List<Held> dropped = snapshots.values().stream()
                .filter(held -> matches(criteria, held))
                .toList();
        if (!dropped.isEmpty()) {
            dropped.forEach(held -> snapshots.remove(held.snapshot().sequenceNumber()));
            volumes.written(
                    volumeName,
                    -dropped.stream().mapToLong(held -> held.snapshot().bytes()).sum(),
                    () -> dropped.forEach(
                            held -> snapshots.put(held.snapshot().sequenceNumber(), held)));
        }
    }

    @Override
    public Syncer syncer() {
        return disk::sync;
    }

    @Override
    public void close() {
        // the volume is the disk's and stays
    }
}
