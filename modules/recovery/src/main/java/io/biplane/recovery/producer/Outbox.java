package io.biplane.recovery.producer;

import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.feed.Frontier;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * The versions that a subscription has read and not yet sent, and the resolved times between them.
 * Pure.
 */
final class Outbox {
    /** The resolved times hold once the versions, and those of all earlier chunks, are sent. */
    private record Chunk(ArrayDeque<KeyVersion> versions, List<Frontier.Entry> resolved) {}

    private final ArrayDeque<Chunk> chunks = new ArrayDeque<>();
    /** Covers only versions that were taken. */
    private final Frontier taken;

    private long sizeBytes;

    Outbox(List<Frontier.Entry> spans) {
        this.taken = new Frontier(spans);
    }

    void add(List<KeyVersion> versions, List<Frontier.Entry> resolved) {
        chunks.add(new Chunk(new ArrayDeque<>(versions), resolved));
        versions.forEach(version -> sizeBytes += version.bytes());
    }

    long sizeBytes() {
        return sizeBytes;
    }

    /** Removes versions in order, until they have at least {@code bytes} or none is left. */
    List<KeyVersion> take(int bytes) {
        List<KeyVersion> versions = new ArrayList<>();
        long leftBytes = sizeBytes - bytes;
        while (!chunks.isEmpty()) {
            ArrayDeque<KeyVersion> first = chunks.getFirst().versions();
            if (first.isEmpty()) {
                chunks.removeFirst()
                        .resolved()
                        .forEach(entry -> taken.forward(entry.span(), entry.at()));
            } else if (sizeBytes > leftBytes) {
                sizeBytes -= first.getFirst().bytes();
                versions.add(first.removeFirst());
            } else {
                break;
            }
        }
        return versions;
    }

    /** The time up to which the versions of all spans were taken. */
    Timestamp min() {
        return taken.min();
    }

    /** The times up to which all versions were taken; without the spans that have none. */
    List<Frontier.Entry> resolved() {
        return taken.entries().stream().filter(entry -> !entry.at().isZero()).toList();
    }
}
