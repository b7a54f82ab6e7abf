package io.biplane.recovery.restore;

import io.biplane.base.key.Key;
import io.biplane.recovery.format.DataFile;

import org.jspecify.annotations.NullMarked;

import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;

/** The ranges into which a large restore splits its tables before it writes them. */
@NullMarked
final class RestoreRanges {
    /** A smaller restore runs on its coordinator alone. Our choice: about a second of work. */
    private static final long SPREAD_BYTES = 32L << 20;

    /** Each range costs the simulation events. One that grows too large splits by itself. */
    private static final int RANGES_MAX = 64;

    /** Our choice: enough for every node to get some of the scattered leases. */
    private static final int RANGES_PER_NODE = 8;

    private RestoreRanges() {}

    /** The first keys of ranges of similar sizes, in the backup; none for a small restore. */
    static TreeSet<Key> starts(List<DataFile> files, int nodeCount) {
        long totalBytes =
                files.stream().mapToLong(file -> file.counts().bytes()).sum();
        TreeSet<Key> starts = new TreeSet<>();
        if (totalBytes < SPREAD_BYTES) {
            return starts;
        }
        long count = Math.min(RANGES_MAX, RANGES_PER_NODE * nodeCount);
        long bytes = 0;
        for (DataFile file : files.stream()
                .sorted(Comparator.comparing(one -> one.span().start()))
                .toList()) {
            if (bytes * count >= starts.size() * totalBytes) {
                starts.add(file.span().start());
            }
            bytes += file.counts().bytes();
        }
        return starts;
    }
}
