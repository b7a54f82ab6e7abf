package io.biplane.sql.ddl;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.sql.catalog.CatalogKeys;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.exec.KvConnection;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.TxnOptions;
import io.biplane.sql.exec.WorkCounters;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * A tenant server's copy of the catalog. Loaded when a session first needs it and kept until
 * {@link #invalidate}. Sessions that miss it at the same time each load it over their own
 * connection, so that no session's work ever runs in another one's context. Whoever hosts the
 * tenant server invalidates when it learns of a schema change elsewhere, and holds a lease for
 * which such changes wait (see {@code io.biplane.sql.catalog}).
 *
 * <p>State: the snapshot, and a count of invalidations, by which a load that was overtaken by one
 * is recognised and not kept.
 */
public final class CatalogCache {
    /** Our choice: as many as a statement has. */
    private static final int RETRIES_MAX = 20;

    private final CatalogStore store;
    private final BooleanSupplier isLeased;
    private Optional<CatalogSnapshot> snapshot = Optional.empty();
    private CatalogSnapshot lastLoaded = CatalogSnapshot.INITIAL;
    private long invalidationCount;

    /** When a version of a descriptor was written, or later. */
    private record Written(long version, BigDecimal at) {}

    /** By table id, for the tables that have been asked about. */
    private final TreeMap<Long, Written> written = new TreeMap<>();

    /** @param isLeased whether the server would have heard of a schema change that is done */
    public CatalogCache(CatalogStore store, BooleanSupplier isLeased) {
        this.store = store;
        this.isLeased = isLeased;
    }

    /** Forgets the copy; the next statement loads it anew. */
    public void invalidate() {
        snapshot = Optional.empty();
        invalidationCount++;
    }

    /** Keeps the copy, and none of the loads that have begun. */
    public void distrustLoads() {
        invalidationCount++;
    }

    /** The copy, if there is one now. */
    public Optional<CatalogSnapshot> cached() {
        return snapshot;
    }

    /** What the latest load has found, also after an invalidation. */
    public CatalogSnapshot lastLoaded() {
        return lastLoaded;
    }

    /** The copy, or else what the latest load has found. */
    public CatalogSnapshot newestKnown() {
        return snapshot.orElse(lastLoaded);
    }

    /** The copy, if statements may be planned by it. */
    public Optional<CatalogSnapshot> leased() {
        return isLeased.getAsBoolean() ? snapshot : Optional.empty();
    }

    /** The catalog, from the copy or over {@code connection}; a load is counted in {@code work}. */
    public Promise<CatalogSnapshot> current(KvConnection connection, WorkCounters work) {
        return leased().map(Promise::ready).orElseGet(() -> load(connection, work));
    }

    /**
     * The newest catalog, whatever the copy says: for who asks what there is. It becomes the copy,
     * unless that has the same tables in the same versions; then plans and whatever else was made
     * from it stay.
     */
    public Promise<CatalogSnapshot> newest(KvConnection connection, WorkCounters work) {
        return load(connection, work);
    }

    /** A time from which a table's rows are as its descriptor says. It is read once per version. */
    public Promise<BigDecimal> validFrom(TableDescriptor table, KvConnection connection) {
        Written known = written.get(table.id());
        if (known != null && known.version() >= table.version()) {
            return Promise.ready(known.at());
        }
        KvTransaction transaction = connection.begin(TxnOptions.implicit(true, 0));
        Promise<BigDecimal> at =
                transaction.writeTime(CatalogKeys.descriptor(store.tenantPrefix(), table.id()));
        at.onComplete(_ -> transaction.rollback());
        return at.then(time -> written.put(table.id(), new Written(table.version(), time)));
    }

    /** Reads may be in doubt like any statement's; then the load starts again. */
    private Promise<CatalogSnapshot> load(KvConnection connection, WorkCounters work) {
        return Async.retry(
                1 + RETRIES_MAX,
                SqlError.class,
                SqlError::isRetryable,
                number -> load(connection, work, number - 1));
    }

    private Promise<CatalogSnapshot> load(KvConnection connection, WorkCounters work, int attempt) {
        work.addCatalogLoad();
        long startedAt = invalidationCount;
        KvTransaction transaction = connection.begin(TxnOptions.implicit(true, attempt));
        Promise<CatalogSnapshot> load = store.load(transaction);
        load.onComplete(outcome -> {
            transaction.rollback();
            if (outcome instanceof Promise.Success<CatalogSnapshot> loaded) {
                lastLoaded = loaded.value();
            }
            if (outcome instanceof Promise.Success<CatalogSnapshot> success
                    && invalidationCount == startedAt
                    && !snapshot.filter(success.value()::isSame).isPresent()) {
                snapshot = Optional.of(success.value());
            }
        });
        return load;
    }
}
