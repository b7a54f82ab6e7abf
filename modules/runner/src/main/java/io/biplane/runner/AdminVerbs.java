package io.biplane.runner;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.kvserver.change.NodeState;
import io.biplane.kvserver.liveness.Membership;
import io.biplane.node.drain.DrainOptions;
import io.biplane.runner.VerbExecutor.Firing;
import io.biplane.runner.admin.ResultTable;
import io.biplane.runner.api.StepOutcome;
import io.biplane.runner.step.DecommissionCheck;
import io.biplane.runner.step.HandOvers;
import io.biplane.runner.step.StepEffects;
import io.biplane.runner.step.Waiting;
import io.biplane.scenario.timeline.AdminVerb;
import io.biplane.scenario.timeline.RangeRef;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.parse.Secrets;
import io.biplane.sql.parse.Unparser;
import io.biplane.sql.session.StatementResult;
import io.biplane.sqlserver.context.CoordinatorPort;
import io.biplane.testbed.client.Statements;
import io.biplane.testbed.cluster.Availability;
import io.biplane.testbed.cluster.Location;
import io.biplane.testbed.cluster.PlacedRange;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimNode;
import io.biplane.testbed.cluster.StoredTables;
import io.biplane.testbed.result.Outcome;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Verbs an administrator carries out by SQL or by the cluster's admin calls. */
final class AdminVerbs {
    /** From then on a node that is not live leaves without the end of its drain. Our choice. */
    private static final long DRAIN_NANOS = 30_000_000_000L;

    /**
     * A server that drains refuses in no time, and may be the only one; so may a timeout. Our
     * choice.
     */
    private static final long TURNED_AWAY_NANOS = 1_000_000_000L;

    private static final String NOT_REFUSED = "was not refused";

    private final World world;
    private final TargetResolver targets;
    private final StepEffects effects;
    private final Waiting waiting;
    private final HandOvers handOvers;
    private final BackupVerbs backups;

    /** All whose decommission has begun. */
    private final List<Leaving> marked = new ArrayList<>();

    AdminVerbs(
            World world,
            TargetResolver targets,
            StepEffects effects,
            Waiting waiting,
            HandOvers handOvers) {
        this.world = world;
        this.waiting = waiting;
        this.handOvers = handOvers;
        this.targets = targets;
        this.effects = effects;
        this.backups = new BackupVerbs(world, waiting);
    }

    void begin(AdminVerb verb, Firing firing) {
        switch (verb) {
            case AdminVerb.Decommission decommission -> decommission(decommission, firing);
            case AdminVerb.Finalize finalize -> finalizeVersion(finalize, firing);
            case AdminVerb.SetSetting setting -> set(setting, firing);
            case AdminVerb.Sql sql -> sql(sql, firing);
            case AdminVerb.Split split -> split(split, firing);
            case AdminVerb.TransferLease lease ->
                move(lease.range(), firing, HandOvers.What.LEASE, SimCluster::transferLease);
            case AdminVerb.TransferLeadership leadership ->
                move(
                        leadership.range(),
                        firing,
                        HandOvers.What.LEADERSHIP,
                        SimCluster::transferLeadership);
            case AdminVerb.Backup backup -> backups.begin(backup, firing);
            case AdminVerb.Restore restore -> backups.begin(restore, firing);
        }
    }

    /**
     * Complete when the records of all nodes say that they are gone. None is drained or marked
     * while any has a replica.
     */
    void decommission(AdminVerb.Decommission verb, Firing firing) {
        List<Leaving> all = new ArrayList<>();
        for (String name : firing.nodes()) {
            SimNode machine = world.clusters().node(name);
            for (NodeId node : StepEffects.leaving(verb, machine)) {
                all.add(new Leaving(world.clusters().of(name), node, machine.location()));
            }
            if (!verb.isOfWiped()
                    && machine.wipedNodes().stream()
                            .anyMatch(node -> world.clusters().of(name).replicas(node) > 0)) {
                firing.progress()
                        .note(
                                "step " + firing.step().id() + ": this is the node that " + name
                                        + " has now; the one before its wipe still has replicas, and leaves with 'wiped: true'");
            }
        }
        if (all.isEmpty()) {
            verb.refusal().ifPresent(one -> firing.demands(one, Optional.empty(), NOT_REFUSED));
            firing.progress().complete(); // what it does nothing to was told already
            return;
        }
        if (isRefused(verb, all, firing)) {
            firing.progress().complete();
            return;
        }
        marked.addAll(all);
        firing.progress()
                .awaits(StepOutcome.Ending.NO_EFFECT, "no node was marked as decommissioning");
        int[] left = {all.size()};
        Runnable onEmpty = () -> {
            if (--left[0] == 0) {
                firing.progress()
                        .awaits(
                                StepOutcome.Ending.CUT_OFF,
                                "a decommissioning node is not drained and marked");
                // The balancer may still name one that was drained just before.
                Async.each(all, this::dismiss)
                        .then(_ -> firing.progress().complete())
                        .detach();
            }
        };
        for (Leaving each : all) {
            setMembership(each, Membership.DECOMMISSIONING).onComplete(_ -> {
                firing.progress()
                        .awaits(
                                StepOutcome.Ending.CUT_OFF,
                                "replicas are left on a decommissioning node");
                firing.progress()
                        .reports(() -> "replicas left to move: "
                                + all.stream()
                                        .mapToInt(one -> one.cluster().replicas(one.node()))
                                        .sum());
                waiting.until(() -> each.cluster().replicas(each.node()) == 0, onEmpty);
            });
        }
    }

    /** Judges the step by the checks before it. */
    private boolean isRefused(AdminVerb.Decommission verb, List<Leaving> all, Firing firing) {
        // What a run omits may be the node that was to join, and less of a file is nothing worse.
        if (verb.checks() == AdminVerb.Decommission.Checks.SKIP
                || verb.refusal().isEmpty()
                        && !world.scenario().omitted().steps().isEmpty()) {
            return false;
        }
        Optional<String> refused = all.stream()
                .map(Leaving::cluster)
                .distinct()
                .map(cluster ->
                        new DecommissionCheck(cluster, nodes(all, cluster), nodes(marked, cluster)))
                .flatMap(check -> check.refusal().stream())
                .findFirst();
        VerbExecutor.Progress progress = firing.progress();
        refused.ifPresent(text -> progress.refused());
        if (verb.refusal().isPresent()) {
            firing.demands(verb.refusal().get(), refused, NOT_REFUSED);
        } else if (refused.isPresent()) {
            // For runs that are held to safety alone, which judge no step's answer.
            progress.missed(StepOutcome.Ending.NO_EFFECT, "it was refused");
            progress.check(
                    Outcome.BROKEN,
                    firing.demand(),
                    "refused: " + refused.get()
                            + " (add a node before, or wait for one with 'checks: skip')");
        }
        return refused.isPresent();
    }

    private static List<NodeId> nodes(List<Leaving> all, SimCluster cluster) {
        return all.stream()
                .filter(each -> each.cluster() == cluster)
                .map(Leaving::node)
                .toList();
    }

    private record Leaving(SimCluster cluster, NodeId node, Location location) {}

    private Promise<Unit> dismiss(Leaving one) {
        return drain(one.cluster(), one.location().machine(), one.node())
                .andThen(() -> setMembership(one, Membership.DECOMMISSIONED))
                .then(_ -> one.location().decommissioned(one.node()));
    }

    /**
     * So that it has no clients and no leases of descriptors. Source: docs/reference/operations.md
     * §3.
     */
    private Promise<?> drain(SimCluster cluster, SimNode machine, NodeId node) {
        if (!machine.isReady() || !machine.id().equals(Optional.of(node))) {
            return Promise.done();
        }
        return waiting.answer(
                done -> machine.drain(DrainOptions.DEFAULT, done::accept),
                DRAIN_NANOS,
                () -> Availability.shown(cluster, machine) != NodeState.DECOMMISSIONING);
    }

    private Promise<Unit> setMembership(Leaving one, Membership membership) {
        return waiting.<Boolean>ask(
                        one.cluster(),
                        (_, done) ->
                                one.cluster().setMembership(one.node(), membership, done::accept))
                .flatMap(isStored -> isStored ? Promise.done() : setMembership(one, membership));
    }

    void finalizeVersion(AdminVerb.Finalize finalize, Firing firing) {
        String name = finalize.virtualCluster();
        if (finalize.refusal().isEmpty()
                && world.clusters()
                        .of(name)
                        .activeVersion(world.clusters().addressOf(name))
                        .equals(finalize.version())) {
            firing.missed(
                    StepOutcome.Ending.NO_EFFECT,
                    name + " was at " + finalize.version() + " already");
        }
        runAgainIfLost(
                finalize.virtualCluster(),
                "SET CLUSTER SETTING version = '" + finalize.version() + "'",
                firing);
    }

    void set(AdminVerb.SetSetting set, Firing firing) {
        runAgainIfLost(
                set.virtualCluster(),
                "SET CLUSTER SETTING " + set.setting() + " = '" + set.value().replace("'", "''")
                        + "'",
                firing);
    }

    void sql(AdminVerb.Sql sql, Firing firing) {
        VerbExecutor.Progress progress = firing.progress();
        run(sql.virtualCluster(), sql.statement(), sql.rows(), firing, lost -> {
            String unknown = lost.message() + "; the statement may have been carried out";
            // No fault of the timeline need be behind a 40003, so it is more than a note.
            if (sql.rows().isPresent()
                    || sql.refusal().isPresent()
                    || lost.state() != SqlState.CONNECTION_FAILURE) {
                progress.check(Outcome.UNKNOWN, firing.demand(), unknown);
            } else {
                firing.missed(StepOutcome.Ending.UNKNOWN, unknown);
            }
            progress.complete();
        });
    }

    /**
     * A split can be repeated safely, so it is sent until the answer is about the statement itself.
     */
    void split(AdminVerb.Split split, Firing firing) {
        SimCluster cluster = world.clusters().of(split.virtualCluster());
        String virtualCluster = world.clusters().addressOf(split.virtualCluster());
        String key = split.key()
                .orElseGet(
                        () -> String.valueOf(targets.splitKey(firing.step().id(), split.table())));
        RangeRef.OfTable table = new RangeRef.OfTable(split.virtualCluster(), split.table(), 1);
        if (targets.ambiguity(table).isPresent()) {
            refuse(table, firing);
            return;
        }
        String name = targets.tables()
                .stored(table)
                .map(StoredTables.Table::name)
                .map(found -> Unparser.name(found.database()) + "."
                        + Unparser.schema(found.schema()) + "." + Unparser.name(found.table()))
                .orElseGet(() -> Stream.of(split.table().split("\\."))
                        .map(Unparser::name)
                        .collect(Collectors.joining(".")));
        String statement =
                "ALTER TABLE " + name + " SPLIT AT VALUES ('" + key.replace("'", "''") + "')";
        waiting.repeat(
                        TURNED_AWAY_NANOS,
                        () -> waiting.runSql(cluster, virtualCluster, statement)
                                .map(result -> Optional.of(result)
                                        .filter(_ -> result.error()
                                                .filter(AdminVerbs::isTransient)
                                                .isEmpty())))
                .then(result -> judge(result, List.of(statement), Optional.empty(), firing))
                .then(_ -> firing.progress().complete())
                .detach();
    }

    private void refuse(RangeRef reference, Firing firing) {
        String why = targets.ambiguity(reference).orElse("there is no such range");
        firing.progress().missed(StepOutcome.Ending.NOBODY, why);
        firing.progress().check(Outcome.BROKEN, firing.demand(), why);
        firing.progress().complete();
    }

    private static boolean isTransient(SqlError error) {
        return switch (error.state()) {
            case CONNECTION_FAILURE,
                    CONNECTION_EXCEPTION,
                    ADMIN_SHUTDOWN,
                    SERIALIZATION_FAILURE,
                    STATEMENT_COMPLETION_UNKNOWN,
                    UNCATEGORIZED -> true;
            default -> false;
        };
    }

    private void runAgainIfLost(String virtualCluster, String statement, Firing firing) {
        Runnable again = () -> runAgainIfLost(virtualCluster, statement, firing);
        waiting.operatorsNode(world.clusters().of(virtualCluster))
                .onComplete(_ -> run(virtualCluster, statement, Optional.empty(), firing, lost -> {
                    firing.progress()
                            .note("step " + firing.step().id() + ": " + lost.message()
                                    + "; it is sent again");
                    if (isTurnedAway(lost, virtualCluster, firing)
                            || lost.state() == SqlState.STATEMENT_COMPLETION_UNKNOWN) {
                        world.simulation().after(TURNED_AWAY_NANOS, again);
                    } else {
                        again.run();
                    }
                }));
    }

    /**
     * Complete when the lease or leadership has arrived or was refused, or is not waited for any
     * more.
     */
    private void move(RangeRef reference, Firing firing, HandOvers.What what, HandOver handOver) {
        VerbExecutor.Progress progress = firing.progress();
        Optional<PlacedRange> range = targets.range(reference);
        SimNode to = world.clusters().node(firing.nodes().get(0));
        if (range.isEmpty()) {
            refuse(reference, firing);
        } else if (effects.idle(firing.step().verb(), to).isPresent()) {
            progress.complete();
        } else {
            String name = what == HandOvers.What.LEASE ? "the lease" : "leadership";
            String absent = name + " of " + reference + " did not go to " + to.name();
            progress.awaits(StepOutcome.Ending.NO_EFFECT, absent);
            handOvers.ask(
                    what,
                    range.get().id(),
                    to,
                    () -> to.id()
                            .ifPresent(node -> handOver.begin(
                                    range.get().cluster(), range.get().id(), node)),
                    new HandOvers.Listener() {
                        @Override
                        public void arrived() {
                            progress.complete();
                        }

                        @Override
                        public void refused(String reason) {
                            // Its holder sees no more of a dead node than that it lags.
                            String why = to.isRunning() ? reason : to.name() + " does not run";
                            firing.missed(
                                    StepOutcome.Ending.NO_EFFECT,
                                    name + " of " + reference + " stays where it is: " + why);
                            progress.complete();
                        }

                        @Override
                        public void givenUp(String when) {
                            firing.missed(StepOutcome.Ending.NO_EFFECT, absent + " " + when);
                            progress.giveUp();
                        }
                    });
        }
    }

    /** Asks whoever has the lease or leadership of a range to hand it over. */
    private interface HandOver {
        void begin(SimCluster cluster, RangeId range, NodeId to);
    }

    private void run(
            String virtualCluster,
            String statement,
            Optional<List<List<String>>> rows,
            Firing firing,
            Consumer<SqlError> lost) {
        VerbExecutor.Progress progress = firing.progress();
        String address = world.clusters().addressOf(virtualCluster);
        List<String> statements = StepStatements.split(statement);
        Optional<SimNode> asked = world.clusters().of(virtualCluster).nodeServing(address);
        asked.ifPresent(node -> node.runSql(
                address,
                statements,
                result -> result.error()
                        .filter(error -> isLost(error, firing)
                                || isTurnedAway(error, virtualCluster, firing))
                        .ifPresentOrElse(lost, () -> {
                            judge(result, statements, rows, firing);
                            progress.complete();
                        })));
        if (asked.isEmpty()) {
            progress.check(
                    Outcome.BROKEN,
                    firing.demand(),
                    "no node is up to run: " + Secrets.redact(statement));
            progress.complete();
        }
    }

    /** Whether nobody knows what became of the statement, and that is not what the step expects. */
    private static boolean isLost(SqlError error, Firing firing) {
        boolean isOpen = error.state() == SqlState.STATEMENT_COMPLETION_UNKNOWN
                || error.message().equals(CoordinatorPort.WaitForSetting.TIMED_OUT);
        return error.state() == SqlState.CONNECTION_FAILURE || isOpen && !isWanted(error, firing);
    }

    /**
     * Whether a server that drains, or is started anew, has turned away what any other would do.
     */
    private boolean isTurnedAway(SqlError error, String virtualCluster, Firing firing) {
        String name = world.clusters().addressOf(virtualCluster);
        SimCluster cluster = world.clusters().of(virtualCluster);
        boolean isComing = error.state() == SqlState.CONNECTION_EXCEPTION
                && cluster.operatorsNode()
                        .filter(asked -> cluster.versionOrder().hasService(asked.name(), name))
                        .isPresent();
        return (error.state() == SqlState.ADMIN_SHUTDOWN || isComing)
                && !(firing.step().verb() instanceof AdminVerb.Sql)
                && !isWanted(error, firing);
    }

    static boolean isWanted(SqlError error, Firing firing) {
        return firing.step()
                .verb()
                .refusal()
                .filter(wanted -> wanted.matches(error.code(), error.message()))
                .isPresent();
    }

    /** Checks a step's error, or its lack of one, against {@code expect_error}. */
    static void judge(Optional<SqlError> error, Firing firing) {
        error.ifPresent(any -> firing.progress().refused());
        if (error.isPresent() || firing.step().verb().refusal().isPresent()) {
            firing.progress()
                    .check(
                            error.filter(one -> isWanted(one, firing)).isPresent()
                                    ? Outcome.HELD
                                    : Outcome.BROKEN,
                            firing.demand(),
                            error.map(AdminVerbs::text).orElse(NOT_REFUSED));
        }
    }

    private static void judge(
            StatementResult result,
            List<String> statements,
            Optional<List<List<String>>> rows,
            Firing firing) {
        VerbExecutor.Progress progress = firing.progress();
        String name = firing.demand();
        if (result.error().isPresent() || firing.step().verb().refusal().isPresent()) {
            judge(result.error(), firing);
        } else if (statements.size() > 1 && StepStatements.leaveTransactionOpen(statements)) {
            progress.check(
                    Outcome.BROKEN,
                    name,
                    "the transaction is left open, and so is rolled back; add COMMIT");
        } else if (Statements.isForgotten(result)
                && (statements.size() == 1
                        || !List.of("COMMIT", "ROLLBACK").contains(result.commandTag()))) {
            progress.check(
                    Outcome.BROKEN,
                    name,
                    result.commandTag() + " does nothing, as each step has a session of its own;"
                            + " leave it out, or change a cluster setting with set_setting");
        } else if (rows.isPresent() && result.columns().isEmpty()) {
            progress.check(
                    Outcome.BROKEN,
                    name,
                    "the answer is " + result.commandTag() + ", which has no rows to compare; add"
                            + " RETURNING, or leave out 'rows'");
        } else if (rows.isPresent()) {
            List<List<String>> seen = ResultTable.spelledOut(result);
            progress.check(
                    seen.equals(rows.get()) ? Outcome.HELD : Outcome.BROKEN,
                    name,
                    seen.equals(rows.get())
                            ? seen.size() + (seen.size() == 1 ? " row" : " rows") + " as expected"
                            : "rows were " + seen);
        }
    }

    private static String text(SqlError error) {
        String position = error.position() > 0 ? " at character " + error.position() : "";
        return "refused: " + error.code() + " " + error.message() + position
                + (error.hint().isEmpty() ? "" : " (" + error.hint() + ")");
    }
}
