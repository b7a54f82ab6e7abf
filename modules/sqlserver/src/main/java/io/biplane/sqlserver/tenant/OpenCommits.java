package io.biplane.sqlserver.tenant;

import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;
import io.biplane.sqlserver.transaction.DescriptorVersions;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;

/**
 * A virtual cluster's commits from this node whose outcome is not known. They outlast the server
 * that sent them, as its requests do in the network, but not their deadline.
 */
final class OpenCommits {
    private final TenantServerSetup.Storage storage;
    private final Map<Long, Commit> commits = new LinkedHashMap<>();
    private long added;

    private record Commit(Timestamp deadline, SortedMap<Key, Long> versions) {}

    OpenCommits(TenantServerSetup.Storage storage) {
        this.storage = storage;
    }

    /**
     * @param versions of the descriptors that it goes by
     * @return to be run when its outcome is known
     */
    Runnable add(Timestamp deadline, SortedMap<Key, Long> versions) {
        long number = added++;
        commits.put(number, new Commit(deadline, versions));
        return () -> commits.remove(number);
    }

    /** Forgets those whose deadline has passed on every clock. */
    void expire() {
        long overNanos = storage.clock().peek().wallNanos() - storage.maxOffsetNanos();
        commits.values().removeIf(commit -> commit.deadline().wallNanos() < overNanos);
    }

    /** Whether none can take effect any more. */
    boolean areOver() {
        expire();
        return commits.isEmpty();
    }

    /** What is written to a table that is gone harms nobody: its id is never used again. */
    boolean hasOneOlderThan(DescriptorVersions newest) {
        for (Commit commit : commits.values()) {
            for (Map.Entry<Key, Long> used : commit.versions().entrySet()) {
                if (newest.of(used.getKey()).orElse(used.getValue()) > used.getValue()) {
                    return true;
                }
            }
        }
        return false;
    }
}
