package io.biplane.recovery.changefeed;

import io.biplane.base.async.Promise;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Timestamp;
import io.biplane.recovery.collection.Features;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.sql.admin.ControlReply;
import io.biplane.sql.admin.RecoveryPort;
import io.biplane.sql.ast.ChangefeedStatement;
import io.biplane.sql.ast.Expr;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.parse.Unparser;
import io.biplane.sql.privilege.SystemPrivilege;
import io.biplane.sql.session.SystemTime;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.array.SqlArray;
import io.biplane.sql.types.registry.Types;
import io.biplane.sqlserver.bulk.ProtectedTimestamps;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.control.SystemPrivileges;
import io.biplane.sqlserver.job.Jobs;
import io.biplane.sqlserver.record.JobRecord;
import io.biplane.sqlserver.record.JobSpec;
import io.biplane.sqlserver.record.RowCodec;
import io.biplane.sqlserver.system.Transactions;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Runs CREATE CHANGEFEED and SHOW CHANGEFEED JOBS. */
public final class ChangefeedStatements {
    private static final Setting<Boolean> IS_ENABLED =
            Setting.bool("feature.changefeed.enabled", SettingScope.APPLICATION);

    private static final List<ControlReply.Column> CREATED =
            List.of(new ControlReply.Column("job_id", SqlType.INT8));

    private static final List<ControlReply.Column> SHOWN = List.of(
            new ControlReply.Column("job_id", SqlType.INT8),
            new ControlReply.Column("description", SqlType.STRING),
            new ControlReply.Column("user_name", SqlType.STRING),
            new ControlReply.Column("status", SqlType.STRING),
            new ControlReply.Column("running_status", SqlType.STRING),
            new ControlReply.Column("created", SqlType.TIMESTAMPTZ),
            new ControlReply.Column("started", SqlType.TIMESTAMPTZ),
            new ControlReply.Column("finished", SqlType.TIMESTAMPTZ),
            new ControlReply.Column("modified", SqlType.TIMESTAMPTZ),
            new ControlReply.Column("high_water_timestamp", SqlType.DECIMAL),
            new ControlReply.Column("readable_high_water_timestamptz", SqlType.TIMESTAMPTZ),
            new ControlReply.Column("error", SqlType.STRING),
            new ControlReply.Column("sink_uri", SqlType.STRING),
            new ControlReply.Column(
                    "full_table_names", SqlType.of(Types.arrayOf(Kind.STRING).orElseThrow())),
            new ControlReply.Column("topics", SqlType.STRING),
            new ControlReply.Column("format", SqlType.STRING));

    private final ControlContext context;
    private final Jobs jobs;

    public ChangefeedStatements(ControlContext context) {
        this.context = context;
        this.jobs = new Jobs(context);
    }

    public static List<ControlReply.Column> columns(ChangefeedStatement statement) {
        return switch (statement) {
            case ChangefeedStatement.Create create ->
                create.sink().isPresent() ? CREATED : SinklessFeed.COLUMNS;
            case ChangefeedStatement.Show _ -> SHOWN;
        };
    }

    public Promise<ControlReply> run(ChangefeedStatement statement, RecoveryPort.Session session) {
        return switch (statement) {
            case ChangefeedStatement.Create create -> {
                Features.require(IS_ENABLED, "CHANGEFEED", context.server());
                yield new FeedPlanner(context, create, session)
                        .plan()
                        .flatMap(plan -> create.sink().isPresent()
                                ? createJob(plan, session)
                                : Promise.ready(new ControlReply.Stream(
                                        SinklessFeed.COLUMNS,
                                        new SinklessFeed(context, plan)::next)));
            }
            case ChangefeedStatement.Show(Optional<Expr> id) ->
                show(id.map(expr -> session.constant(expr, SqlType.INT8)));
        };
    }

    /** The sink is tried once, so that one that is down fails the statement. */
    private Promise<ControlReply> createJob(FeedPlan plan, RecoveryPort.Session session) {
        long id = jobs.newId();
        TenantId tenant = context.server().tenant();
        JobSpec spec =
                new JobSpec(ChangefeedJob.NAME, Unparser.unparse(plan.statement()), plan.encode());
        return plan.sink()
                .send(context, id, List.of())
                .andThen(() ->
                        Transactions.runIn(session.transaction(), context.kv(), transaction -> {
                            jobs.create(
                                    transaction,
                                    id,
                                    spec,
                                    new FeedState(Timestamp.ZERO, plan.start()).progress(""));
                            ProtectedTimestamps.protect(
                                    transaction,
                                    tenant,
                                    id,
                                    plan.start(),
                                    plan.protectedSpans(tenant));
                            return Promise.done();
                        }))
                .then(_ -> jobs.notifyServers())
                .map(_ -> new ControlReply.Rows(CREATED, List.<Object[]>of(new Object[] {id})));
    }

    private Promise<ControlReply> show(Optional<Object> id) {
        return SystemPrivileges.has(context, SystemPrivilege.VIEWJOB)
                .flatMap(seesAll -> Transactions.run(context.kv(), jobs::all)
                        .map(all -> new ControlReply.Rows(
                                SHOWN,
                                all.stream()
                                        .filter(job -> job.spec().type().equals(ChangefeedJob.NAME))
                                        .filter(job -> seesAll || job.user().equals(context.user()))
                                        .filter(job -> id.isEmpty() || id.get().equals(job.id()))
                                        .map(ChangefeedStatements::row)
                                        .toList())));
    }

    private static Object[] row(JobRecord job) {
        FeedPlan plan = FeedPlan.decode(job.spec().payload());
        Timestamp highWater = FeedState.of(job).highWater();
        String runningStatus = job.progress().runningStatus();
        return new Object[] {
            job.id(),
            job.spec().description(),
            job.user(),
            job.status().word(),
            runningStatus.isEmpty() ? Null.NULL : runningStatus,
            RowCodec.timestamp(job.createdAtNanos()),
            RowCodec.timestamp(job.createdAtNanos()),
            job.status().isFinished() ? RowCodec.timestamp(job.modifiedAtNanos()) : Null.NULL,
            RowCodec.timestamp(job.modifiedAtNanos()),
            highWater.isZero() ? Null.NULL : SystemTime.decimal(highWater),
            highWater.isZero() ? Null.NULL : SystemTime.timestamp(highWater),
            job.error().map(SqlError::message).orElse(""),
            plan.statement().sink().orElseThrow(),
            new SqlArray(plan.targets().stream()
                    .<Object>map(FeedPlan.Target::fullName)
                    .toList()),
            plan.sink().kind() == Sink.Kind.KAFKA
                    ? plan.targets().stream()
                            .map(FeedPlan.Target::topic)
                            .distinct()
                            .collect(Collectors.joining(","))
                    : Null.NULL,
            "json"
        };
    }
}
