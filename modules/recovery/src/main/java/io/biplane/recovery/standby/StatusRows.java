package io.biplane.recovery.standby;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.key.Timestamp;
import io.biplane.base.redact.UriCredentials;
import io.biplane.recovery.change.ReplicationStatus;
import io.biplane.recovery.ingestion.IngestionState;
import io.biplane.recovery.ingestion.Ingestions;
import io.biplane.sql.admin.ControlReply;
import io.biplane.sql.ast.ReplicationStatement;
import io.biplane.sql.ast.TenantSpec;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.session.SystemTime;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.registry.Types;
import io.biplane.sql.types.time.Interval;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.control.TenantData;
import io.biplane.sqlserver.record.DataState;
import io.biplane.sqlserver.record.TenantRecord;
import io.biplane.sqlserver.record.TenantReplication;
import io.biplane.sqlserver.system.Transactions;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The result of SHOW VIRTUAL CLUSTER with replication columns, which depend on the node's release.
 * Source: docs/reference/cockroachdb-virtual-clusters.md §2.
 */
final class StatusRows {
    /** From here on, the status columns replace {@code data_state} and {@code service_mode}. */
    private static final ClusterVersion REPLACES_STATE = new ClusterVersion(24, 1);

    private static final ClusterVersion INGESTION_JOB_ID = new ClusterVersion(25, 1);

    /** What one row is made from. */
    private record Subject(TenantRecord tenant, Optional<Ingestions.Stream> stream) {}

    /** @param value is empty for NULL */
    private record Column(String name, SqlType type, Function<Subject, Optional<?>> value) {}

    private final ControlContext context;
    private final ReplicationStatement.Show statement;
    private final ClusterVersion release;

    StatusRows(ControlContext context, ReplicationStatement.Show statement) {
        this.context = context;
        this.statement = statement;
        this.release = context.server().binary();
    }

    List<ControlReply.Column> describe() {
        return columns().stream()
                .map(column -> new ControlReply.Column(column.name(), column.type()))
                .toList();
    }

    Promise<ControlReply> read() {
        List<Column> columns = columns();
        return Transactions.run(context.kv(), this::subjects)
                .map(subjects -> new ControlReply.Rows(
                        describe(),
                        subjects.stream().map(subject -> row(columns, subject)).toList()));
    }

    private static Object[] row(List<Column> columns, Subject subject) {
        return columns.stream()
                .map(column ->
                        column.value().apply(subject).map(Object.class::cast).orElse(Null.NULL))
                .toArray();
    }

    private Promise<List<Subject>> subjects(KvTransaction transaction) {
        Promise<List<TenantRecord>> chosen = statement.target() == TenantSpec.All.ALL
                ? TenantData.all(transaction)
                : TenantData.find(transaction, statement.target()).map(List::of);
        return chosen.flatMap(tenants -> Async.collect(
                tenants.stream()
                        .filter(tenant -> tenant.dataState() != DataState.DROPPING)
                        .toList(),
                tenant -> subject(transaction, tenant)));
    }

    private Promise<Subject> subject(KvTransaction transaction, TenantRecord tenant) {
        return tenant.replication().hasIngestionJob()
                ? new Ingestions(context)
                        .read(transaction, tenant)
                        .map(stream -> new Subject(tenant, Optional.of(stream)))
                : Promise.ready(new Subject(tenant, Optional.empty()));
    }

    private List<Column> columns() {
        List<Column> columns = new ArrayList<>();
        columns.add(always("id", SqlType.INT8, row -> row.tenant().id().value()));
        columns.add(always("name", SqlType.STRING, row -> row.tenant().name()));
        if (!statement.hasStatus() || !release.isAtLeast(REPLACES_STATE)) {
            columns.add(always("data_state", SqlType.STRING, this::status));
            columns.add(always(
                    "service_mode",
                    SqlType.STRING,
                    row -> row.tenant().serviceMode().toString()));
        }
        if (statement.hasStatus()) {
            addStatus(columns);
        }
        if (statement.hasPriorDetails()) {
            columns.add(ofPrior(
                    "source_id",
                    SqlType.STRING,
                    prior -> prior.sourceCluster() + ":" + prior.sourceTenant().value()));
            columns.add(ofPrior(
                    "activation_time",
                    SqlType.DECIMAL,
                    prior -> SystemTime.decimal(prior.activatedAt())));
        }
        return columns;
    }

    private void addStatus(List<Column> columns) {
        if (release.isAtLeast(INGESTION_JOB_ID)) {
            columns.add(ofStream(
                    "ingestion_job_id", SqlType.INT8, stream -> stream.job().id()));
        }
        columns.add(ofStream(
                "source_tenant_name", SqlType.STRING, stream -> stream.plan().sourceName()));
        columns.add(ofStream(
                "source_cluster_uri",
                SqlType.STRING,
                stream -> UriCredentials.redact(stream.plan().sourceUri())));
        if (!release.isAtLeast(REPLACES_STATE)) {
            columns.add(ofStream(
                    "replication_job_id", SqlType.INT8, stream -> stream.job().id()));
        }
        // Rounded up, so that the time shown is a valid failover time.
        columns.add(ofTime(
                "retained_time",
                SqlType.TIMESTAMPTZ,
                IngestionState::retainedTime,
                time -> SystemTime.timestamp(time) + 1));
        columns.add(ofTime(
                "replicated_time",
                SqlType.TIMESTAMPTZ,
                IngestionState::replicatedTime,
                SystemTime::timestamp));
        columns.add(ofTime(
                "replication_lag",
                SqlType.of(Types.named("interval").orElseThrow()),
                IngestionState::replicatedTime,
                this::lag));
        columns.add(ofTime(
                ReplicationStatus.timeColumn(release),
                SqlType.DECIMAL,
                IngestionState::failoverTime,
                SystemTime::decimal));
        columns.add(always("status", SqlType.STRING, this::status));
    }

    private String status(Subject row) {
        return row.stream()
                .map(stream -> Ingestions.status(stream.job()).word(release))
                .orElse(row.tenant().dataState().word());
    }

    private Interval lag(Timestamp replicated) {
        return new Interval(
                0,
                0,
                SystemTime.timestamp(context.server().clock().peek())
                        - SystemTime.timestamp(replicated));
    }

    private static Column always(String name, SqlType type, Function<Subject, Object> value) {
        return new Column(name, type, row -> Optional.of(value.apply(row)));
    }

    private static Column ofStream(
            String name, SqlType type, Function<Ingestions.Stream, Object> value) {
        return new Column(name, type, row -> row.stream().map(value));
    }

    private static Column ofTime(
            String name,
            SqlType type,
            Function<IngestionState, Timestamp> time,
            Function<Timestamp, Object> value) {
        return new Column(
                name,
                type,
                row -> row.stream()
                        .map(Ingestions.Stream::state)
                        .map(time)
                        .filter(at -> !at.isZero())
                        .map(value));
    }

    private static Column ofPrior(
            String name, SqlType type, Function<TenantReplication.Prior, Object> value) {
        return new Column(name, type, row -> row.tenant().replication().prior().map(value));
    }
}
