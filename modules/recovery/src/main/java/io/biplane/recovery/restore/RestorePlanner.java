package io.biplane.recovery.restore;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.key.Timestamp;
import io.biplane.recovery.collection.BackupCollection;
import io.biplane.recovery.collection.Features;
import io.biplane.recovery.collection.Layer;
import io.biplane.recovery.collection.Selection;
import io.biplane.recovery.collection.TargetPrivileges;
import io.biplane.recovery.format.Coverage;
import io.biplane.recovery.format.Metadata;
import io.biplane.recovery.storage.ImplicitAccess;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.settings.version.Releases;
import io.biplane.sql.ast.BackupStatement;
import io.biplane.sql.ast.ControlStatement;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.TenantSpec;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.catalog.SearchPath;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.parse.Unparser;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.control.ClusterRegions;
import io.biplane.sqlserver.control.SettingRules;
import io.biplane.sqlserver.control.TenantData;
import io.biplane.sqlserver.job.Jobs;
import io.biplane.sqlserver.record.JobSpec;
import io.biplane.sqlserver.system.Transactions;

import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Turns a RESTORE statement into a job. A statement that it refuses changes nothing. */
public final class RestorePlanner {
    private static final Setting<Boolean> IS_ENABLED =
            Setting.bool("feature.restore.enabled", SettingScope.APPLICATION);

    private final ControlContext context;
    private final BackupStatement.Restore statement;
    private final RestorePlan.Unit unit;
    private final Optional<KvTransaction> open;

    /** @param open the session's transaction, which then creates the job */
    public RestorePlanner(
            ControlContext context,
            BackupStatement.Restore statement,
            Optional<KvTransaction> open) {
        this.open = open;
        this.context = context;
        this.statement = statement;
        this.unit = unit(statement.targets());
    }

    private static RestorePlan.Unit unit(BackupStatement.Targets targets) {
        return switch (targets) {
            case BackupStatement.Tables _ -> RestorePlan.Unit.TABLES;
            case BackupStatement.Databases _ -> RestorePlan.Unit.DATABASES;
            case BackupStatement.VirtualCluster _ -> RestorePlan.Unit.VIRTUAL_CLUSTER;
            case BackupStatement.OwnCluster _ -> RestorePlan.Unit.CLUSTER;
        };
    }

    /**
     * Checks the statement against the backup and this cluster, and commits the job.
     *
     * @param path in which unqualified tables are looked up
     * @param asOf the statement's time, which may lie in this cluster's future
     */
    public Promise<Unit> start(long jobId, SearchPath path, Optional<Timestamp> asOf) {
        Features.require(IS_ENABLED, "RESTORE", context.server());
        if (unit == RestorePlan.Unit.VIRTUAL_CLUSTER
                && !context.server().tenant().isSystem()) {
            throw new SqlException(
                    SqlState.INSUFFICIENT_PRIVILEGE,
                    "only the system tenant can restore other tenants");
        }
        if (!unit.isCluster()) {
            SettingRules.checkSchemaChange(
                    context.server().tenant().isSystem(), context.server().settings());
        }
        if (unit == RestorePlan.Unit.CLUSTER
                && !context.server().version().isAtLeast(context.server().binary())) {
            throw refusal(
                    "cluster restore is not allowed during the upgrade from version "
                            + context.server().version() + " to "
                            + context.server().binary(),
                    "Finalize the upgrade, or use RESTORE DATABASE or RESTORE TABLE.");
        }
        return ImplicitAccess.check(statement.collection(), context)
                .andThen(() -> BackupCollection.open(statement.collection(), context))
                .flatMap(collection -> RestorePoint.find(collection, statement.subdirectory(), asOf)
                        .flatMap(point -> start(jobId, path, collection, point)));
    }

    private Promise<Unit> start(
            long jobId, SearchPath path, BackupCollection collection, RestorePoint point) {
        Layer last = point.chain().last();
        Coverage coverage = last.manifest().coverage();
        checkVersion(last);
        checkCoverage(coverage);
        Metadata metadata = collection.metadata(last, point.time());
        RestorePlan plan = plan(
                collection.resolvedUri(),
                point,
                select(metadata.catalog(), coverage, path),
                metadata.catalog());
        RestoredObjects.checkComplete(metadata.catalog(), plan.tables());
        RestoredObjects.checkSequences(
                metadata.catalog(), plan.tables(), statement.skipsMissingSequences());
        if (!statement.skipsMissingForeignKeys()) {
            RestoredKeys.checkComplete(metadata.catalog(), plan.tables());
        }
        new RestoredRegions(plan, metadata.catalog(), new ClusterRegions(context, false))
                .checkCluster(statement.skipsLocalitiesCheck());
        String description = Unparser.unparse(
                statement.from("/" + point.chain().full().folder(), collection.uri()));
        Promise<Unit> allowed = unit == RestorePlan.Unit.TABLES
                ? TargetPrivileges.checkRestoreInto(context, plan.databases().values())
                : Promise.done();
        return allowed.andThen(() -> Transactions.runIn(
                open,
                context.kv(),
                transaction -> admit(transaction, plan, metadata, coverage).map(admitted -> {
                    new Jobs(context)
                            .create(
                                    transaction,
                                    jobId,
                                    new JobSpec(RestoreJob.NAME, description, admitted.encode()));
                    return Unit.UNIT;
                })));
    }

    /** Checks that the names are free, and reserves that of a new virtual cluster. */
    private Promise<RestorePlan> admit(
            KvTransaction transaction, RestorePlan plan, Metadata metadata, Coverage coverage) {
        return unit == RestorePlan.Unit.VIRTUAL_CLUSTER
                ? TenantData.add(
                                context,
                                transaction,
                                new ControlStatement.CreateVirtualCluster(
                                        false,
                                        statement
                                                .newName()
                                                .orElse(new Query.Name(coverage.tenantName(), 0))))
                        .map(row -> plan.into(row.id()))
                : new Publisher(
                                plan,
                                metadata,
                                coverage.tenant(),
                                context.user(),
                                new ClusterRegions(context, false))
                        .check(transaction)
                        .map(catalog -> plan);
    }

    private void checkVersion(Layer layer) {
        ClusterVersion written = layer.manifest().coverage().version();
        ClusterVersion own = unit == RestorePlan.Unit.VIRTUAL_CLUSTER
                ? context.server().storageVersion()
                : context.server().version();
        if (!own.isAtLeast(written)) {
            throw refusal(
                    "backup " + layer.folder() + " from version " + written
                            + " is newer than current version " + own,
                    "Upgrade this cluster, and finalize the upgrade.");
        }
        ClusterVersion oldest = Releases.minSupported(own);
        if (!written.isAtLeast(oldest)) {
            throw refusal(
                    "backup " + layer.folder() + " from version " + written
                            + " is older than the minimum restorable version " + oldest,
                    "Restore it into a cluster at version " + written + ", and upgrade that.");
        }
    }

    private void checkCoverage(Coverage coverage) {
        if (unit.isCluster() && !coverage.isCluster()) {
            throw refusal(
                    "full cluster RESTORE can only be used on full cluster BACKUP files",
                    "Use RESTORE DATABASE or RESTORE TABLE; SHOW BACKUP FROM lists what the backup holds.");
        }
        if (statement.targets() instanceof BackupStatement.VirtualCluster wanted) {
            boolean isHeld =
                    wanted.spec().equals(new TenantSpec.ById(coverage.tenant().value()))
                            || wanted.spec().equals(new TenantSpec.ByName(coverage.tenantName()));
            if (!isHeld) {
                throw refusal(
                        "tenant " + wanted.label() + " not in backup",
                        "The backup holds " + coverage.tenantName() + " (id "
                                + coverage.tenant().value() + ").");
            }
        }
    }

    private Selection select(CatalogSnapshot catalog, Coverage coverage, SearchPath path) {
        Selection selection;
        try {
            selection = Selection.of(statement.targets(), catalog, path);
        } catch (SqlException unresolved) {
            SqlError cause = unresolved.error();
            throw SqlError.of(
                            cause.state(),
                            "failed to resolve targets in the backup: " + cause.message())
                    .at(cause.position())
                    .hint("SHOW BACKUP FROM lists what the backup holds.")
                    .toException();
        }
        for (DatabaseDescriptor whole : selection.databases()) {
            boolean isMeant = unit == RestorePlan.Unit.DATABASES
                    || catalog.tables(whole.id()).isEmpty();
            if (isMeant && !coverage.isComplete(whole.id())) {
                throw refusal(
                        "the backup does not hold all tables of database \"" + whole.name() + "\"",
                        "Use RESTORE TABLE; SHOW BACKUP FROM lists what the backup holds.");
            }
        }
        return selection;
    }

    private RestorePlan plan(
            String uri, RestorePoint point, Selection selection, CatalogSnapshot catalog) {
        Optional<String> renamed =
                statement.newName().filter(any -> !unit.isCluster()).map(Query.Name::text);
        TreeMap<Long, String> databases = new TreeMap<>();
        selection
                .databases()
                .forEach(whole -> databases.put(whole.id(), renamed.orElse(whole.name())));
        TreeSet<Long> tables = new TreeSet<>();
        for (TableDescriptor table : selection.tables()) {
            tables.add(table.id());
            databases.put(
                    table.databaseId(),
                    renamed.orElse(catalog.qualifiedName(table).database()));
        }
        return new RestorePlan(
                uri,
                point.chain().last().folder(),
                point.time(),
                unit,
                context.server().tenant(),
                databases,
                tables);
    }

    private static SqlException refusal(String message, String hint) {
        return SqlError.of(SqlState.UNCATEGORIZED, message).hint(hint).toException();
    }
}
