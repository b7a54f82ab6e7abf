package io.biplane.storage.engine;

import io.biplane.base.key.Key;
import io.biplane.base.key.Padding;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.trace.Hashes;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;

/**
 * The keys of one span by the times of their writes, so that a reader of its changes does not visit
 * the other keys. An LSM has the timestamp bounds of its blocks for that. It follows added versions
 * only, and must be discarded when a version of its span is removed.
 */
@NullMarked
final class WriteIndex {
    private final Span span;
    private final TreeMap<Timestamp, List<VersionChain>> chainsByTime = new TreeMap<>();

    /** The sum of {@link #hash} over the newest versions. */
    private long newestDigest;

    WriteIndex(Span span, Collection<VersionChain> chains) {
        this.span = span;
        for (VersionChain chain : chains) {
            newestDigest += hash(chain, chain.count() - 1);
            add(chain, chain.newest().at());
        }
    }

    Span span() {
        return span;
    }

    /** A chain of the span has got a version at that time. */
    void onPut(VersionChain chain, Timestamp at) {
        if (chain.newest().at().equals(at)) {
            newestDigest += hash(chain, chain.count() - 1) - hash(chain, chain.count() - 2);
            add(chain, at);
        }
    }

    private void add(VersionChain chain, Timestamp at) {
        chainsByTime.computeIfAbsent(at, _ -> new ArrayList<>(1)).add(chain);
    }

    /** The chains that have a version above {@code after}, in key order. */
    Collection<VersionChain> writtenAfter(Timestamp after) {
        TreeMap<Key, VersionChain> written = new TreeMap<>();
        for (List<VersionChain> chains : chainsByTime.tailMap(after, false).values()) {
            chains.forEach(chain -> written.put(chain.key(), chain));
        }
        return written.values();
    }

    /** A hash of the keys and timestamps of the rows at a time; 0 if there are none. */
    long digestAt(Timestamp at) {
        long digest = newestDigest;
        for (VersionChain chain : writtenAfter(at)) {
            digest += hash(chain, chain.indexAtOrBelow(at)) - hash(chain, chain.count() - 1);
        }
        return digest;
    }

    /** Whether a scan returns the version with that index, which may be -1. */
    static boolean isRow(VersionChain chain, int index) {
        return index >= 0 && !chain.slot(index).tombstone() && !Padding.isKey(chain.key());
    }

    private static long hash(VersionChain chain, int index) {
        if (!isRow(chain, index)) {
            return 0;
        }
        Timestamp at = chain.slot(index).at();
        long hash = Hashes.fold(Hashes.fold(1, at.wallNanos()), at.logical());
        for (byte part : chain.key().bytes()) {
            hash = Hashes.fold(hash, part);
        }
        return hash;
    }
}
