package io.biplane.storage.file;

import io.biplane.base.random.SimRandom;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Carries the calls out and writes them down; then lays into a folder what a loss of power at any
 * point of them may leave.
 *
 * <p>The rules are POSIX's and no kinder: of the writes that no force of their file covers any
 * subset is there, each whole or torn; of the changes of names that no force of the directory
 * covers a prefix is there, because file systems keep those in a journal.
 */
public final class RecordedCalls implements FileCalls {
    private final FileCalls real = new OpenFiles();
    private final List<Call> calls = new ArrayList<>();

    /** Which call fails, counted from 0. */
    private int failing = -1;

    private long usableBytes = Long.MAX_VALUE;

    private sealed interface Call {}

    private record Write(String file, long at, byte[] bytes) implements Call {}

    private record Force(String file) implements Call {}

    private record Move(String from, String to) implements Call {}

    private record Delete(String file) implements Call {}

    private record ForceDirectory() implements Call {}

    /** Calls that begin with what lies in a folder, all of it durable. */
    public static RecordedCalls from(Path folder) throws IOException {
        RecordedCalls recorded = new RecordedCalls();
        try (var files = Files.list(folder)) {
            for (Path file : files.sorted().toList()) {
                recorded.add(new Write(name(file), 0, Files.readAllBytes(file)));
                recorded.add(new Force(name(file)));
            }
        }
        recorded.add(new ForceDirectory());
        return recorded;
    }

    private static String name(Path file) {
        return file.getFileName().toString();
    }

    /** Says from now on that the disk has so much room, and what is deleted besides. */
    public void leave(long bytes) {
        usableBytes = bytes;
    }

    @Override
    public long usableBytes(Path directory) {
        return usableBytes;
    }

    /** Calls so far. */
    public synchronized int count() {
        return calls.size();
    }

    /** Has one call fail, after so many others. */
    public synchronized void failOnceAfter(int passed) {
        failing = calls.size() + passed;
    }

    private synchronized void add(Call call) throws IOException {
        calls.add(call);
        if (calls.size() - 1 == failing) {
            throw new IOException("Input/output error");
        }
    }

    @Override
    public void write(Path file, long at, byte[] bytes) throws IOException {
        real.write(file, at, bytes);
        add(new Write(name(file), at, bytes.clone()));
    }

    @Override
    public void force(Path file) throws IOException {
        add(new Force(name(file)));
    }

    @Override
    public void move(Path from, Path to) throws IOException {
        real.move(from, to);
        add(new Move(name(from), name(to)));
    }

    @Override
    public void delete(Path file) throws IOException {
        long bytes = Files.exists(file) ? Files.size(file) : 0;
        usableBytes += Math.min(bytes, Long.MAX_VALUE - usableBytes);
        real.delete(file);
        add(new Delete(name(file)));
    }

    @Override
    public void forceDirectory(Path directory) throws IOException {
        add(new ForceDirectory());
    }

    @Override
    public void close() throws IOException {
        real.close();
    }

    /** A file without its name. */
    private static final class Content {
        private byte[] durable = {};
        private final List<Write> pending = new ArrayList<>();

        void force() {
            pending.forEach(write -> put(write, write.bytes().length));
            pending.clear();
        }

        void put(Write write, int count) {
            int end = Math.toIntExact(write.at()) + count;
            durable = Arrays.copyOf(durable, Math.max(durable.length, end));
            System.arraycopy(write.bytes(), 0, durable, (int) write.at(), count);
        }

        void tear(SimRandom random) {
            for (Write write : pending) {
                switch (random.nextInt(3)) {
                    case 0 -> put(write, write.bytes().length);
                    case 1 -> put(write, random.nextInt(write.bytes().length + 1));
                    default -> {
                        // never reached the device
                    }
                }
            }
        }
    }

    /** Makes in {@code folder} what is left when the power goes after the first {@code count}. */
    public synchronized void lay(Path folder, int count, SimRandom random) throws IOException {
        TreeMap<String, Content> names = new TreeMap<>();
        List<Map<String, Content>> versions = new ArrayList<>(); // since the directory was forced
        versions.add(Map.of());
        for (Call call : calls.subList(0, count)) {
            boolean isNaming = true;
            if (call instanceof Write write) {
                isNaming = !names.containsKey(write.file());
                names.computeIfAbsent(write.file(), unused -> new Content())
                        .pending
                        .add(write);
            } else if (call instanceof Force force) {
                isNaming = false;
                names.get(force.file()).force();
            } else if (call instanceof Move move) {
                names.put(move.to(), names.remove(move.from()));
            } else if (call instanceof Delete delete) {
                names.remove(delete.file());
            } else {
                versions.clear();
            }
            if (isNaming) {
                versions.add(new LinkedHashMap<>(names));
            }
        }
        Files.createDirectories(folder);
        for (var left : versions.get(random.nextInt(versions.size())).entrySet()) {
            left.getValue().tear(random);
            Files.write(folder.resolve(left.getKey()), left.getValue().durable);
        }
    }
}
