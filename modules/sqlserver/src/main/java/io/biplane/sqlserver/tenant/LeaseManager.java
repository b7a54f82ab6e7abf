package io.biplane.sqlserver.tenant;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.sqlserver.record.InstanceRecord;
import io.biplane.sqlserver.record.SystemTables;
import io.biplane.sqlserver.transaction.DescriptorLeases;
import io.biplane.sqlserver.transaction.DescriptorVersions;
import io.biplane.sqlserver.transaction.KvPort;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A SQL server's lease on all descriptors: those that it has last read, until its instance's row
 * expires as that same read showed it. Source: CockroachDB {@code lease.Manager}, whose leases last
 * as long as the instance's session since v24.1.
 *
 * <p>State: the leases of each session, and who waits for commits that go by an old version. Called
 * by the server and by its sessions, on one thread.
 */
final class LeaseManager implements DescriptorLeases {
    private final TenantServerSetup setup;
    private final ServerState state;
    private final Function<KvPort, Promise<BatchReply>> heartbeat;
    private final OpenCommits commits;
    private final List<Runnable> waiting = new ArrayList<>();
    private final TreeMap<Long, SessionLeases> sessions = new TreeMap<>();

    /** @param heartbeat renews the instance's row over a port */
    LeaseManager(
            TenantServerSetup setup,
            ServerState state,
            OpenCommits commits,
            Function<KvPort, Promise<BatchReply>> heartbeat) {
        this.commits = commits;
        this.setup = setup;
        this.state = state;
        this.heartbeat = heartbeat;
    }

    DescriptorLeases.OfSession opened(long session) {
        return sessions.computeIfAbsent(
                session,
                _ -> new SessionLeases(this, setup.storage(), TenantKeys.prefix(state.tenant())));
    }

    void ended(long session) {
        Optional.ofNullable(sessions.remove(session)).ifPresent(SessionLeases::release);
    }

    /** Whether a schema change has to wait for this server, however often it renews its row. */
    boolean usesOldVersions() {
        return sessions.values().stream().anyMatch(SessionLeases::usesOldVersions)
                || commits.hasOneOlderThan(state.rows().descriptors());
    }

    @Override
    public Optional<Lease> held() {
        OwnRows rows = state.rows();
        return Optional.ofNullable(rows.instances().get(setup.node()))
                .flatMap(own -> lease(own, rows.leasable()));
    }

    /**
     * A late heartbeat may take the maximum offset back from the row. Its holder lets a lease go
     * earlier still, by as much as another clock may be ahead.
     */
    private Optional<Lease> lease(InstanceRecord own, DescriptorVersions versions) {
        long offsetNanos = setup.storage().maxOffsetNanos();
        long untilNanos = own.expiresAtNanos() - offsetNanos;
        return setup.storage().clock().peek().wallNanos() + offsetNanos < untilNanos
                ? Optional.of(new Lease(Timestamp.of(untilNanos), versions))
                : Optional.empty();
    }

    /** The row says what counts: the heartbeat may have been overtaken, or not be answered. */
    @Override
    public Promise<Optional<Lease>> acquire(KvPort port) {
        KvRequest read = new KvRequest.Get(SystemTables.sqlInstance(state.tenant(), setup.node()));
        return heartbeat
                .apply(port)
                .flatMap(written -> port.send(List.of(read)))
                .map(reply -> {
                    return ((KvResponse.Value) KvPort.responses(reply).get(0))
                            .value()
                            .map(InstanceRecord::decode)
                            .flatMap(own -> lease(own, DescriptorVersions.NONE));
                });
    }

    @Override
    public Runnable use(Lease lease, SortedMap<Key, Long> guards) {
        Runnable known = commits.add(lease.expiration(), guards);
        return () -> {
            known.run();
            release();
        };
    }

    /**
     * The descriptors have been read anew.
     *
     * @param waiters each is answered once the sessions have released its tables, and no commit by
     *     an older version can take effect any more
     */
    void onRead(List<TenantServerProtocol.Refresh> waiters) {
        commits.expire();
        OwnRows rows = state.rows();
        Optional<Lease> lease = held();
        long renewedAtNanos = Optional.ofNullable(rows.instances().get(setup.node()))
                .filter(InstanceRecord::usesOldVersions)
                .map(own -> own.expiresAtNanos() - SqlInstance.INSTANCE_LIFE_NANOS)
                .orElse(Long.MIN_VALUE);
        sessions.values()
                .forEach(session -> session.onRead(rows.leasable(), lease, renewedAtNanos));
        for (TenantServerProtocol.Refresh waiter : waiters) {
            List<Promise<?>> busy = sessions.values().stream()
                    .<Promise<?>>map(session -> session.released(waiter.tables(), rows.leasable()))
                    .toList();
            Async.each(busy, session -> session)
                    .then(_ -> {
                        waiting.add(() -> waiter.replyTo()
                                .tell(new TenantServerProtocol.Refreshed(waiter.id())));
                        release();
                    })
                    .detach();
        }
        release();
    }

    private void release() {
        if (!waiting.isEmpty() && !commits.hasOneOlderThan(state.rows().descriptors())) {
            waiting.forEach(Runnable::run);
            waiting.clear();
        }
    }
}
