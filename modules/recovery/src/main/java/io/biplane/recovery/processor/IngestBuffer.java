package io.biplane.recovery.processor;

import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.feed.Frontier;
import io.biplane.recovery.format.Versions;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** The events of a partition between two flushes. Mutable. */
final class IngestBuffer {
    /** In the destination's keys, sorted and without repetitions. */
    private final TreeSet<KeyVersion> versions = new TreeSet<>(Versions.ORDER);

    /** In the source's keys. They hold once this buffer and all earlier ones are durable. */
    private final List<Frontier.Entry> resolved = new ArrayList<>();

    private long bytes;

    /** The highest timestamp of any version or resolved span. */
    private Timestamp newest = Timestamp.ZERO;

    /** Whether its first event has waited for the flush interval. */
    private boolean isDue;

    void add(KeyVersion version) {
        if (versions.add(version)) {
            bytes += version.bytes();
            newest = newest.max(version.at());
        }
    }

    void add(Frontier.Entry span) {
        resolved.add(span);
        newest = newest.max(span.at());
    }

    void markDue() {
        isDue = true;
    }

    boolean isDue() {
        return isDue;
    }

    boolean isEmpty() {
        return versions.isEmpty() && resolved.isEmpty();
    }

    long bytes() {
        return bytes;
    }

    Timestamp newest() {
        return newest;
    }

    /** In the order of an export. */
    List<KeyVersion> versions() {
        return List.copyOf(versions);
    }

    List<Frontier.Entry> resolved() {
        return resolved;
    }
}
