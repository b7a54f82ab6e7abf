package io.biplane.sqlserver.tenant;

import io.biplane.base.async.Promise;
import io.biplane.sqlserver.record.UserRecord;
import io.biplane.sqlserver.record.UserRow;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A tenant server's cache of the users who have logged in, with their roles. It is cold when the
 * server starts, which is part of what a restart costs. The server's poll reads their rows and
 * evicts those that have changed. It also reads the row of root, who therefore logs in without a
 * read. Source: CockroachDB {@code server.authentication_cache.enabled}.
 */
final class Users {
    private final TreeMap<String, UserRecord> cached = new TreeMap<>();
    private Optional<UserRecord> root = Optional.empty();

    /** All users by name; empty until somebody has asked for them. */
    private SortedMap<String, UserRecord> directory = new TreeMap<>();

    /** Counts the changes that other statements have announced. */
    private long announcedCount;

    SortedMap<String, UserRecord> directory() {
        return directory;
    }

    /** Takes the rows as they were just read, and evicts the cached users that differ from them. */
    void know(SortedMap<String, UserRecord> users) {
        directory = users;
        cached.values().removeIf(user -> !user.equals(users.get(user.name())));
    }

    /** The users whose rows the server's poll reads. */
    List<String> polled() {
        return Stream.concat(Stream.of(UserRecord.ROOT), cached.keySet().stream())
                .toList();
    }

    /** Evicts, and does not replace: the row may be older than the cached user. */
    void onPolled(String name, Optional<UserRow> row) {
        if (name.equals(UserRecord.ROOT)) {
            root = row.map(UserRecord::root);
        } else {
            cached.computeIfPresent(
                    name, (_, user) -> row.filter(user::isOf).isPresent() ? user : null);
        }
    }

    /** A change waits for the next poll, which does not cover a user that is being read. */
    void onAnnounced() {
        announcedCount++;
    }

    /** @param isLeased whether a change of a user would have waited for this server */
    Optional<UserRecord> find(String name, boolean isLeased) {
        return name.equals(UserRecord.ROOT)
                ? root
                : Optional.ofNullable(cached.get(name)).filter(_ -> isLeased);
    }

    /** Whether the polls cover this state of the user. */
    boolean has(UserRecord user) {
        return user.equals(cached.get(user.name()));
    }

    /** Caches a user of a read that has just begun. One that does not exist is not remembered. */
    Promise<Optional<UserRecord>> load(String name, Promise<TreeMap<String, UserRecord>> read) {
        long before = announcedCount;
        return read.map(users -> Optional.ofNullable(users.get(name))).then(user -> {
            if (announcedCount == before && !name.equals(UserRecord.ROOT)) {
                user.ifPresent(found -> cached.put(name, found));
            }
        });
    }
}
