package io.biplane.storage.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.TreeMap;

/**
 * The operating system's files. Keeps open what was written to until it is closed, moved or gone.
 */
public final class OpenFiles implements FileCalls {
    /** Java keeps memory outside the heap for each thread, as much as its largest write. */
    private static final int SLICE_BYTES = 256 << 10;

    /** By path. Guarded by this. */
    private final TreeMap<Path, FileChannel> open = new TreeMap<>();

    private synchronized FileChannel channel(Path file) throws IOException {
        FileChannel channel = open.get(file);
        if (channel == null) {
            channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            open.put(file, channel);
        }
        return channel;
    }

    private synchronized void closeOne(Path file) throws IOException {
        FileChannel channel = open.remove(file);
        if (channel != null) {
            channel.close();
        }
    }

    @Override
    public void write(Path file, long at, byte[] bytes) throws IOException {
        FileChannel channel = channel(file);
        for (int done = 0; done < bytes.length; ) {
            int length = Math.min(SLICE_BYTES, bytes.length - done);
            done += channel.write(ByteBuffer.wrap(bytes, done, length), at + done);
        }
    }

    /** Also what a process before wrote to the file; one that is gone needs no forcing. */
    @Override
    public void force(Path file) throws IOException {
        synchronized (this) {
            if (!open.containsKey(file) && !Files.exists(file)) {
                return;
            }
        }
        channel(file).force(true);
    }

    @Override
    public void move(Path from, Path to) throws IOException {
        closeOne(from);
        closeOne(to);
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    @Override
    public void delete(Path file) throws IOException {
        closeOne(file);
        Files.deleteIfExists(file);
    }

    /** Windows opens no directories, and needs no such call. */
    @Override
    public void forceDirectory(Path directory) throws IOException {
        if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
                channel.force(true);
            }
        }
    }

    @Override
    public synchronized void close() throws IOException {
        for (FileChannel channel : open.values()) {
            channel.close();
        }
        open.clear();
    }
}
