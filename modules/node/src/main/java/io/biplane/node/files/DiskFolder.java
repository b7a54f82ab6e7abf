package io.biplane.node.files;

import io.biplane.base.codec.DeclaredLength;
import io.biplane.kernel.disk.SimulatedVolumes;
import io.biplane.kernel.host.Disk;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.files.FileReply;
import io.biplane.sqlserver.files.FileRequest;

import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** An external I/O folder on a simulated disk. It shares room and bandwidth with the stores. */
public final class DiskFolder implements LocalFolder {
    private static final String VOLUME = "extern";

    private final Disk disk;
    private final SimulatedVolumes volumes;
    private final TreeMap<String, Bytes> files;

    public DiskFolder(Disk disk) {
        this.disk = disk;
        this.volumes = SimulatedVolumes.of(disk);
        this.files = volumes.volume(VOLUME, TreeMap::new);
    }

    @Override
    public void apply(FileRequest request, Consumer<FileReply> done) {
        if (request.sizeBytes() > 0 && !disk.hasRoomFor(request.sizeBytes())) {
            done.accept(new FileReply.Failed("no space left on device", false));
            return;
        }
        FileReply reply = request.isWrite() ? write(request) : request.applyTo(files);
        // A read waits too: it must not show a file that a power loss can still take back.
        if (volumes.hasUnsynced(VOLUME)) {
            disk.sync(outcome -> {
                if (outcome == Disk.SyncOutcome.SYNCED) {
                    disk.transfer(reply.sizeBytes(), () -> done.accept(reply));
                } else {
                    done.accept(new FileReply.Failed("input/output error", true));
                }
            });
        } else {
            disk.transfer(reply.sizeBytes(), () -> done.accept(reply));
        }
    }

    private FileReply write(FileRequest request) {
        String path = request.path();
        Optional<Bytes> before = Optional.ofNullable(files.get(path));
        FileReply reply = request.applyTo(files);
        if (reply == FileReply.Status.DONE) {
            long growthBytes = request.sizeBytes()
                    - before.map(old -> DeclaredLength.of(old.array())).orElse(0);
            volumes.written(
                    VOLUME,
                    growthBytes,
                    request.sizeBytes(),
                    () -> before.ifPresentOrElse(
                            old -> files.put(path, old), () -> files.remove(path)));
        }
        return reply;
    }
}
