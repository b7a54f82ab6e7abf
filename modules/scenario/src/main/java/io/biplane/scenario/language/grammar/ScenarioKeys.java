package io.biplane.scenario.language.grammar;

import static io.biplane.scenario.language.schema.SchemaKey.defaulted;
import static io.biplane.scenario.language.schema.SchemaKey.optional;
import static io.biplane.scenario.language.schema.SchemaKey.required;

import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.base.random.DrawOverride;
import io.biplane.scenario.language.schema.AnyShape;
import io.biplane.scenario.language.schema.Fields;
import io.biplane.scenario.language.schema.ListShape;
import io.biplane.scenario.language.schema.MapShape;
import io.biplane.scenario.language.schema.SchemaKey;
import io.biplane.scenario.language.schema.SectionShape;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.types.LineageText;
import io.biplane.scenario.language.types.Names;
import io.biplane.scenario.language.types.OverrideText;
import io.biplane.scenario.language.types.Quantities;
import io.biplane.scenario.model.Fork;

import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/** Keys of a scenario file. */
public final class ScenarioKeys {
    public static final SchemaKey<String> TITLE =
            required("scenario", Names.TEXT, "Title, one line: what the scenario shows.");
    public static final SchemaKey<String> DESCRIPTION =
            optional("description", Names.TEXT, "Free text for the report.");
    public static final SchemaKey<Long> SEED = optional(
            "seed",
            Quantities.SEED,
            "Seed of all random choices; --seed and BIPLANE_SEED override it. Default: 1.");
    public static final SchemaKey<OptionalLong> HORIZON = optional(
            "horizon",
            Quantities.DURATION_OR_AUTO,
            "Virtual end of the run; by default 20s after the last step that has a time, and at "
                    + "least 60s. With auto, 10s after every step has ended, but not before a load's"
                    + " 'until' or the end of a quiet window.");
    public static final SchemaKey<Long> MAX_HORIZON = optional(
            "max_horizon",
            Quantities.DURATION,
            "Latest end of a run with 'horizon: auto'. Default: 2h.");
    public static final SchemaKey<Long> GRACE = defaulted(
            "grace",
            Quantities.DURATION,
            "1s",
            "Time after the horizon in which operations that were already due can still"
                    + " be answered. Faults stay active until their 'for' is over, and no step"
                    + " begins. An operation without an answer by then is an error.");
    public static final SchemaKey<Long> WARMUP = optional(
            "warmup",
            Quantities.DURATION,
            "Initial time that 'before' leaves out. By default it lasts until the first"
                    + " full second in which the clients of a bound's load are connected and its"
                    + " rate has stopped rising. State changes count as soon as any load is"
                    + " connected.");
    public static final SchemaKey<List<MapShape.Named<String, Fields>>> CLUSTERS = required(
            "clusters",
            new MapShape<>(Names.NAME_TYPE, ClusterKeys.CLUSTER, 1),
            "Clusters by name. If there are several, names inside a cluster take its name"
                    + " as a prefix: east.n3, east.main, leaseholder(west.main.kv).");
    public static final SchemaKey<List<MapShape.Named<String, Fields>>> STREAMS = optional(
            "streams",
            new MapShape<>(Names.NAME_TYPE, StreamKeys.STREAM, 0),
            "Replication streams between clusters, by name; the name is the first word of their metrics.");
    public static final SchemaKey<Fields> NETWORK =
            optional("network", EnvironmentKeys.NETWORK, "Latencies and loss.");
    public static final SchemaKey<Fields> CLOCKS =
            optional("clocks", EnvironmentKeys.CLOCKS, "Offsets and drifts of clocks.");
    public static final SchemaKey<Fields> DISK = optional("disk", EnvironmentKeys.DISK, "Disks.");
    public static final SchemaKey<Fields> OBJECT_STORE =
            optional("object_store", BackupKeys.OBJECT_STORE, "The store behind s3://.");
    public static final SchemaKey<Fields> TIMINGS =
            optional("timings", TimingKeys.TIMINGS, "Node timings that are not cluster settings.");
    public static final SchemaKey<Fields> BALANCER =
            optional("balancer", EnvironmentKeys.BALANCER, "Load balancers.");
    public static final SchemaKey<Boolean> LOCKSTEP = defaulted(
            "lockstep",
            Names.BOOLEAN,
            "false",
            "Whether nodes run their periodic tasks in step. Otherwise"
                    + " the seed chooses the phases of heartbeats, scans and checks, and their"
                    + " progress when the scenario begins.");
    public static final SchemaKey<List<MapShape.Named<String, Fields>>> LOAD = optional(
            "load",
            new MapShape<>(Names.NAME_TYPE, LoadKeys.LOAD, 0),
            "Loads by name; the name is the first word of their metrics.");
    public static final SchemaKey<List<Fields>> TIMELINE =
            optional("timeline", ListShape.of(StepKeys.STEP, 0), "What happens, step by step.");
    public static final SchemaKey<List<String>> FAULTS = optional(
            "faults",
            FaultFilter.TYPE,
            "Verbs of the timeline to execute: none, or a comma-separated list. Default:"
                    + " all. Marks always stay. Steps that wait for or heal a skipped step are"
                    + " skipped too, as are expectations about it and 'sometimes'. compare: {"
                    + " faults: [none, kill] } runs a control experiment beside the experiment.");
    public static final SchemaKey<List<String>> OMIT = optional(
            "omit",
            ListShape.oneOrMore(Names.STEP_ID),
            "Steps to skip: ids, or a verb for all its steps. What depends on them is"
                    + " skipped too, as with 'faults'. A swarm chooses them from the seed.");
    public static final SchemaKey<Set<BuggifyPoint>> BUGGIFY = defaulted(
            "buggify",
            BuggifyPoints.TYPE,
            BuggifyPoints.NONE,
            "Points in the cluster's code that occasionally take a legal but rare path,"
                    + " such as truncating a log early, dropping a cache entry or proposing twice."
                    + " With 'drawn', the seed activates a quarter of them.");
    public static final SchemaKey<Boolean> EXPLORE_INTERLEAVINGS = defaulted(
            "explore_interleavings",
            Names.BOOLEAN,
            "false",
            "Whether the next actor to run is chosen at random among those ready at the"
                    + " same instant. Otherwise they run first in, first out.");
    public static final SchemaKey<List<DrawOverride>> DECISIONS = optional(
            "decisions",
            ListShape.oneOrMore(OverrideText.TYPE),
            "Overrides for the random choices that the seed makes during the run; all"
                    + " other choices stay the same. Choices are numbered from 0 in each stream, or"
                    + " from a time (tcp.n1-n2@4s/0=1), and a name matches all streams that begin"
                    + " with it. 0 means no or the minimum, and 100% yes or the maximum. 'biplane"
                    + " replay --decisions all' lists a run's choices, and 'biplane shrink' writes"
                    + " overrides.");
    public static final SchemaKey<String> FROM_MARK = required(
            "mark", Names.NAME_TYPE, "Name of a mark of the timeline that has a time ('at').");
    public static final SchemaKey<Long> FROM_SEED =
            defaulted("seed", Quantities.SEED, "1", "Seed of the run up to the mark.");
    public static final SchemaKey<List<Long>> FROM_DRAWS_OF = optional(
            "draws_of",
            ListShape.oneOrMore(Quantities.SEED),
            "In a swarm: the --draws-of of that run, if it has any.");
    public static final SchemaKey<List<Fork>> FROM_SPLICE = optional(
            "splice",
            ListShape.oneOrMore(LineageText.SPLICE),
            "The splices of that run, if it has any.");
    public static final SchemaKey<Fields> FROM = optional(
            "from",
            SectionShape.withShorthand(
                    "from",
                    "Where a search begins.",
                    FROM_MARK,
                    FROM_SEED,
                    FROM_DRAWS_OF,
                    FROM_SPLICE),
            "Up to a mark, the run is that of another seed; the run's own seed makes the"
                    + " choices after it. Many seeds thus explore many futures of one state.");
    public static final SchemaKey<List<Fork>> SPLICE = optional(
            "splice",
            ListShape.oneOrMore(LineageText.SPLICE),
            "Other seeds that make all decisions of the run, each until its time. With"
                    + " [17@12s, 402@20s], seed 17 decides until 12s, seed 402 until 20s, and the"
                    + " run's own seed after that. A swarm uses this to continue from a state that"
                    + " a run has reached.");
    public static final SchemaKey<Fields> BUDGET =
            optional("budget", BudgetKeys.BUDGET, "Limits on what faults may do, and when.");
    public static final SchemaKey<Boolean> STRICT = defaulted(
            "strict",
            Names.BOOLEAN,
            "false",
            "Whether the run fails if a step does not happen as written: it never fires,"
                    + " has no target or targets a node that is not running, has no effect,"
                    + " overlaps a step with the same verb or another fault of its disk, is cut off"
                    + " by the end of the run, or gets no answer to its statement. Otherwise this"
                    + " is only reported. Random steps (every, any_node) are allowed to find"
                    + " nothing to do.");
    public static final SchemaKey<List<MapShape.Named<String, List<String>>>> COMPARE = optional(
            "compare",
            new MapShape<>(Names.PATH, ListShape.of(Names.TEXT, 1), 0),
            "Paths of keys, each with values to try. The scenario runs once per"
                    + " combination, at most 8, and the report shows them side by side. Quote a key"
                    + " that contains dots, and name a step by its id; a cluster's keys need no"
                    + " prefix: load.kv.rate, settings.\"kv.rangefeed.enabled\","
                    + " timeline.outage.for, version.");
    public static final SchemaKey<List<MapShape.Named<String, List<MapShape.Named<String, Tree>>>>>
            VARIANTS = optional(
                    "variants",
                    new MapShape<>(
                            Names.NAME_TYPE, new MapShape<>(Names.PATH, AnyShape.INSTANCE, 0), 1),
                    "Named variants, each with the keys that it changes: { small: {}, large: { nodes: 9,"
                            + " load.kv.rate: 500/s } }. Paths are those of 'compare'. A list or a mapping"
                            + " replaces the file's as a whole. The scenario runs once per variant and"
                            + " combination of 'compare', at most 8 times. An expectation that ends in 'with"
                            + " large' applies to that variant only, and --set variants=large runs it alone.");
    public static final SchemaKey<ExpectShape.Expected> EXPECT = optional(
            "expect",
            ExpectShape.EXPECT,
            "The expectations. raft_safety, single_leaseholder and tenant_isolation are"
                    + " always checked.");

    /** A whole file. */
    public static final SectionShape SCENARIO = SectionShape.of(
            "scenario",
            "A scenario file. All times are virtual and count from the moment the cluster is up "
                    + "and the loads' tables are filled.",
            TITLE,
            DESCRIPTION,
            SEED,
            HORIZON,
            MAX_HORIZON,
            GRACE,
            WARMUP,
            CLUSTERS,
            STREAMS,
            NETWORK,
            CLOCKS,
            DISK,
            OBJECT_STORE,
            TIMINGS,
            BALANCER,
            LOCKSTEP,
            SqlKeys.SET_UP,
            LOAD,
            TIMELINE,
            FAULTS,
            OMIT,
            BUGGIFY,
            EXPLORE_INTERLEAVINGS,
            DECISIONS,
            FROM,
            SPLICE,
            BUDGET,
            STRICT,
            COMPARE,
            VARIANTS,
            EXPECT,
            SqlKeys.FILES);

    /** Largest number of combinations of {@code variants} and {@code compare}. */
    public static final int VARIANTS_MAX = 8;

    private ScenarioKeys() {}
}
