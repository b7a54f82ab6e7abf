package io.biplane.scenario.timeline;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.redact.UriCredentials;
import io.biplane.scenario.timeline.VerbFacts.Cost;
import io.biplane.scenario.timeline.VerbFacts.Course;
import io.biplane.scenario.timeline.VerbFacts.Role;
import io.biplane.scenario.timeline.VerbFacts.Trait;
import io.biplane.sql.parse.Secrets;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** What an administrator does by SQL or by a call of the cluster. */
public sealed interface AdminVerb extends Verb {
    /** The virtual cluster that it backs up to a collection, if it does. */
    default Optional<String> backedUpTo(String collection) {
        return switch (this) {
            case Backup backup ->
                Optional.of(backup.virtualCluster())
                        .filter(_ -> backup.collection().equals(collection));
            case Sql sql ->
                Optional.of(sql.virtualCluster())
                        .filter(_ -> sql.statement().contains("'" + collection + "'")
                                && sql.statement()
                                        .toUpperCase(Locale.ROOT)
                                        .matches("(?s).*\\bBACKUP\\b.*\\bINTO\\b.*"));
            case Finalize _, SetSetting _, Decommission _, HandOver _, Split _, Restore _ ->
                Optional.empty();
        };
    }

    /** Whether it may change the cluster setting of that name. */
    default boolean maySet(String setting) {
        return switch (this) {
            case SetSetting set -> set.setting().equals(setting);
            case Sql sql -> sql.statement().toLowerCase(Locale.ROOT).contains(setting);
            case Finalize _ -> setting.equals("version");
            case Decommission _, HandOver _, Split _, Backup _, Restore _ -> false;
        };
    }

    /** {@code finalize}: {@code SET CLUSTER SETTING version} in one virtual cluster. */
    @Declared(
            word = "finalize",
            role = Role.OPERATION,
            course = Course.STATEMENT,
            cost = Cost.NONE,
            traits = {Trait.HAS_PRECONDITIONS, Trait.SETS_VERSION},
            doc = "Sets the active version of one virtual cluster (SET CLUSTER SETTING version).")
    record Finalize(
            @Key(
                    name = "virtual_cluster",
                    form = Form.VIRTUAL_CLUSTER,
                    doc = "Virtual cluster whose version is set: system or an application's.")
            String virtualCluster,

            @Key(name = "version", form = Form.VERSION, doc = "Version it is finalized to.")
            ClusterVersion version,

            Optional<Refusal> refusal)
            implements AdminVerb {
        @Override
        public String label(List<List<String>> names) {
            return name() + " " + virtualCluster + " " + version;
        }
    }

    /** {@code set_setting}: {@code SET CLUSTER SETTING} in one virtual cluster. */
    @Declared(
            word = "set_setting",
            role = Role.OPERATION,
            course = Course.STATEMENT,
            cost = Cost.NONE,
            doc = "Sets a cluster setting (SET CLUSTER SETTING). If the node dies first, the"
                    + " statement is sent to another one.")
    record SetSetting(
            @Key(name = "setting", form = Form.SETTING, doc = "Name of the cluster setting.")
            String setting,

            @Key(name = "value", form = Form.TEXT, isDrawn = true, doc = "Its new value.")
            String value,

            @Key(
                    name = "virtual_cluster",
                    form = Form.VIRTUAL_CLUSTER,
                    otherwise = "system",
                    doc = "Virtual cluster to connect to: system or an application's.")
            String virtualCluster,

            Optional<Refusal> refusal)
            implements AdminVerb {
        @Override
        public String label(List<List<String>> names) {
            return "set " + setting + " = "
                    + (Secrets.isSecretSetting(setting) ? Secrets.MASK : value) + " in "
                    + virtualCluster;
        }
    }

    /**
     * {@code sql}: one statement of an administrator's own session.
     *
     * @param rows exact rows the statement has to give, as text, in order; empty: any
     */
    @Declared(
            word = "sql",
            role = Role.OPERATION,
            course = Course.STATEMENT,
            cost = Cost.NONE,
            doc =
                    "Runs statements in a separate administrator session, one by one, until one fails."
                            + " 'rows' applies to the last. The session ends with the step, so a final SET of a"
                            + " session variable, or a transaction left open, fails the run. If the node dies"
                            + " first, nothing is retried, because it may have been executed.")
    record Sql(
            String statement,

            @Key(
                    name = "virtual_cluster",
                    form = Form.VIRTUAL_CLUSTER,
                    otherwise = "system",
                    doc = "Virtual cluster to connect to: system or an application's.")
            String virtualCluster,

            @Key(
                    name = "rows",
                    form = Form.ROWS,
                    doc = "Expected rows, in order, formatted as psql shows them but with true and"
                            + " false spelled out. NULL without quotes is SQL's NULL, and with quotes the"
                            + " string. Other rows fail the run.")
            Optional<List<List<String>>> rows,

            Optional<Refusal> refusal)
            implements AdminVerb {
        /** Pictures have room for so much beside the verb. */
        private static final int LABELLED_LENGTH_MAX = 60;

        @Override
        public String label(List<List<String>> names) {
            String line = Secrets.redact(statement).strip().replaceAll("\\s+", " ");
            boolean isLong = line.length() > LABELLED_LENGTH_MAX;
            return name() + " in " + virtualCluster + ": "
                    + (isLong ? line.substring(0, LABELLED_LENGTH_MAX) + "..." : line);
        }
    }

    /**
     * {@code decommission}: takes nodes out of the cluster for good.
     *
     * @param isOfWiped whether those are meant that the machines had before their disks were wiped
     * @param checks whether it is refused if their replicas have nowhere to go
     */
    @Declared(
            word = "decommission",
            role = Role.OPERATION,
            course = Course.WORKS,
            cost = Cost.NONE,
            traits = {
                Trait.CHANGES_MEMBERS,
                Trait.MOVES_REPLICAS,
                Trait.DISTURBS,
                Trait.HAS_PRECONDITIONS,
                Trait.KEEPS_PROCESS,
                Trait.CLEARS_NODES
            },
            doc = "Removes a node permanently: its replicas move to other nodes, and then it is"
                    + " drained and decommissioned.")
    record Decommission(
            List<Target> nodes,

            @Key(
                    name = "wiped",
                    form = Form.BOOLEAN,
                    otherwise = "false",
                    doc =
                            "Whether the step targets the nodes that the machine had before its disk was"
                                    + " wiped, instead of the one that has joined from it since.")
            boolean isOfWiped,

            @Key(
                    name = "checks",
                    form = Form.CHECKS,
                    otherwise = "enabled",
                    doc =
                            "enabled: the step is refused, which fails the run, if too few nodes would be"
                                    + " left for a range. skip: it begins anyway and waits for more nodes. A run"
                                    + " that omits steps checks only steps with expect_error.")
            Checks checks,

            Optional<Refusal> refusal)
            implements AdminVerb {
        @Override
        public boolean vacatesMachine() {
            return !isOfWiped;
        }

        /** As {@code --checks} of the modelled command. */
        public enum Checks {
            ENABLED,
            SKIP
        }

        @Override
        public List<List<Target>> sides() {
            return List.of(nodes);
        }

        @Override
        public String label(List<List<String>> names) {
            return labelled(names, ",") + (isOfWiped ? " as before its wipe" : "");
        }
    }

    /** A role of one range goes to another node. */
    sealed interface HandOver extends AdminVerb {
        RangeRef range();

        Target to();

        @Override
        default List<List<Target>> sides() {
            return List.of(List.of(to()));
        }

        @Override
        default String label(List<List<String>> names) {
            return name() + " " + range() + " to " + names.get(0).get(0);
        }
    }

    /** {@code transfer_lease}: asks the leaseholder to hand its lease over. */
    @Declared(
            word = "transfer_lease",
            role = Role.OPERATION,
            course = Course.REQUEST,
            cost = Cost.NONE,
            traits = Trait.MOVES_RANGES,
            doc = "Asks a leaseholder to transfer its lease to another node, which must not be"
                    + " lagging or draining.")
    record TransferLease(
            RangeRef range,

            @Key(name = "to", form = Form.NODE, isDrawn = true, doc = "The node that receives it.")
            Target to)
            implements HandOver {}

    /**
     * {@code transfer_leadership}: asks the Raft leader to hand its leadership over; the lease
     * stays where it is.
     */
    @Declared(
            word = "transfer_leadership",
            role = Role.OPERATION,
            course = Course.REQUEST,
            cost = Cost.NONE,
            traits = Trait.MOVES_RANGES,
            doc = "Asks a Raft leader to transfer leadership to another node; the lease stays."
                    + " Leadership follows the lease, so a leader that holds the lease refuses.")
    record TransferLeadership(
            RangeRef range,

            @Key(name = "to", form = Form.NODE, isDrawn = true, doc = "The node that receives it.")
            Target to)
            implements HandOver {}

    /**
     * {@code split}: {@code ALTER TABLE … SPLIT AT}.
     *
     * @param key a value of the table's first key column; empty for an integer chosen at random
     */
    @Declared(
            word = "split",
            role = Role.OPERATION,
            course = Course.STATEMENT,
            cost = Cost.NONE,
            traits = Trait.MOVES_RANGES,
            doc =
                    "Splits a range of a table (ALTER TABLE … SPLIT AT). If a fault makes the statement fail, it is sent again.")
    record Split(
            @Key(
                    name = "table",
                    form = Form.TABLE,
                    isDrawn = true,
                    doc = "Table of a load, or one that SQL has created.")
            RangeRef.OfTable target,

            @Key(
                    name = "key",
                    form = Form.TEXT,
                    isDrawn = true,
                    doc =
                            "Value of the first key column at which the new range starts. Without it, a random integer among the load's keys.")
            Optional<String> key)
            implements AdminVerb {
        @Override
        public String label(List<List<String>> names) {
            return name() + " " + virtualCluster() + "." + table()
                    + key.map(value -> " at " + value).orElse("");
        }

        public String virtualCluster() {
            return target.virtualCluster();
        }

        public String table() {
            return target.table();
        }
    }

    /**
     * {@code backup}: {@code BACKUP INTO}, of a whole virtual cluster.
     *
     * @param ageNanos how far before the statement the backup's time lies
     * @param isJustBeforeWrite whether that time moves back to just before the newest write
     */
    @Declared(
            word = "backup",
            role = Role.OPERATION,
            course = Course.STATEMENT,
            cost = Cost.NONE,
            doc =
                    "Backs a virtual cluster up (BACKUP INTO). The step is complete when its job has ended, on whichever node. Backups of one virtual cluster run one after another.")
    record Backup(
            @Key(
                    name = "into",
                    form = Form.TEXT,
                    doc = "URI of the collection, such as s3://backups/main or nodelocal://1/main.")
            String collection,

            @Key(
                    name = "virtual_cluster",
                    form = Form.VIRTUAL_CLUSTER,
                    otherwise = "main",
                    doc = "The virtual cluster to back up.")
            String virtualCluster,

            @Key(
                    name = "incremental",
                    form = Form.BOOLEAN,
                    otherwise = "false",
                    doc =
                            "Whether only the changes since the collection's latest backup are written (INTO LATEST IN).")
            boolean isIncremental,

            @Key(
                    name = "revision_history",
                    form = Form.BOOLEAN,
                    otherwise = "false",
                    doc = "Whether every version is written, instead of the newest one.")
            boolean hasRevisionHistory,

            @Key(
                    name = "age",
                    form = Form.DURATION,
                    isDrawn = true,
                    otherwise = "0s",
                    doc = "How far in the past the backup's time lies (AS OF SYSTEM TIME).")
            long ageNanos,

            @Key(
                    name = "just_before_write",
                    form = Form.BOOLEAN,
                    otherwise = "false",
                    doc =
                            "Whether the backup's time moves back to one nanosecond before the newest write to a table. That tests the border between two backups, which a write almost never hits by chance.")
            boolean isJustBeforeWrite,

            @Key(
                    name = "expect_error",
                    form = Form.REFUSAL,
                    doc =
                            "The statement or its job must fail with this SQLSTATE, or with a message that contains this text; otherwise the run fails.")
            Optional<Refusal> refusal)
            implements AdminVerb {
        @Override
        public String label(List<List<String>> names) {
            return name() + " " + virtualCluster + (isIncremental ? " into latest in " : " into ")
                    + UriCredentials.redact(collection);
        }
    }

    /**
     * {@code restore}: {@code RESTORE FROM LATEST IN}, into an empty virtual cluster.
     *
     * @param moved loads whose clients move there afterwards
     * @param dnsTtlNanos of the name that the clients connect to; empty if they move at once
     */
    @Declared(
            word = "restore",
            role = Role.OPERATION,
            course = Course.STATEMENT,
            cost = Cost.NONE,
            doc =
                    "Restores the latest backup of a collection (RESTORE FROM LATEST IN). The step is complete when its job has ended, on whichever node.")
    record Restore(
            @Key(name = "from", form = Form.TEXT, doc = "URI of the collection.")
            String collection,

            @Key(
                    name = "virtual_cluster",
                    form = Form.VIRTUAL_CLUSTER,
                    otherwise = "main",
                    doc = "The virtual cluster to restore into. It must have no tables.")
            String virtualCluster,

            @Key(
                    name = "load",
                    form = Form.LOADS,
                    doc =
                            "Loads whose clients move to the restored virtual cluster. The step then has the metrics <id>.rpo, <id>.rto and <id>.lost_writes.")
            Optional<List<String>> moved,

            Optional<Long> dnsTtlNanos,

            @Key(
                    name = "expect_error",
                    form = Form.REFUSAL,
                    doc =
                            "The statement or its job must fail with this SQLSTATE, or with a message that contains this text; otherwise the run fails.")
            Optional<Refusal> refusal)
            implements AdminVerb {
        @Override
        public String label(List<List<String>> names) {
            return name() + " " + virtualCluster + " from " + UriCredentials.redact(collection);
        }

        /** Those whose clients move, each once. */
        public List<String> loads() {
            return moved.orElse(List.of()).stream().distinct().toList();
        }
    }
}
