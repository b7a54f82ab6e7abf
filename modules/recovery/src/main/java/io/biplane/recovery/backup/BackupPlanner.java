package io.biplane.recovery.backup;

import io.biplane.base.async.Promise;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.recovery.collection.BackupCollection;
import io.biplane.recovery.collection.Chain;
import io.biplane.recovery.collection.Features;
import io.biplane.recovery.collection.Layer;
import io.biplane.recovery.collection.Selection;
import io.biplane.recovery.collection.TargetPrivileges;
import io.biplane.recovery.format.Coverage;
import io.biplane.recovery.format.Manifest;
import io.biplane.recovery.format.Metadata;
import io.biplane.recovery.format.Versions;
import io.biplane.recovery.storage.ImplicitAccess;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.sql.ast.BackupStatement;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.SearchPath;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.TxnOptions;
import io.biplane.sql.parse.Unparser;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.sqlserver.bulk.BulkKv;
import io.biplane.sqlserver.bulk.ProtectedTimestamps;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.ServerView;
import io.biplane.sqlserver.control.TenantData;
import io.biplane.sqlserver.job.Jobs;
import io.biplane.sqlserver.record.JobSpec;
import io.biplane.sqlserver.record.JobTable;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.sqlserver.system.Transactions;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;

/** Turns a BACKUP statement into a job. It changes nothing until the job is created. */
public final class BackupPlanner {
    private static final Setting<Boolean> IS_ENABLED =
            Setting.bool("feature.backup.enabled", SettingScope.APPLICATION);

    /**
     * Earlier releases leave out dropped indexes. Source: cockroachdb/cockroach#62572 and #160309;
     * the release is inferred from the date of the latter.
     */
    private static final ClusterVersion EXPORTS_WHOLE_TABLES = new ClusterVersion(26, 2);

    private final ControlContext context;

    /** A backup that is ready to become a job. */
    public record Planned(BackupPlan plan, String description) {}

    /** The virtual cluster whose data is read. */
    private record Source(TenantRecord row, ClusterVersion version) {
        TenantId tenant() {
            return row.id();
        }
    }

    public BackupPlanner(ControlContext context) {
        this.context = context;
    }

    /**
     * Resolves the targets and, for an incremental, the backup that it continues.
     *
     * @param path in which unqualified tables are looked up
     * @param end the time to back up, not in the future; the statement's own clause is not read
     */
    public Promise<Planned> plan(BackupStatement.Backup statement, SearchPath path, Timestamp end) {
        return Promise.ready(statement)
                .then(any -> Features.require(IS_ENABLED, "BACKUP", context.server()))
                .andThen(() -> ImplicitAccess.check(statement.collection(), context))
                .flatMap(any -> source(statement.targets(), end))
                .flatMap(source -> BackupCollection.open(statement.collection(), context)
                        .flatMap(collection -> chain(statement, collection, source, end)
                                .flatMap(chain ->
                                        plan(statement, path, end, source, collection, chain))));
    }

    /**
     * Buffers the job and its protected timestamp.
     *
     * @param scheduleId 0 if no schedule started it
     */
    public void create(KvTransaction transaction, long jobId, Planned backup, long scheduleId) {
        BackupPlan plan = backup.plan();
        ProtectedTimestamps.protect(
                transaction, context.server().tenant(), jobId, plan.protectedAt(), plan.spans());
        new Jobs(context)
                .create(
                        transaction,
                        jobId,
                        new JobSpec(
                                BackupJob.NAME,
                                backup.description(),
                                plan.encode(),
                                true,
                                scheduleId));
    }

    private Promise<Source> source(BackupStatement.Targets targets, Timestamp end) {
        ServerView server = context.server();
        if (!(targets instanceof BackupStatement.VirtualCluster other)) {
            return Promise.ready(new Source(server.record(), server.version()));
        }
        if (!server.tenant().isSystem()) {
            throw new SqlException(
                    SqlState.INSUFFICIENT_PRIVILEGE,
                    "only the system tenant can backup other tenants");
        }
        KvTransaction past = context.kv().begin(TxnOptions.asOf(end));
        Promise<Source> source = TenantData.findReady(past, other.spec())
                .flatMap(row -> TenantData.version(past, row.id())
                        .map(version -> new Source(row, version)));
        source.onComplete(outcome -> past.rollback());
        return source;
    }

    /** The chain that an incremental continues. */
    private Promise<Optional<Chain>> chain(
            BackupStatement.Backup statement,
            BackupCollection collection,
            Source source,
            Timestamp end) {
        if (statement.subdirectory().isEmpty()) {
            return Promise.ready(Optional.empty());
        }
        return collection
                .newestChain(statement.subdirectory().get())
                .flatMap(chain -> isOwn(chain.last()).map(isOwn -> {
                    Manifest previous = chain.last().manifest();
                    if (!isOwn || !previous.coverage().tenant().equals(source.tenant())) {
                        throw needsFull("previous BACKUP " + chain.last().folder()
                                + " belongs to another cluster, or its job has expired");
                    }
                    checkNoFailoverSince(previous, source.row());
                    checkContinues(previous, statement.targets().isCluster(), end);
                    return Optional.of(chain);
                }));
    }

    /**
     * Whether one of this cluster's jobs wrote the backup. A cluster id would not do: simulations
     * with one seed share it.
     */
    private Promise<Boolean> isOwn(Layer layer) {
        JobTable jobs = new Jobs(context).table();
        return Transactions.run(
                        context.kv(),
                        transaction -> jobs.find(transaction, layer.manifest().jobId()))
                .map(found -> found.filter(job -> job.spec().type().equals(BackupJob.NAME))
                        .filter(job ->
                                BackupPlan.of(job).end().equals(layer.manifest().end()))
                        .flatMap(BackupState::of)
                        .filter(state -> state.folder().equals(layer.folder()))
                        .isPresent());
    }

    /**
     * A failover brings the source's job rows along, and changes the past. Source:
     * cockroachdb/cockroach#171654.
     */
    private static void checkNoFailoverSince(Manifest previous, TenantRecord row) {
        row.replication()
                .prior()
                .filter(prior -> prior.activatedAt().isAfter(previous.end()))
                .ifPresent(prior -> {
                    throw needsFull("previous BACKUP ended at " + previous.end()
                            + ", before the failover of tenant \"" + row.name() + "\" at "
                            + prior.activatedAt());
                });
    }

    private static void checkContinues(Manifest previous, boolean isCluster, Timestamp end) {
        if (previous.coverage().isCluster() != isCluster) {
            throw needsFull(
                    isCluster
                            ? "cannot append a cluster backup to a backup of specific tables or databases"
                            : "cannot append a backup of specific tables or databases to a cluster backup");
        }
        if (!end.isAfter(previous.end())) {
            throw needsFull("`AS OF SYSTEM TIME` " + end
                    + " must be greater than the previous backup's end time of " + previous.end());
        }
    }

    private static SqlException needsFull(String message) {
        return SqlError.of(SqlState.UNCATEGORIZED, message)
                .hint("Take a full backup, with BACKUP INTO and without LATEST IN.")
                .toException();
    }

    private Promise<Planned> plan(
            BackupStatement.Backup statement,
            SearchPath path,
            Timestamp end,
            Source source,
            BackupCollection collection,
            Optional<Chain> chain) {
        Timestamp start = chain.map(found -> found.last().manifest().end()).orElse(Timestamp.ZERO);
        BulkKv.Window window = new BulkKv.Window(start, end, statement.hasRevisionHistory());
        return MetadataExport.read(
                        context.bulk(),
                        List.of(Metadata.descriptors(source.tenant())),
                        window,
                        page -> {})
                .flatMap(descriptors -> TargetPrivileges.checkBackup(
                                context,
                                statement.targets(),
                                path,
                                Metadata.catalog(Versions.liveAt(descriptors, end)))
                        .map(_ -> descriptors))
                .map(descriptors -> {
                    Coverage coverage =
                            coverage(statement.targets(), path, source, descriptors, end);
                    TreeSet<Long> introduced = new TreeSet<>(coverage.tables());
                    chain.ifPresent(found -> introduced.removeAll(
                            found.last().manifest().coverage().tables()));
                    TreeMap<Long, Long> primaryIndexes = new TreeMap<>();
                    CatalogSnapshot catalog = Metadata.catalog(Versions.liveAt(descriptors, end));
                    catalog.tables().stream()
                            .filter(table -> table.primaryIndexId() != KeyEncoding.PRIMARY_INDEX_ID)
                            .forEach(table ->
                                    primaryIndexes.put(table.id(), table.primaryIndexId()));
                    BackupPlan plan = new BackupPlan(
                            collection.resolvedUri(),
                            coverage,
                            chain.map(found -> found.full().folder()).orElse(""),
                            chain.map(found -> found.last().folder()).orElse(""),
                            start,
                            end,
                            statement.hasRevisionHistory(),
                            introduced,
                            primaryIndexes,
                            statement.hasRevisionHistory()
                                            || source.version().isAtLeast(EXPORTS_WHOLE_TABLES)
                                    ? List.of()
                                    : droppedIndexes(catalog, coverage));
                    return new Planned(
                            plan,
                            Unparser.unparse(statement.into(
                                    chain.map(found -> "/" + found.full().folder()),
                                    collection.uri())));
                });
    }

    /** A table with a pending change is exported whole, because the change may be undone. */
    private static List<Span> droppedIndexes(CatalogSnapshot catalog, Coverage coverage) {
        Key prefix = TenantKeys.prefix(coverage.tenant());
        return catalog.tables().stream()
                .filter(table ->
                        coverage.tables().contains(table.id()) && table.change().isEmpty())
                .flatMap(table -> LongStream.range(
                                KeyEncoding.PRIMARY_INDEX_ID, table.nextIndexId())
                        .filter(id -> id != table.primaryIndexId()
                                && table.indexes().stream().noneMatch(index -> index.id() == id))
                        .mapToObj(id -> KeyEncoding.indexPrefix(prefix, table.id(), id)))
                .map(start -> new Span(start, start.prefixEnd()))
                .toList();
    }

    /** A whole database includes the tables that it had at any time that can be restored. */
    private static Coverage coverage(
            BackupStatement.Targets targets,
            SearchPath path,
            Source source,
            List<KeyVersion> descriptors,
            Timestamp end) {
        Selection selection =
                Selection.of(targets, Metadata.catalog(Versions.liveAt(descriptors, end)), path);
        TreeSet<Long> databases = new TreeSet<>();
        if (!targets.isCluster()) {
            selection.databases().forEach(whole -> databases.add(whole.id()));
        }
        TreeSet<Long> tables = new TreeSet<>();
        selection.tables().forEach(table -> tables.add(table.id()));
        for (TableDescriptor table : Metadata.catalog(descriptors).tables()) {
            if (targets.isCluster() || databases.contains(table.databaseId())) {
                tables.add(table.id());
            }
        }
        return new Coverage(
                source.tenant(),
                source.row().name(),
                source.version(),
                targets.isCluster(),
                databases,
                tables);
    }
}
