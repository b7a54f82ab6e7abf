package io.biplane.sql.session;

import io.biplane.base.key.Key;
import io.biplane.sql.admin.TenantIdentity;
import io.biplane.sql.ddl.CatalogCache;
import io.biplane.sql.ddl.CatalogStore;
import io.biplane.sql.exec.MemoryMonitor;
import io.biplane.sql.exec.ServerLimits;
import io.biplane.sql.statistics.StatementStatistics;

/**
 * What the SQL sessions of one virtual cluster on one node share. Built by the tenant server when
 * it starts and dropped with it, so that a restarted server begins with cold caches. All its
 * sessions run on one thread.
 */
public final class TenantSql {
    private final TenantIdentity tenant;
    private final Key tenantPrefix;
    private final SessionEnvironment environment;
    private final CatalogStore catalogStore;
    private final CatalogCache catalogCache;
    private final ServerLimits limits;
    private final MemoryMonitor memory;
    private final PlanCache planCache = new PlanCache(PlanCache.DEFAULT_CAPACITY);
    private final StatementStatistics statistics = new StatementStatistics();
    private long lastBackendId;

    private TenantSql(
            TenantIdentity tenant,
            Key tenantPrefix,
            SessionEnvironment environment,
            ServerLimits limits) {
        this.tenant = tenant;
        this.tenantPrefix = tenantPrefix;
        this.environment = environment;
        this.catalogStore = new CatalogStore(tenantPrefix);
        this.catalogCache = new CatalogCache(catalogStore, environment::hasDescriptorLease);
        this.limits = limits;
        this.memory = MemoryMonitor.root("root", limits.memoryBytes());
    }

    /**
     * @param tenantPrefix prefix of all keys of the tenant, usually
     *     {@code KeyEncoding.tenantPrefix(tenant.id())}
     */
    public static TenantSql create(
            TenantIdentity tenant, Key tenantPrefix, SessionEnvironment environment) {
        return create(tenant, tenantPrefix, environment, ServerLimits.DEFAULT);
    }

    /** The same with limits of its own. */
    public static TenantSql create(
            TenantIdentity tenant,
            Key tenantPrefix,
            SessionEnvironment environment,
            ServerLimits limits) {
        return new TenantSql(tenant, tenantPrefix, environment, limits);
    }

    /**
     * A new session.
     *
     * @param user whose it is; statements for the control plane are made in that name
     * @param ports its own ways to storage, to other instances and to the control plane
     */
    public SqlSession openSession(String user, SessionPorts ports) {
        return new SqlSession(
                this,
                user,
                environment.readerTime().isEmpty()
                        ? ports
                        : new SessionPorts(
                                new ReaderConnection(ports.kv(), environment),
                                ports.flows(),
                                ports.controlPlane(),
                                ports.yielding()));
    }

    public TenantIdentity tenant() {
        return tenant;
    }

    /** To be invalidated when a descriptor changed elsewhere. */
    public CatalogCache catalogCache() {
        return catalogCache;
    }

    public PlanCache planCache() {
        return planCache;
    }

    /** How often sessions ran which statements. */
    public StatementStatistics statistics() {
        return statistics;
    }

    /** What all statements hold, those of other servers' flows included. */
    public MemoryMonitor memory() {
        return memory;
    }

    /** A number for a session, which no other one here has had. */
    long nextBackendId() {
        return ++lastBackendId;
    }

    ServerLimits limits() {
        return limits;
    }

    Key tenantPrefix() {
        return tenantPrefix;
    }

    SessionEnvironment environment() {
        return environment;
    }

    CatalogStore catalogStore() {
        return catalogStore;
    }
}
