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
            "It has to be refused, with this SQLSTATE or a message that contains this text; the "
                    + "run fails otherwise.");

    public static final SchemaKey<Long> WAIT = defaulted(
            "wait",
            Quantities.DURATION,
            "10m",
            "Longest time for the whole drain (--drain-wait); raised to what the system's settings give its phases.");
    public static final SchemaKey<Boolean> SHUTDOWN = defaulted(
            "shutdown",
            Names.BOOLEAN,
            "false",
            "Whether the process ends after the drain (--shutdown).");
    public static final VerbShape DRAIN = VerbShape.withShorthand(
            ProcessVerb.Drain.FACTS,
            "Moves sessions, then leases and leaderships, off a node, virtual clusters first. The "
                    + "node stays up. Several nodes one after another.",
            NODE,
            WAIT,
            SHUTDOWN);

    public static final SchemaKey<ClusterVersion> OTHER_VERSION = optional(
            "version", Names.VERSION, "Release of the binary it boots; the one it had by default.");
    public static final VerbShape RESTART = VerbShape.withShorthand(
            ProcessVerb.Restart.FACTS,
            "Ends the process if it still runs, at once, and boots the node. Several that run go one after another; kill with for takes them together.",
            NODE,
            OTHER_VERSION,
            EXPECT_ERROR);

    public static final VerbShape ADD_NODE = VerbShape.withShorthand(
            ProcessVerb.AddNode.FACTS,
            "Starts a node on a spare machine (spare_nodes), with the newest binary that a node has; it joins the cluster. Several one after another.",
            NODE);
    public static final SchemaKey<Target> MOVED =
            required("node", new Drawable<>(TargetText.TARGET), "Node that moves.");
    public static final SchemaKey<Target> SPARE =
            required("to", TargetText.TARGET, "Spare machine (spare_nodes) that gets its disk.");
    public static final VerbShape MOVE_NODE = VerbShape.of(
            ProcessVerb.MoveNode.FACTS,
            "Switches a node's machine off, and starts the node from its disk on another one: the same "
                    + "node under a new address. Later steps call it by that machine's name.",
            MOVED,
            SPARE);
    public static final SchemaKey<Boolean> WIPED = defaulted(
            "wiped",
            Names.BOOLEAN,
            "false",
            "Whether it means the nodes that the machine had before its disk was wiped, and not "
                    + "the one that has joined from it since.");
    public static final SchemaKey<AdminVerb.Decommission.Checks> CHECKS = defaulted(
            "checks",
            ScalarType.oneOf(
                    "decommission-checks",
                    "kind of checks",
                    Names.wordsOf(AdminVerb.Decommission.Checks.values())),
            "enabled",
            "enabled: it is refused, which fails the run, if too few nodes would be left for a range. "
                    + "skip: it begins all the same, and waits for more nodes. A run that omits steps checks only what has expect_error.");
    public static final VerbShape DECOMMISSION = VerbShape.withShorthand(
            AdminVerb.Decommission.FACTS,
            "Takes a node out of the cluster for good: its replicas go elsewhere, then it is "
                    + "drained and decommissioned.",
            NODE,
            WIPED,
            CHECKS,
            EXPECT_ERROR);

    public static final VerbShape STOP = VerbShape.withShorthand(
            ProcessVerb.Stop.FACTS,
            "SIGTERM: the node drains, then its process ends. Several nodes one after another; for counts from the end of the last.",
            NODE);
    public static final VerbShape KILL = VerbShape.withShorthand(
            ProcessVerb.Kill.FACTS,
            "SIGKILL: the process is gone; what it had written stays.",
            NODE);
    public static final VerbShape POWER_OFF = VerbShape.withShorthand(
            ProcessVerb.PowerOff.FACTS,
            "The machine is gone, and with it every write that was not synced.",
            NODE);
    public static final VerbShape WIPE = VerbShape.withShorthand(
            ProcessVerb.Wipe.FACTS,
            "The process is gone, and all its disk held. What starts there again joins as a new "
                    + "node.",
            NODE);
    public static final VerbShape PAUSE = VerbShape.withShorthand(
            MachineFault.Pause.FACTS,
            "SIGSTOP: the process stands still, and packets for it wait.",
            NODE);
    public static final VerbShape RESUME =
            VerbShape.withShorthand(Remedy.Resume.FACTS, "Ends every pause of the nodes.", NODE);

    public static final SchemaKey<ActorName> ACTOR = required(
            "actor",
            new Drawable<>(ActorText.ACTOR),
            "Its path in the node's process, or replica(main.kv) for a range's replica there.");
    public static final VerbShape STALL_ACTOR = VerbShape.of(
            MachineFault.StallActor.FACTS,
            "One actor of a node's process is stuck: its mailbox takes nothing in hand until "
                    + "healed. All others go on.",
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
            "Whom clients, and their load balancers, reach: every node, or those on the side that "
                    + "names this one.");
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
            "Loses all packets from some nodes to others; those on the way back pass, though TCP soon stalls there too for want of acknowledgements.",
            FROM,
            TO);
    public static final VerbShape ISOLATE = VerbShape.withShorthand(
            NetworkFault.Isolate.FACTS, "Cuts a node off from everything, clients included.", NODE);

    public static final SchemaKey<List<Target>> RING =
            defaulted("node", NODES_SHAPE, "all_nodes", "Nodes of the ring, in its order.");
    public static final VerbShape PARTITION_RING = VerbShape.withShorthand(
            NetworkFault.PartitionRing.FACTS,
            "Leaves each node its nearest neighbours in a ring: each reaches a majority, and no "
                    + "two the same. Takes four nodes or more.",
            RING);

    public static final SchemaKey<List<Target>> OTHER_SIDE = defaulted(
            "to",
            NODES_SHAPE,
            "others",
            "Nodes on the other side. The others of all_nodes are, for each, the rest: all links between nodes.");
    public static final VerbShape HOLD_PACKETS = VerbShape.of(
            NetworkFault.HoldPackets.FACTS,
            "Holds packets back, both ways, and lets them go at once when it ends.",
            FROM,
            OTHER_SIDE);
    public static final VerbShape DROP_CONNECTIONS = VerbShape.of(
            NetworkFault.DropConnections.FACTS,
            "A firewall on the way forgets the connections: what is sent over them vanishes, and "
                    + "each end takes its own for standing until it gives up. New ones pass.",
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
            "Mean length of the times in which all packets are lost, so that their share comes to "
                    + "loss; 0s: each is lost for itself.");
    public static final SchemaKey<Long> LINK_BANDWIDTH = optional(
            "bandwidth",
            new Drawable<>(Sizes.BANDWIDTH),
            "What passes each way between two machines.");
    public static final SchemaKey<Double> REORDER = defaulted(
            "reorder",
            new Drawable<>(Quantities.SHARE),
            "0%",
            "Share of packets that others overtake; what follows in their connection waits for them.");
    public static final SchemaKey<Latency> REORDER_BY = defaulted(
            "reorder_by", new Drawable<>(Quantities.DELAY), "10ms", "How late each of those is.");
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
            "Share of the damaged packets that a checksum misses, one in 65,536 for its 16 bits. "
                    + "TLS finds them, and ends the connection of two nodes.");
    public static final VerbShape SLOW_NETWORK = VerbShape.of(
            NetworkFault.SlowNetwork.FACTS,
            "Makes links slow, lossy or narrow, or has them reorder, duplicate or corrupt packets; both ways.",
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
            "Id of the step whose fault ends; nodes that it has killed or stopped start, and the heal is over when they are up, or when a fault without 'for' or another step keeps them from it. By default all that is named above ends, and killed nodes stay down.");
    public static final VerbShape HEAL = VerbShape.withShorthand(
            Remedy.Heal.FACTS,
            "Ends faults of network, disk, processor and clock, and pauses.",
            STEP);

    public static final SchemaKey<String> VIRTUAL_CLUSTER = defaulted(
            "virtual_cluster", Names.VIRTUAL_CLUSTER, "main", "Virtual cluster it acts on.");
    public static final VerbShape CRASH_SQL_SERVER = VerbShape.of(
            ProcessVerb.CrashSqlServer.FACTS,
            "Makes the SQL server of one virtual cluster on a node fail; its supervisor starts it "
                    + "again.",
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
            "Virtual cluster it connects to: system or an application's.");
    public static final VerbShape SET_SETTING = VerbShape.of(
            AdminVerb.SetSetting.FACTS,
            "Sets a cluster setting (SET CLUSTER SETTING). If the node that is asked dies first, another one is.",
            SETTING,
            VALUE,
            SQL_CLUSTER,
            EXPECT_ERROR);

    public static final SchemaKey<String> STATEMENT =
            required("statement", Names.TEXT, "One SQL statement.");
    public static final SchemaKey<List<List<String>>> ROWS = optional(
            "rows",
            ListShape.of(ListShape.oneOrMore(Names.TEXT), 0),
            "Rows it has to give, in order, as psql shows them, but true and false in full; the run fails otherwise.");
    public static final VerbShape SQL = VerbShape.withShorthand(
            AdminVerb.Sql.FACTS,
            "Runs a statement in an administrator's own session, which ends with it: BEGIN, or SET of a session variable, fails the run. If its node dies first, it is not sent again: it may have been carried out.",
            STATEMENT,
            SQL_CLUSTER,
            ROWS,
            EXPECT_ERROR);

    public static final SchemaKey<RangeRef> RANGE =
            required("range", new Drawable<>(TargetText.RANGE), "Range it acts on.");
    public static final SchemaKey<Target> TO_NODE =
            required("to", new Drawable<>(TargetText.TARGET), "Node that shall have it.");
    public static final VerbShape TRANSFER_LEASE = VerbShape.of(
            AdminVerb.TransferLease.FACTS,
            "Asks a leaseholder to hand its lease to another node, which must not lag or drain.",
            RANGE,
            TO_NODE);
    public static final VerbShape TRANSFER_LEADERSHIP = VerbShape.of(
            AdminVerb.TransferLeadership.FACTS,
            "Asks a Raft leader to hand leadership to another node; the lease stays. Leadership follows the lease, so a leader that has it refuses.",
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
            required("load", Names.NAME_TYPE, "Load whose clients it is about.");
    public static final VerbShape PAUSE_CLIENTS = VerbShape.withShorthand(
            ClientFault.PauseClients.FACTS,
            "The clients of a load stand still amid what they do; answers to them wait.",
            LOAD);
    public static final VerbShape CONNECTION_STORM = VerbShape.withShorthand(
            ClientFault.ConnectionStorm.FACTS,
            "All clients of a load give up their connections at once and log in anew, as when their "
                    + "application restarts.",
            LOAD);
    public static final VerbShape ABANDON_TRANSACTION = VerbShape.of(
            ProcessVerb.AbandonTransaction.FACTS,
            "A client begins a transaction, runs a statement in it, and is never heard of again. Its "
                    + "session ends when the server has had enough: idle_in_transaction_session_"
                    + "timeout, or a drain's limit.",
            NODE,
            VIRTUAL_CLUSTER,
            STATEMENT);

    public static final SchemaKey<String> AGAINST = defaulted(
            "against",
            Names.VIRTUAL_CLUSTER,
            "system",
            "Whose keys it wants: another virtual cluster's, or the system's.");
    public static final VerbShape HOSTILE_CLIENT = VerbShape.of(
            ProcessVerb.HostileClient.FACTS,
            "Somebody on a node sends requests of every kind in the name of one virtual cluster for "
                    + "keys of another. All have to be refused: one that is answered ends the run.",
            NODE,
            VIRTUAL_CLUSTER,
            AGAINST);

    public static final SchemaKey<String> MARK_NAME =
            required("name", Names.NAME_TYPE, "What the instant is called.");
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
            FINALIZE,
            SET_SETTING,
            SQL,
            TRANSFER_LEASE,
            TRANSFER_LEADERSHIP,
            SPLIT,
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
