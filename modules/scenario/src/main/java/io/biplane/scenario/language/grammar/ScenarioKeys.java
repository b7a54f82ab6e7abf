package io.biplane.scenario.language.grammar;

import static io.biplane.scenario.language.schema.SchemaKey.defaulted;
import static io.biplane.scenario.language.schema.SchemaKey.optional;
import static io.biplane.scenario.language.schema.SchemaKey.required;

import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.base.random.DrawOverride;
import io.biplane.scenario.language.schema.Fields;
import io.biplane.scenario.language.schema.ListShape;
import io.biplane.scenario.language.schema.MapShape;
import io.biplane.scenario.language.schema.SchemaKey;
import io.biplane.scenario.language.schema.SectionShape;
import io.biplane.scenario.language.types.LineageText;
import io.biplane.scenario.language.types.Names;
import io.biplane.scenario.language.types.OverrideText;
import io.biplane.scenario.language.types.Quantities;
import io.biplane.scenario.model.Fork;

import java.util.List;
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
            "Seed of every random draw; --seed and BIPLANE_SEED go before it. Without any, 1.");
    public static final SchemaKey<Long> HORIZON = optional(
            "horizon",
            Quantities.DURATION,
            "Virtual end of the run; by default 20s after the last step that has a time, and at "
                    + "least 60s.");
    public static final SchemaKey<Long> GRACE = defaulted(
            "grace",
            Quantities.DURATION,
            "1s",
            "Behind the horizon, what was due before may still be answered for so long, with all "
                    + "faults in force until their 'for' is over; no step begins. What has no answer "
                    + "then is an error.");
    public static final SchemaKey<Long> WARMUP = optional(
            "warmup",
            Quantities.DURATION,
            "From the beginning, what 'before' leaves out; by default until the first full second "
                    + "in which the clients of a bound's load are connected and its rate rises no more. "
                    + "State changes count as soon as any load is connected.");
    public static final SchemaKey<List<MapShape.Named<String, Fields>>> CLUSTERS = required(
            "clusters",
            new MapShape<>(Names.NAME_TYPE, ClusterKeys.CLUSTER, 1),
            "Clusters by name. Where there are several, what lies in one is named with it: "
                    + "east.n3, east.main, leaseholder(west.main.kv).");
    public static final SchemaKey<Fields> NETWORK =
            optional("network", EnvironmentKeys.NETWORK, "Latencies and loss.");
    public static final SchemaKey<Fields> CLOCKS =
            optional("clocks", EnvironmentKeys.CLOCKS, "Offsets and drifts of clocks.");
    public static final SchemaKey<Fields> DISK = optional("disk", EnvironmentKeys.DISK, "Disks.");
    public static final SchemaKey<Fields> TIMINGS = optional(
            "timings", TimingKeys.TIMINGS, "Timings of the nodes that are no cluster settings.");
    public static final SchemaKey<Fields> BALANCER =
            optional("balancer", EnvironmentKeys.BALANCER, "Load balancers.");
    public static final SchemaKey<Boolean> LOCKSTEP = defaulted(
            "lockstep",
            Names.BOOLEAN,
            "false",
            "Whether nodes start together and do in step what they do regularly. Without it the "
                    + "phases of heartbeats, scans and checks are drawn from the seed, as is how far "
                    + "they are when the scenario begins.");
    public static final SchemaKey<List<MapShape.Named<String, Fields>>> LOAD = optional(
            "load",
            new MapShape<>(Names.NAME_TYPE, LoadKeys.LOAD, 0),
            "Loads by name; the name is the first word of their metrics.");
    public static final SchemaKey<List<Fields>> TIMELINE =
            optional("timeline", ListShape.of(StepKeys.STEP, 0), "What happens, step by step.");
    public static final SchemaKey<List<String>> FAULTS = optional(
            "faults",
            FaultFilter.TYPE,
            "Which verbs of the timeline are carried out: none, or verbs separated by commas; all "
                    + "when left out. Marks stay. Steps that wait for or heal one left out go too, and "
                    + "expectations about it, and 'sometimes'. compare: { faults: [none, kill] } "
                    + "runs the control experiment beside the experiment.");
    public static final SchemaKey<List<String>> OMIT = optional(
            "omit",
            ListShape.oneOrMore(Names.STEP_ID),
            "Steps of the timeline that are left out: ids, or verbs for all steps of one. What "
                    + "depends on them goes too, as with 'faults'. A swarm draws them from the seed.");
    public static final SchemaKey<Set<BuggifyPoint>> BUGGIFY = defaulted(
            "buggify",
            BuggifyPoints.TYPE,
            BuggifyPoints.NONE,
            "Points of the cluster's code at which it now and then does something legal but rare: "
                    + "cuts a log early, forgets a cache, proposes twice. 'drawn' makes a quarter of "
                    + "them active, which the seed decides.");
    public static final SchemaKey<Boolean> EXPLORE_INTERLEAVINGS = defaulted(
            "explore_interleavings",
            Names.BOOLEAN,
            "false",
            "Whether it is drawn which actor runs next, of those that are ready at one instant. "
                    + "Without it they run first in, first out.");
    public static final SchemaKey<List<DrawOverride>> DECISIONS = optional(
            "decisions",
            ListShape.oneOrMore(OverrideText.TYPE),
            "Values in place of what the seed draws while the run goes on; all other draws stay. "
                    + "Draws count from 0 in each stream, or from a time (tcp.n1-n2@4s/0=1), and a name stands for all streams that "
                    + "begin with it. 0 is no, or the least; 100% yes, or the most. "
                    + "'biplane replay --decisions all' lists a run's, 'biplane shrink' writes some.");
    public static final SchemaKey<String> FROM_MARK = required(
            "mark", Names.NAME_TYPE, "Name of a mark of the timeline that has a time ('at').");
    public static final SchemaKey<Long> FROM_SEED =
            defaulted("seed", Quantities.SEED, "1", "Seed whose run leads there.");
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
            "Up to a mark the run is that of another seed; the run's own seed draws what comes "
                    + "then. So many seeds try many futures of one state.");
    public static final SchemaKey<List<Fork>> SPLICE = optional(
            "splice",
            ListShape.oneOrMore(LineageText.SPLICE),
            "Other seeds that make all decisions of the run, each until its time: with "
                    + "[17@12s, 402@20s] the run is that of seed 17 until 12s, then 402 draws, and "
                    + "from 20s on the run's own seed. So a swarm goes on from what a run has reached.");
    public static final SchemaKey<Fields> BUDGET =
            optional("budget", BudgetKeys.BUDGET, "What faults may do to the cluster, and when.");
    public static final SchemaKey<Boolean> STRICT = defaulted(
            "strict",
            Names.BOOLEAN,
            "false",
            "Whether the run fails when a step of the timeline does not happen as written: it never "
                    + "fires, acts on nobody or on a node that does not run, changes nothing, overlaps "
                    + "another of its verb or another fault of its disk, is cut off by the end, or loses its statement's "
                    + "answer. Without it that is told, no more. "
                    + "Steps that are drawn (every, any_node) may find nothing to do.");
    public static final SchemaKey<List<MapShape.Named<String, List<String>>>> COMPARE = optional(
            "compare",
            new MapShape<>(Names.PATH, ListShape.of(Names.TEXT, 1), 0),
            "Keys by path, each with values to try: the scenario runs once for each combination, "
                    + "and the report shows them side by side. At most 8 combinations. A key with "
                    + "dots of its own stands in quotes, a step goes by its id, a cluster's keys may "
                    + "stand alone: load.kv.rate, settings.\"kv.rangefeed.enabled\", "
                    + "timeline.outage.for, version.");
    public static final SchemaKey<ExpectShape.Expected> EXPECT = optional(
            "expect",
            ExpectShape.EXPECT,
            "What has to hold. raft_safety, single_leaseholder and tenant_isolation are always "
                    + "checked.");

    /** A whole file. */
    public static final SectionShape SCENARIO = SectionShape.of(
            "scenario",
            "A scenario file. All times are virtual and count from the moment the cluster is up "
                    + "and the loads' tables are filled.",
            TITLE,
            DESCRIPTION,
            SEED,
            HORIZON,
            GRACE,
            WARMUP,
            CLUSTERS,
            NETWORK,
            CLOCKS,
            DISK,
            TIMINGS,
            BALANCER,
            LOCKSTEP,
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
            EXPECT);

    /** Largest number of combinations of {@code compare}. */
    public static final int VARIANTS_MAX = 8;

    private ScenarioKeys() {}
}
