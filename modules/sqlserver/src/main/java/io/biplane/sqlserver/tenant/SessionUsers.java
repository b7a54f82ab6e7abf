package io.biplane.sqlserver.tenant;

import io.biplane.base.async.Promise;
import io.biplane.base.id.TenantId;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sqlserver.record.SystemTables;
import io.biplane.sqlserver.record.UserRecord;
import io.biplane.sqlserver.record.UserRow;
import io.biplane.sqlserver.transaction.DescriptorLeases;
import io.biplane.sqlserver.transaction.KvPort;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Tracks whether the users of a server's sessions still exist. Their rows are read in the same
 * batch as the server's lease, and DROP USER waits for leases as a schema change does. A session
 * therefore relies on the last poll while the lease is held, and otherwise reads its user's row
 * before each statement. Called by the server and by its sessions, on one thread.
 */
@NullMarked
final class SessionUsers {
    private final TenantId tenant;
    private final DescriptorLeases leases;
    private final Users cache;
    /** By session id; without the sessions of root, which cannot be dropped. */
    private final TreeMap<Long, Login> logins = new TreeMap<>();

    private enum Status {
        /** No poll has covered the session yet. */
        UNCONFIRMED,
        CONFIRMED,
        /** Final: a later user of the same name is another user. */
        DROPPED
    }

    private final class Login {
        private final String user;
        private final String id;
        private Status status;

        /** The highest revision of the user's row that has been read. */
        private long revision;

        Login(UserRecord found) {
            this.user = found.name();
            this.id = found.id();
            this.revision = found.revision();
            this.status = cache.has(found) ? Status.CONFIRMED : Status.UNCONFIRMED;
        }

        /** Whether the row is that of this session's user, and not of a later one of its name. */
        boolean isIn(KvResponse response) {
            Optional<UserRow> row = row(response);
            revision = Math.max(revision, row.map(UserRow::revision).orElse(0L));
            return row.filter(found -> found.id().equals(id)).isPresent();
        }

        Promise<Long> check(KvPort kv) {
            if (status == Status.DROPPED) {
                return Promise.failed(dropped());
            }
            if (status == Status.CONFIRMED && leases.held().isPresent()) {
                return Promise.ready(revision);
            }
            return kv.send(List.of(read(user)))
                    .flatMap(reply -> isIn(KvPort.responses(reply).get(0))
                            ? Promise.ready(revision)
                            : Promise.failed(dropped()));
        }

        private SqlError dropped() {
            return SqlError.of(
                    SqlState.INVALID_AUTHORIZATION, "role/user " + user + " was dropped");
        }
    }

    /** One read of the users who had a session, or were cached for logins, when it began. */
    final class Poll {
        private final List<Login> covered = List.copyOf(logins.values());
        private final List<String> users = Stream.concat(
                        covered.stream().map(login -> login.user), cache.polled().stream())
                .distinct()
                .toList();

        List<KvRequest> requests() {
            return users.stream().map(SessionUsers.this::read).toList();
        }

        /** @param responses to {@link #requests}, in their order */
        void onRead(List<KvResponse> responses) {
            for (int i = 0; i < users.size(); i++) {
                cache.onPolled(users.get(i), row(responses.get(i)));
            }
            // A session that has begun since, from the cache, may be of a later user.
            for (Login login : logins.values()) {
                int index = users.indexOf(login.user);
                if (login.status == Status.CONFIRMED
                        && index >= 0
                        && !login.isIn(responses.get(index))) {
                    login.status = Status.UNCONFIRMED;
                }
            }
            for (Login login : covered) {
                if (login.status != Status.DROPPED) {
                    boolean exists = login.isIn(responses.get(users.indexOf(login.user)));
                    login.status = exists ? Status.CONFIRMED : Status.DROPPED;
                }
            }
        }
    }

    SessionUsers(TenantId tenant, DescriptorLeases leases, Users cache) {
        this.cache = cache;
        this.tenant = tenant;
        this.leases = leases;
    }

    /**
     * Registers a session. Returns its check, which gives the revision of the user's row, or fails
     * with 28000 once the user is dropped.
     */
    Function<KvPort, Promise<Long>> opened(long session, UserRecord user) {
        if (user.name().equals(UserRecord.ROOT)) {
            return kv -> Promise.ready(0L);
        }
        Login login = new Login(user);
        logins.put(session, login);
        return login::check;
    }

    void ended(long session) {
        logins.remove(session);
    }

    Poll poll() {
        return new Poll();
    }

    private KvRequest read(String user) {
        return new KvRequest.Get(SystemTables.user(tenant, user));
    }

    private static Optional<UserRow> row(KvResponse response) {
        return ((KvResponse.Value) response).value().map(UserRow::decode);
    }
}
