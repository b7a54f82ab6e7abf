package io.biplane.sqlserver.tenant;

import io.biplane.base.async.Promise;
import io.biplane.base.id.TenantId;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.sqlserver.record.SystemTables;
import io.biplane.sqlserver.record.UserRecord;
import io.biplane.sqlserver.record.UserRow;
import io.biplane.sqlserver.transaction.KvPort;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A tenant server's cache of users. It is cold when the server starts, which is part of what a
 * restart costs. A change made on another server evicts its user at the next poll.
 */
final class Users {
    private final TenantId tenant;
    private final TreeMap<String, Optional<String>> verifiers = new TreeMap<>();
    /** All users by name; empty until somebody has asked for them. */
    private SortedMap<String, UserRecord> directory = new TreeMap<>();

    /** Those whose row has had a revision, and who may therefore have session defaults. */
    private final TreeSet<String> revised = new TreeSet<>();

    Users(TenantId tenant) {
        this.tenant = tenant;
    }

    SortedMap<String, UserRecord> directory() {
        return directory;
    }

    /** Takes the rows as they were just read, and evicts the cached users that differ from them. */
    void know(SortedMap<String, UserRecord> users) {
        directory = users;
        users.forEach((name, user) -> onRevision(name, user.revision()));
        for (String user : cached()) {
            evictUnless(user, Optional.ofNullable(users.get(user)).map(UserRecord::credential));
        }
    }

    void onRevision(String user, long revision) {
        if (revision > 0) {
            revised.add(user);
        }
    }

    boolean mayHaveDefaults(String user) {
        return revised.contains(user);
    }

    /** The users whose verifier is cached. The server's poll reads their rows. */
    List<String> cached() {
        return List.copyOf(verifiers.keySet());
    }

    /** Evicts, and does not replace: the given row may be older than the cached one. */
    void evictUnless(String user, Optional<String> verifier) {
        if (!verifier.equals(verifiers.get(user))) {
            verifiers.remove(user);
        }
    }

    /**
     * What is known of the user: outer empty means nothing, inner empty means there is no such
     * user.
     */
    Optional<Optional<String>> find(String user) {
        return Optional.ofNullable(verifiers.get(user));
    }

    /** Reads the user's row and keeps what it says; a user that is not there is not remembered. */
    Promise<Optional<String>> load(KvPort kv, String user) {
        return kv.send(List.of(new KvRequest.Get(SystemTables.user(tenant, user))))
                .map(reply -> {
                    Optional<UserRow> row = ((KvResponse.Value)
                                    KvPort.responses(reply).get(0))
                            .value()
                            .map(UserRow::decode);
                    row.ifPresent(found -> onRevision(user, found.revision()));
                    Optional<String> verifier = row.map(UserRow::credential);
                    if (verifier.isPresent()) {
                        verifiers.put(user, verifier);
                    }
                    return verifier;
                });
    }
}
