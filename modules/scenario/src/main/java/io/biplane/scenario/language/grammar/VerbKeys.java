package io.biplane.scenario.language.grammar;

import static io.biplane.scenario.language.schema.SchemaKey.defaulted;
import static io.biplane.scenario.language.schema.SchemaKey.optional;
import static io.biplane.scenario.language.schema.SchemaKey.required;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.random.Latency;
import io.biplane.scenario.language.schema.Drawable;
import io.biplane.scenario.language.schema.Fields;
import io.biplane.scenario.language.schema.ListShape;
import io.biplane.scenario.language.schema.ScalarType;
import io.biplane.scenario.language.schema.SchemaKey;
import io.biplane.scenario.language.schema.Shape;
import io.biplane.scenario.language.types.ActorText;
import io.biplane.scenario.language.types.Names;
import io.biplane.scenario.language.types.Quantities;
import io.biplane.scenario.language.types.Sizes;
import io.biplane.scenario.language.types.TargetText;
import io.biplane.scenario.timeline.ActorName;
import io.biplane.scenario.timeline.AdminVerb;
import io.biplane.scenario.timeline.ClientFault;
import io.biplane.scenario.timeline.MachineFault;
import io.biplane.scenario.timeline.MarkVerb;
import io.biplane.scenario.timeline.NetworkFault;
import io.biplane.scenario.timeline.ProcessVerb;
import io.biplane.scenario.timeline.RangeRef;
import io.biplane.scenario.timeline.Refusal;
import io.biplane.scenario.timeline.Remedy;
import io.biplane.scenario.timeline.Target;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The verbs of the timeline and their keys. */
public final class VerbKeys {
    public static final SchemaKey<List<Target>> NODE = VerbShape.NODE;
    private static final Shape<List<Target>> NODES_SHAPE = NODE.shape();

    public static final SchemaKey<ClusterVersion> VERSION =
            required("version", new Drawable<>(Names.VERSION), "Release of the new binary.");
    public static final SchemaKey<Refusal> EXPECT_ERROR = optional(
            "expect_error",
            Names.REFUSAL,
            "The step must be refused with this SQLSTATE, or with a message that contains"
                    + " this text; otherwise the run fails.");

    public static final SchemaKey<Long> WAIT = defaulted(
            "wait",
            Quantities.DURATION,
            "10m",
            "Time limit for the whole drain (--drain-wait); raised to the sum that the"
                    + " system's settings allow its phases.");
    public static final SchemaKey<Boolean> SHUTDOWN = defaulted(
            "shutdown",
            Names.BOOLEAN,
            "false",
            "Whether the process ends after the drain (--shutdown).");
    public static final VerbShape DRAIN = VerbShape.withShorthand(
            ProcessVerb.Drain.FACTS,
            "Moves sessions, then leases and Raft leadership, off a node, starting with"
                    + " its virtual clusters. The node stays up. Several nodes are drained one"
                    + " after another.",
            NODE,
            WAIT,
            SHUTDOWN);

    public static final SchemaKey<ClusterVersion> OTHER_VERSION = optional(
            "version",
            Names.VERSION,
            "Release of the binary to boot. Default: the one that the node had.");
    public static final VerbShape RESTART = VerbShape.withShorthand(
            ProcessVerb.Restart.FACTS,
            "Kills the process if it still runs, and boots the node. Several running"
                    + " nodes restart one after another; use kill with for to restart them"
                    + " together.",
            NODE,
            OTHER_VERSION,
            EXPECT_ERROR);

    public static final VerbShape ADD_NODE = VerbShape.withShorthand(
            ProcessVerb.AddNode.FACTS,
            "Starts a node on a spare machine (spare_nodes), with the newest binary in"
                    + " the cluster, and joins it to the cluster. Several nodes join one after"
                    + " another.",
            NODE);
    public static final SchemaKey<Target> MOVED =
            required("node", new Drawable<>(TargetText.TARGET), "Node that moves.");
    public static final SchemaKey<Target> SPARE =
            required("to", TargetText.TARGET, "Spare machine (spare_nodes) that gets its disk.");
    public static final VerbShape MOVE_NODE = VerbShape.of(
            ProcessVerb.MoveNode.FACTS,
            "Powers a node's machine off and starts the node from its disk on another"
                    + " machine, under a new address. Later steps use that machine's name.",
            MOVED,
            SPARE);
    public static final SchemaKey<Boolean> WIPED = defaulted(
            "wiped",
            Names.BOOLEAN,
            "false",
            "Whether the step targets the nodes that the machine had before its disk was"
                    + " wiped, instead of the one that has joined from it since.");
    public static final SchemaKey<AdminVerb.Decommission.Checks> CHECKS = defaulted(
            "checks",
            ScalarType.oneOf(
                    "decommission-checks",
                    "kind of checks",
                    Names.wordsOf(AdminVerb.Decommission.Checks.values())),
            "enabled",
            "enabled: the step is refused, which fails the run, if too few nodes would be"
                    + " left for a range. skip: it begins anyway and waits for more nodes. A run"
                    + " that omits steps checks only steps with expect_error.");
    public static final VerbShape DECOMMISSION = VerbShape.withShorthand(
            AdminVerb.Decommission.FACTS,
            "Removes a node permanently: its replicas move to other nodes, and then it is"
                    + " drained and decommissioned.",
            NODE,
            WIPED,
            CHECKS,
            EXPECT_ERROR);

    public static final VerbShape STOP = VerbShape.withShorthand(
            ProcessVerb.Stop.FACTS,
            "SIGTERM: the node drains, and then its process exits. Several nodes stop one"
                    + " after another, and 'for' counts from the exit of the last.",
            NODE);
    public static final VerbShape KILL = VerbShape.withShorthand(
            ProcessVerb.Kill.FACTS,
            "SIGKILL: the process ends at once; its writes are kept.",
            NODE);
    public static final VerbShape POWER_OFF = VerbShape.withShorthand(
            ProcessVerb.PowerOff.FACTS,
            "The machine loses power, and with it every unsynced write.",
            NODE);
    public static final VerbShape WIPE = VerbShape.withShorthand(
            ProcessVerb.Wipe.FACTS,
            "The process ends and its disk is erased. A process that starts there later"
                    + " joins as a new node.",
            NODE);
    public static final VerbShape PAUSE = VerbShape.withShorthand(
            MachineFault.Pause.FACTS,
            "SIGSTOP: the process is suspended, and packets for it wait.",
            NODE);
    public static final VerbShape RESUME =
            VerbShape.withShorthand(Remedy.Resume.FACTS, "Ends every pause of the nodes.", NODE);

    public static final SchemaKey<ActorName> ACTOR = required(
            "actor",
            new Drawable<>(ActorText.ACTOR),
            "Path of the actor in the node's process, or replica(main.kv) for a range's"
                    + " replica there.");
    public static final VerbShape STALL_ACTOR = VerbShape.of(
            MachineFault.StallActor.FACTS,
            "One actor of a node's process stops processing its mailbox until the fault"
                    + " is healed. All other actors continue.",
            NODE,
            ACTOR);

    public static final SchemaKey<List<List<Target>>> BETWEEN = required(
            "between",
            ListShape.of(NODES_SHAPE, 2),
            "Sides; no packet passes between any two of them. 'others' stands for all nodes not "
                    + "named.");
    public static final SchemaKey<Optional<Target>> CLIENTS = defaulted(
            "clients",
            TargetText.CLIENTS,
            "everywhere",
            "The nodes that clients and their load balancers can reach: all, or those on"
                    + " the side of the named node.");
    public static final VerbShape PARTITION = VerbShape.withShorthand(
            NetworkFault.Partition.FACTS,
            "Cuts the network between groups of nodes, both ways.",
            BETWEEN,
            CLIENTS);

    public static final SchemaKey<List<Target>> FROM =
            required("from", NODES_SHAPE, "Nodes whose packets are affected.");
    public static final SchemaKey<List<Target>> TO =
            required("to", NODES_SHAPE, "Nodes that do not get them.");
    public static final VerbShape ONE_WAY = VerbShape.of(
            NetworkFault.OneWay.FACTS,
            "Drops all packets from some nodes to others. Packets in the other direction"
                    + " pass, but TCP soon stalls there too for lack of acknowledgements.",
            FROM,
            TO);
    public static final VerbShape ISOLATE = VerbShape.withShorthand(
            NetworkFault.Isolate.FACTS, "Cuts a node off from everything, clients included.", NODE);

    public static final SchemaKey<List<Target>> RING =
            defaulted("node", NODES_SHAPE, "all_nodes", "Nodes of the ring, in its order.");
    public static final VerbShape PARTITION_RING = VerbShape.withShorthand(
            NetworkFault.PartitionRing.FACTS,
            "Each node reaches only its nearest neighbours in a ring, so that each sees a"
                    + " different majority. Needs at least four nodes.",
            RING);

    public static final SchemaKey<List<Target>> OTHER_SIDE = defaulted(
            "to",
            NODES_SHAPE,
            "others",
            "Nodes on the other side. With from: all_nodes, 'others' means all links between nodes.");
    public static final VerbShape HOLD_PACKETS = VerbShape.of(
            NetworkFault.HoldPackets.FACTS,
            "Delays all packets in both directions, and releases them at once when the fault ends.",
            FROM,
            OTHER_SIDE);
    public static final VerbShape DROP_CONNECTIONS = VerbShape.of(
            NetworkFault.DropConnections.FACTS,
            "A firewall forgets the open connections: data sent over them vanishes, and"
                    + " each end considers its connection open until it times out. New connections"
                    + " work.",
            FROM,
            OTHER_SIDE);

    public static final SchemaKey<Latency> EXTRA = defaulted(
            "extra", new Drawable<>(Quantities.DELAY), "0ms", "Latency added to each packet.");
    public static final SchemaKey<Double> LOSS = defaulted(
            "loss",
            new Drawable<>(Quantities.SHARE),
            "0%",
            "Share of packets lost and sent again.");
    public static final SchemaKey<Long> BURST = defaulted(
            "burst",
            new Drawable<>(Quantities.DURATION),
            "0s",
            "Mean length of the bursts in which all packets are lost; their total share"
                    + " is 'loss'. With 0s, each packet is lost independently.");
    public static final SchemaKey<Long> LINK_BANDWIDTH = optional(
            "bandwidth",
            new Drawable<>(Sizes.BANDWIDTH),
            "Bandwidth in each direction, shared by all pairs of machines between the two sides.");
    public static final SchemaKey<Double> REORDER = defaulted(
            "reorder",
            new Drawable<>(Quantities.SHARE),
            "0%",
            "Share of packets that are overtaken; later data of their connection waits for them.");
    public static final SchemaKey<Latency> REORDER_BY = defaulted(
            "reorder_by",
            new Drawable<>(Quantities.DELAY),
            "10ms",
            "Delay of each overtaken packet.");
    public static final SchemaKey<Double> DUPLICATE = defaulted(
            "duplicate",
            new Drawable<>(Quantities.SHARE),
            "0%",
            "Share of packets that arrive twice; a copy takes room on a narrow link, and is dropped.");
    public static final SchemaKey<Double> CORRUPT = defaulted(
            "corrupt",
            new Drawable<>(Quantities.SHARE),
            "0%",
            "Share of packets that are damaged, fail their checksum and are sent again.");
    public static final SchemaKey<Double> UNDETECTED = defaulted(
            "undetected",
            new Drawable<>(Quantities.SHARE),
            "0.0015%",
            "Share of the damaged packets that the checksum misses; a 16-bit checksum"
                    + " misses one in 65,536. TLS detects them and closes the connection between"
                    + " the two nodes.");
    public static final VerbShape SLOW_NETWORK = VerbShape.of(
            NetworkFault.SlowNetwork.FACTS,
            "Makes links slow, lossy or narrow, or makes them reorder, duplicate or"
                    + " corrupt packets, in both directions.",
            FROM,
            OTHER_SIDE,
            EXTRA,
            LOSS,
            BURST,
            LINK_BANDWIDTH,
            REORDER,
            REORDER_BY,
            DUPLICATE,
            CORRUPT,
            UNDETECTED);

    public static final SchemaKey<String> STEP = optional(
            "step",
            Names.STEP_ID,
            "Id of the step whose fault ends. Nodes that it killed or stopped are"
                    + " started. The heal is complete when they are up, or when a fault without"
                    + " 'for' or another step prevents that. Without an id, all faults of the kinds"
                    + " named above end, and killed nodes stay down.");
    public static final VerbShape HEAL = VerbShape.withShorthand(
            Remedy.Heal.FACTS,
            "Ends faults of network, disk, processor and clock, and pauses.",
            STEP);

    public static final SchemaKey<String> VIRTUAL_CLUSTER = defaulted(
            "virtual_cluster", Names.VIRTUAL_CLUSTER, "main", "The target virtual cluster.");
    public static final VerbShape CRASH_SQL_SERVER = VerbShape.of(
            ProcessVerb.CrashSqlServer.FACTS,
            "Crashes the SQL server of one virtual cluster on a node; its supervisor restarts it.",
            NODE,
            VIRTUAL_CLUSTER);

    public static final VerbShape UPGRADE_BINARY = VerbShape.of(
            ProcessVerb.UpgradeBinary.FACTS,
            "Drains a node, stops it, and boots it with a newer binary; several nodes one after "
                    + "another.",
            NODE,
            VERSION,
            EXPECT_ERROR);
    public static final VerbShape ROLLBACK = VerbShape.of(
            ProcessVerb.Rollback.FACTS,
            "Drains a node, stops it, and boots it with an older binary; several nodes one after "
                    + "another.",
            NODE,
            VERSION,
            EXPECT_ERROR);

    public static final SchemaKey<String> FINALIZED = required(
            "virtual_cluster",
            Names.VIRTUAL_CLUSTER,
            "Virtual cluster whose version is set: system or an application's.");
    public static final SchemaKey<ClusterVersion> FINAL_VERSION =
            required("version", Names.VERSION, "Version it is finalized to.");
    public static final VerbShape FINALIZE = VerbShape.of(
            AdminVerb.Finalize.FACTS,
            "Sets the active version of one virtual cluster (SET CLUSTER SETTING version).",
            FINALIZED,
            FINAL_VERSION,
            EXPECT_ERROR);

    public static final SchemaKey<String> SETTING =
            required("setting", Names.SETTING, "Name of the cluster setting.");
    public static final SchemaKey<String> VALUE =
            required("value", new Drawable<>(Names.TEXT), "Its new value.");
    public static final SchemaKey<String> SQL_CLUSTER = defaulted(
            "virtual_cluster",
            Names.VIRTUAL_CLUSTER,
            "system",
            "Virtual cluster to connect to: system or an application's.");
    public static final VerbShape SET_SETTING = VerbShape.of(
            AdminVerb.SetSetting.FACTS,
            "Sets a cluster setting (SET CLUSTER SETTING). If the node dies first, the"
                    + " statement is sent to another one.",
            SETTING,
            VALUE,
            SQL_CLUSTER,
            EXPECT_ERROR);

    public static final SchemaKey<String> STATEMENT = required(
            "statement", Names.TEXT, "One SQL statement, or several with semicolons between them.");
    public static final SchemaKey<List<List<String>>> ROWS = optional(
            "rows",
            ListShape.of(ListShape.oneOrMore(new Cell()), 0),
            "Expected rows, in order, formatted as psql shows them but with true and"
                    + " false spelled out. NULL without quotes is SQL's NULL, and with quotes the"
                    + " string. Other rows fail the run.");
    public static final VerbShape SQL = VerbShape.withShorthand(
            AdminVerb.Sql.FACTS,
            "Runs statements in a separate administrator session, one by one, until one fails."
                    + " 'rows' applies to the last. The session ends with the step, so a final SET of a"
                    + " session variable, or a transaction left open, fails the run. If the node dies"
                    + " first, nothing is retried, because it may have been executed.",
            STATEMENT,
            SQL_CLUSTER,
            ROWS,
            EXPECT_ERROR);

    public static final SchemaKey<RangeRef> RANGE =
            required("range", new Drawable<>(TargetText.RANGE), "The target range.");
    public static final SchemaKey<Target> TO_NODE =
            required("to", new Drawable<>(TargetText.TARGET), "The node that receives it.");
    public static final VerbShape TRANSFER_LEASE = VerbShape.of(
            AdminVerb.TransferLease.FACTS,
            "Asks a leaseholder to transfer its lease to another node, which must not be"
                    + " lagging or draining.",
            RANGE,
            TO_NODE);
    public static final VerbShape TRANSFER_LEADERSHIP = VerbShape.of(
            AdminVerb.TransferLeadership.FACTS,
            "Asks a Raft leader to transfer leadership to another node; the lease stays."
                    + " Leadership follows the lease, so a leader that holds the lease refuses.",
            RANGE,
            TO_NODE);

    public static final SchemaKey<RangeRef.OfTable> TABLE = required(
            "table",
            new Drawable<>(TargetText.TABLE),
            "Table of a load, or one that SQL has created.");
    public static final SchemaKey<String> SPLIT_KEY = optional(
            "key",
            new Drawable<>(Names.TEXT),
            "Value of the first key column at which the new range starts. Without it, a random integer among the load's keys.");
    public static final VerbShape SPLIT = VerbShape.withShorthand(
            AdminVerb.Split.FACTS,
            "Splits a range of a table (ALTER TABLE … SPLIT AT). If a fault makes the statement fail, it is sent again.",
            TABLE,
            SPLIT_KEY);

    public static final SchemaKey<String> LOAD =
            required("load", Names.NAME_TYPE, "The load whose clients are affected.");
    public static final VerbShape PAUSE_CLIENTS = VerbShape.withShorthand(
            ClientFault.PauseClients.FACTS,
            "Suspends the clients of a load in the middle of their operations; their answers wait.",
            LOAD);
    public static final VerbShape CONNECTION_STORM = VerbShape.withShorthand(
            ClientFault.ConnectionStorm.FACTS,
            "All clients of a load close their connections at once and log in again, as"
                    + " when their application restarts.",
            LOAD);
    public static final VerbShape ABANDON_TRANSACTION = VerbShape.of(
            ProcessVerb.AbandonTransaction.FACTS,
            "A client begins a transaction, runs one statement and then stays silent. Its"
                    + " session ends with idle_in_transaction_session_timeout, or at a drain's time"
                    + " limit.",
            NODE,
            VIRTUAL_CLUSTER,
            STATEMENT);

    public static final SchemaKey<String> AGAINST = defaulted(
            "against",
            Names.VIRTUAL_CLUSTER,
            "system",
            "The owner of the requested keys: another virtual cluster, or the system.");
    public static final VerbShape HOSTILE_CLIENT = VerbShape.of(
            ProcessVerb.HostileClient.FACTS,
            "A client on a node sends requests of every kind, as one virtual cluster, for"
                    + " the keys of another. All must be refused; an answer ends the run.",
            NODE,
            VIRTUAL_CLUSTER,
            AGAINST);

    public static final SchemaKey<String> MARK_NAME =
            required("name", Names.NAME_TYPE, "Name of the instant.");
    public static final VerbShape MARK = VerbShape.withShorthand(
            MarkVerb.FACTS,
            "Names an instant and does nothing else. With the key 'from' all seeds share one run "
                    + "up to it.",
            MARK_NAME);

    /** What somebody does to a cluster that is well, in the order of the reference. */
    public static final List<VerbShape> OPERATIONS = List.of(
            DRAIN,
            RESTART,
            STOP,
            ADD_NODE,
            MOVE_NODE,
            DECOMMISSION,
            UPGRADE_BINARY,
            ROLLBACK,
            RolloutKeys.ROLLOUT,
            FINALIZE,
            SET_SETTING,
            SQL,
            TRANSFER_LEASE,
            TRANSFER_LEADERSHIP,
            SPLIT,
            BackupKeys.BACKUP,
            BackupKeys.RESTORE,
            StreamKeys.FAILOVER,
            StreamKeys.FAILBACK,
            StreamKeys.PAUSE,
            StreamKeys.RESUME,
            MARK);

    /** Faults and what ends them, in the order of the reference. */
    public static final List<VerbShape> FAULTS = List.of(
            KILL,
            POWER_OFF,
            WIPE,
            PAUSE,
            RESUME,
            STALL_ACTOR,
            PARTITION,
            ONE_WAY,
            PARTITION_RING,
            ISOLATE,
            SLOW_NETWORK,
            HOLD_PACKETS,
            DROP_CONNECTIONS,
            MachineFaultKeys.SLOW_DISK,
            MachineFaultKeys.DISK_STALL,
            MachineFaultKeys.DISK_FULL,
            MachineFaultKeys.SYNC_ERROR,
            MachineFaultKeys.LOST_SYNC,
            MachineFaultKeys.TORN_TAIL,
            MachineFaultKeys.DAMAGE_DISK,
            MachineFaultKeys.SLOW_CPU,
            MachineFaultKeys.LOSE_CORES,
            MachineFaultKeys.HEAP_PRESSURE,
            MachineFaultKeys.CLOCK_JUMP,
            MachineFaultKeys.CLOCK_SKEW,
            CRASH_SQL_SERVER,
            ABANDON_TRANSACTION,
            PAUSE_CLIENTS,
            CONNECTION_STORM,
            HOSTILE_CLIENT,
            BackupKeys.OUTAGE,
            HEAL);

    /** All verbs: operations, then faults. */
    public static final List<VerbShape> VERBS =
            Stream.concat(OPERATIONS.stream(), FAULTS.stream()).toList();

    private VerbKeys() {}

    /** The verbs' words. */
    public static List<String> words() {
        return VERBS.stream().map(VerbShape::word).toList();
    }

    /** Words of the verbs that take {@code for}: of what they leave something can be ended. */
    public static List<String> wordsWithFor() {
        return VERBS.stream()
                .filter(verb -> verb.facts().takesFor())
                .map(VerbShape::word)
                .toList();
    }

    /** The key of a step under which a verb stands. */
    public static SchemaKey<Fields> key(VerbShape verb) {
        return optional(verb.word(), verb.section(), verb.section().doc());
    }

    /** One key a verb, for the step's section. */
    static List<SchemaKey<?>> asKeys() {
        List<SchemaKey<?>> keys = new ArrayList<>();
        VERBS.forEach(verb -> keys.add(key(verb)));
        return keys;
    }
}
