package io.biplane.sqlserver.tenant;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.key.Key;
import io.biplane.base.key.Timestamp;
import io.biplane.sql.admin.TableRelease;
import io.biplane.sql.catalog.CatalogKeys;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sqlserver.transaction.DescriptorLeases;
import io.biplane.sqlserver.transaction.DescriptorVersions;
import io.biplane.sqlserver.transaction.KvPort;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The versions of tables that one session uses. The server does not report a newer version as read
 * until they are released, so a transaction may commit by them as long as the server's lease lasts
 * without a gap. Source: CockroachDB "Table Descriptor Leases" (RFC of 2015).
 */
@NullMarked
final class SessionLeases implements DescriptorLeases.OfSession {
    private final DescriptorLeases server;
    private final TenantServerSetup.Storage storage;
    private final Key tenantPrefix;

    /** Of the running statement outside a transaction. */
    private List<TableDescriptor> read = List.of();

    /** Versions of the open transaction, by the keys of their descriptors. */
    private final TreeMap<Key, Long> held = new TreeMap<>();

    /** No schema change stops waiting for {@link #held} before this time. */
    private Timestamp expiration = Timestamp.ZERO;

    /** When the server first read that one of {@link #held} is outdated, on the hybrid clock. */
    private OptionalLong outdatedAtNanos = OptionalLong.empty();

    /** Present while a schema change waits. */
    private Optional<Promise<Unit>> awaited = Optional.empty();

    SessionLeases(DescriptorLeases server, TenantServerSetup.Storage storage, Key tenantPrefix) {
        this.server = server;
        this.storage = storage;
        this.tenantPrefix = tenantPrefix;
    }

    @Override
    public void read(List<TableDescriptor> tables) {
        read = tables;
    }

    @Override
    public void hold(TableDescriptor table) {
        Key key = key(table.id());
        server.held()
                .filter(lease -> !table.isConverting()
                        && !isOutdated(key, table.version(), lease.versions()))
                .ifPresent(lease -> {
                    if (held.isEmpty()) {
                        expiration = lease.expiration();
                    }
                    held.put(key, table.version());
                });
    }

    @Override
    public boolean covers(TableDescriptor table) {
        return isValid() && held.getOrDefault(key(table.id()), 0L) == table.version();
    }

    @Override
    public void release() {
        read = List.of();
        held.clear();
        outdatedAtNanos = OptionalLong.empty();
        Optional<Promise<Unit>> waiting = awaited;
        awaited = Optional.empty();
        waiting.ifPresent(promise -> promise.complete(Unit.UNIT));
    }

    /**
     * Extends the leases by the server's. Outdated ones need a row that makes schema changes wait
     * on, and that was sent when they were outdated already: then all later rows do too.
     *
     * @param renewedAtNanos when such a row was sent, if the server's row is one
     */
    void onRead(DescriptorVersions newest, Optional<Lease> lease, long renewedAtNanos) {
        if (held.isEmpty()) {
            return;
        }
        if (held.entrySet().stream()
                .noneMatch(one -> isOutdated(one.getKey(), one.getValue(), newest))) {
            outdatedAtNanos = OptionalLong.empty();
        } else if (!isValid()) {
            release();
        } else if (outdatedAtNanos.isEmpty()) {
            outdatedAtNanos = OptionalLong.of(storage.clock().peek().wallNanos());
        }
        if (renewedAtNanos >= outdatedAtNanos.orElse(Long.MIN_VALUE)) {
            lease.ifPresent(renewed -> expiration = renewed.expiration());
        }
    }

    boolean usesOldVersions() {
        return outdatedAtNanos.isPresent() || awaited.isPresent();
    }

    /** Completes when the session has let go of the outdated versions that it has of these. */
    Promise<Unit> released(TableRelease tables, DescriptorVersions newest) {
        if (read.isEmpty() && held.isEmpty()
                || tables.ids().stream().noneMatch(id -> usesOutdated(id, newest))) {
            return Promise.done();
        }
        if (tables.isForced()) {
            release();
            return Promise.done();
        }
        awaited = awaited.or(() -> Optional.of(Promise.pending()));
        return awaited.orElseThrow();
    }

    private boolean usesOutdated(long id, DescriptorVersions newest) {
        Key key = key(id);
        Long version = held.get(key);
        return version != null && isOutdated(key, version, newest)
                || read.stream()
                        .anyMatch(table ->
                                table.id() == id && isOutdated(key, table.version(), newest));
    }

    /** Also true if the table is gone, or no lease covers it. */
    private static boolean isOutdated(Key key, long version, DescriptorVersions newest) {
        return newest.of(key).orElse(Long.MAX_VALUE) > version;
    }

    private boolean isValid() {
        return storage.clock().peek().wallNanos() + storage.maxOffsetNanos()
                < expiration.wallNanos();
    }

    private Key key(long tableId) {
        return CatalogKeys.descriptor(tenantPrefix, tableId);
    }

    @Override
    public Optional<Lease> held() {
        return outdatedAtNanos.isPresent() && isValid()
                ? server.held()
                        .map(lease -> new Lease(
                                lease.expiration().min(expiration),
                                lease.versions().keeping(new TreeMap<>(held))))
                : server.held();
    }

    @Override
    public Promise<Optional<Lease>> acquire(KvPort port) {
        return server.acquire(port);
    }

    @Override
    public Runnable use(Lease lease, SortedMap<Key, Long> guards) {
        return server.use(lease, guards);
    }
}
