package io.biplane.scenario.language.bind;

import io.biplane.base.random.DrawOverride;
import io.biplane.scenario.language.draw.Drawing;
import io.biplane.scenario.language.draw.StepIds;
import io.biplane.scenario.language.grammar.BackupKeys;
import io.biplane.scenario.language.grammar.BudgetKeys;
import io.biplane.scenario.language.grammar.EnvironmentKeys;
import io.biplane.scenario.language.grammar.ExpectShape;
import io.biplane.scenario.language.grammar.Forks;
import io.biplane.scenario.language.grammar.LoadKeys;
import io.biplane.scenario.language.grammar.ScenarioKeys;
import io.biplane.scenario.language.grammar.SqlKeys;
import io.biplane.scenario.language.grammar.StepKeys;
import io.biplane.scenario.language.grammar.StreamKeys;
import io.biplane.scenario.language.grammar.TimingKeys;
import io.biplane.scenario.language.schema.Fields;
import io.biplane.scenario.language.schema.MapShape;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.schema.SchemaKey;
import io.biplane.scenario.language.schema.SectionShape;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.types.DurationText;
import io.biplane.scenario.model.ClockSpec;
import io.biplane.scenario.model.ClusterSpec;
import io.biplane.scenario.model.DiskSpec;
import io.biplane.scenario.model.Environment;
import io.biplane.scenario.model.Expectations;
import io.biplane.scenario.model.Fork;
import io.biplane.scenario.model.Heading;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.ObjectStoreSpec;
import io.biplane.scenario.model.ProcessSpec;
import io.biplane.scenario.model.RunTimes;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.Variant;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.scenario.timeline.FaultBudget;
import io.biplane.scenario.timeline.StepTrigger;
import io.biplane.scenario.timeline.TimelineStep;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/** Binds a whole scenario file. One instance a binding. */
public final class ScenarioBinder {
    /**
     * Time after the last timed step, and shortest horizon, when the file names none. Our choice.
     */
    private static final long TAIL_NANOS = 20_000_000_000L;

    private static final long HORIZON_NANOS_MIN = 60_000_000_000L;

    /** The default of {@code max_horizon}. Our choice: a decommission of terabytes fits. */
    private static final long AUTO_HORIZON_NANOS_MAX = 7_200_000_000_000L;

    private final ReadContext context;
    private final Identity identity;
    private final List<TimelineStep> beside;

    /** Of the run that steps are typed into. */
    private final LiveNames present;

    /** Whether the steps come one by one while a run goes on, so that more may follow. */
    private final boolean isTyped;

    /**
     * What the file itself does not say.
     *
     * @param name of the scenario
     * @param seed of this run
     * @param variant this run's
     * @param variants all of the file, for expectations of one of them
     */
    public record Identity(String name, long seed, Variant variant, List<Variant> variants) {}

    /** A binding that leaves its problems in {@code context}, whose seed is the identity's. */
    public ScenarioBinder(Identity identity, ReadContext context) {
        this(identity, context, List.of(), LiveNames.NONE, false);
    }

    /** The same of the steps typed so far into a run that has others {@code beside} them. */
    public ScenarioBinder(
            Identity identity, ReadContext context, List<TimelineStep> beside, LiveNames present) {
        this(identity, context, beside, present, true);
    }

    private ScenarioBinder(
            Identity identity,
            ReadContext context,
            List<TimelineStep> beside,
            LiveNames present,
            boolean isTyped) {
        this.present = present;
        this.isTyped = isTyped;
        this.beside = List.copyOf(beside);
        this.identity = identity;
        this.context = context;
    }

    /**
     * The file without anything random and with single steps only; itself a valid scenario file.
     */
    public Tree expand(Tree tree) {
        return Drawing.draw(tree, context);
    }

    /**
     * The scenario; empty when the file is too broken to look further. With problems in the
     * context, not to be run.
     */
    public Optional<Scenario> bind(Tree expanded) {
        return ScenarioKeys.SCENARIO.read(expanded, context).map(fields -> bind(fields, expanded));
    }

    private Scenario bind(Fields fields, Tree tree) {
        List<MapShape.Named<String, Fields>> clusterFields =
                fields.optional(ScenarioKeys.CLUSTERS).orElse(List.of());
        Streams streams = Streams.of(fields, tree);
        ClusterBinder clusterBinder = new ClusterBinder(context, streams);
        List<ClusterSpec> clusters = clusterFields.stream()
                .flatMap(entry ->
                        clusterBinder
                                .bind(entry, ClusterNames.of(entry, tree, streams, present))
                                .stream())
                .toList();
        long horizonNanos = horizonNanos(fields);
        List<String> loadNames =
                tree.at(ScenarioKeys.LOAD.name()).map(Tree::keys).orElse(List.of());
        SqlBinder sql = new SqlBinder(tree, context);
        RangeCounts toCome = new TimelineTables(steps(tree), sql.texts(), loadNames);
        Known known = new Known(
                new Clusters(names(clusterFields, tree, streams), clusters, context),
                streams,
                loadNames,
                List.of(),
                stepIds(tree),
                steps(tree).stream()
                        .flatMap(step -> StepIds.verb(step).stream())
                        .toList(),
                (virtualCluster, table) -> Math.max(
                        present.rangeCounts().of(virtualCluster, table),
                        toCome.of(virtualCluster, table)),
                context);
        LoadBinder loadBinder = new LoadBinder(known, sql, horizonNanos);
        List<LoadSpec> loads = fields.optional(ScenarioKeys.LOAD).orElse(List.of()).stream()
                .flatMap(entry -> loadBinder.bind(entry).stream())
                .toList();
        Known all = known.withLoads(loads);
        new StreamLint(all, fields.isBroken(ScenarioKeys.HORIZON) ? Long.MAX_VALUE : horizonNanos)
                .check();
        clusters.forEach(
                cluster -> cluster.storage().pins().forEach(pin -> all.checkPin(cluster, pin)));
        clusters.forEach(
                cluster -> cluster.storage().zones().forEach(zone -> all.checkZone(cluster, zone)));
        List<TimelineStep> written = timeline(fields, all, horizonNanos);
        FaultBudget budget = budget(fields, written, clusters, horizonNanos);
        if (isSound(fields, all)) {
            checkNodes(fields, written, budget, all.clusters(), horizonNanos);
        }
        List<TimelineStep> timeline = BudgetBinder.kept(written, budget);
        Expectations expectations = expectations(fields, all, written, horizonNanos);
        Omission omission =
                Omission.of(timeline, fields.optional(ScenarioKeys.FAULTS), omitted(fields, all));
        omission.check(expectations, identity.variant(), context);
        Omission.checkVerbs(fields, written, context);
        Expectations judged = omission.expectations(expectations).under(budget);
        Environment environment = environment(fields, all, clusters, horizonNanos, tree);
        BudgetBinder.noteShortWindows(
                omission.timeline(), budget, environment.processes().start().maxNanos(), context);
        return noted(new Scenario(
                new Heading(
                        identity.name(),
                        fields.value(ScenarioKeys.TITLE),
                        fields.optional(ScenarioKeys.DESCRIPTION).orElse(""),
                        fields.position(ScenarioKeys.TITLE)),
                identity.seed(),
                identity.variant(),
                times(fields, horizonNanos, omission.timeline(), budget),
                clusters,
                environment,
                streams.specs(),
                sql.setUp(fields.optional(SqlKeys.SET_UP).orElse(List.of()), all),
                loads,
                omission.timeline(),
                judged,
                omission.omitted(expectations, judged)));
    }

    private RunTimes times(
            Fields fields, long horizonNanos, List<TimelineStep> timeline, FaultBudget budget) {
        if (fields.has(ScenarioKeys.MAX_HORIZON)
                && !fields.isBroken(ScenarioKeys.HORIZON)
                && !isAuto(fields)) {
            context.note(
                    fields.position(ScenarioKeys.MAX_HORIZON),
                    "'max_horizon' has no effect without 'horizon: auto'");
        }
        Optional<Long> warmup = fields.optional(ScenarioKeys.WARMUP);
        if (!fields.isBroken(ScenarioKeys.HORIZON) && warmup.orElse(0L) >= horizonNanos) {
            context.note(
                    fields.position(ScenarioKeys.WARMUP),
                    "the warm-up lasts until the horizon " + DurationText.print(horizonNanos)
                            + " or beyond, which leaves 'before' nothing; give a shorter one, or a later horizon");
        }
        return new RunTimes(
                horizonNanos,
                fields.value(ScenarioKeys.GRACE),
                warmup.map(OptionalLong::of).orElse(OptionalLong.empty()),
                isAuto(fields)
                        ? OptionalLong.of(
                                Math.min(horizonNanos, autoNanosMin(fields, timeline, budget)))
                        : OptionalLong.empty());
    }

    private static boolean isAuto(Fields fields) {
        return fields.optional(ScenarioKeys.HORIZON)
                .filter(OptionalLong::isEmpty)
                .isPresent();
    }

    /** The end that leaves time for everything to which the file gives an instant. */
    private static long autoNanosMin(
            Fields fields, List<TimelineStep> timeline, FaultBudget budget) {
        long tail = RunTimes.AUTO_TAIL_NANOS;
        return Stream.of(
                        timeline.stream()
                                .map(step -> step.trigger() instanceof StepTrigger.At at
                                        ? at.atNanos() + step.forNanos().orElse(0) + tail
                                        : tail),
                        fields.optional(ScenarioKeys.LOAD).orElse(List.of()).stream()
                                .map(MapShape.Named::value)
                                .map(load -> load.optional(LoadKeys.UNTIL)
                                        .orElse(load.value(LoadKeys.FROM) + tail)),
                        fields.optional(ScenarioKeys.STREAMS).orElse(List.of()).stream()
                                .map(stream -> stream.value().value(StreamKeys.AT) + tail),
                        budget.quiet().stream().map(FaultBudget.Quiet::untilNanos))
                .flatMap(ends -> ends)
                .reduce(tail, Math::max);
    }

    private Optional<Fork> fork(Tree tree) {
        return Forks.of(tree)
                .map(fork -> new Fork(fork.atNanos(), fork.seed(), context.crossingFork()));
    }

    /** Takes note of settings that will not do what they seem to. */
    private Scenario noted(Scenario scenario) {
        SettingCheck check = new SettingCheck(context);
        for (ClusterSpec cluster : scenario.clusters()) {
            check.noteMisplaced(scenario, cluster);
            check.checkRateLimits(cluster);
            check.noteReplication(scenario, cluster);
            check.noteTwoNodes(scenario, cluster);
            check.noteLostDisks(scenario, cluster);
            cluster.virtualClusters().forEach(one -> check.noteAutoUpgrade(one, cluster));
        }
        return scenario;
    }

    private FaultBudget budget(
            Fields fields,
            List<TimelineStep> timeline,
            List<ClusterSpec> clusters,
            long horizonNanos) {
        Fields written = section(fields, ScenarioKeys.BUDGET, BudgetKeys.BUDGET);
        boolean isHorizonKnown = !fields.isBroken(ScenarioKeys.HORIZON);
        BudgetBinder binder =
                new BudgetBinder(written, isHorizonKnown ? horizonNanos : Long.MAX_VALUE, context);
        FaultBudget budget = binder.bind();
        binder.check(timeline, budget, clusters);
        return budget;
    }

    /** None when a cluster's own name cannot be read: then nothing is sure of any. */
    private List<ClusterNames> names(
            List<MapShape.Named<String, Fields>> clusters, Tree tree, Streams streams) {
        long written =
                tree.at(ScenarioKeys.CLUSTERS.name()).map(Tree::keys).orElse(List.of()).stream()
                        .distinct()
                        .count();
        return clusters.size() < written
                ? List.of()
                : clusters.stream()
                        .map(entry -> ClusterNames.of(entry, tree, streams, present))
                        .toList();
    }

    private Environment environment(
            Fields fields, Known known, List<ClusterSpec> clusters, long horizonNanos, Tree tree) {
        Fields clockFields = section(fields, ScenarioKeys.CLOCKS, EnvironmentKeys.CLOCKS);
        Fields timingFields = section(fields, ScenarioKeys.TIMINGS, TimingKeys.TIMINGS);
        ZoneBinder.checkSizes(context, clusters, timingFields);
        TimingBinder timings = new TimingBinder(
                context, timingFields, clockFields.value(EnvironmentKeys.MAX_OFFSET));
        ClockSpec clocks = new ClockBinder(context).bind(clockFields, clusters, timings);
        Fields store = section(fields, ScenarioKeys.OBJECT_STORE, BackupKeys.OBJECT_STORE);
        return new Environment(
                new NetworkBinder(known)
                        .bind(section(fields, ScenarioKeys.NETWORK, EnvironmentKeys.NETWORK)),
                clocks,
                disk(section(fields, ScenarioKeys.DISK, EnvironmentKeys.DISK)),
                new ObjectStoreSpec(
                        store.value(BackupKeys.LATENCY), store.value(BackupKeys.BANDWIDTH)),
                timings.with(clocks.limits()),
                new ProcessSpec(
                        timings.start(fields.value(ScenarioKeys.LOCKSTEP), horizonNanos),
                        balancer(section(fields, ScenarioKeys.BALANCER, EnvironmentKeys.BALANCER)),
                        fields.value(ScenarioKeys.BUGGIFY)),
                fields.value(ScenarioKeys.LOCKSTEP),
                fields.value(ScenarioKeys.EXPLORE_INTERLEAVINGS),
                fork(tree),
                Forks.all(tree, new ReadContext(0)),
                overrides(fields));
    }

    /** Of two with one name and a draw in common nothing says which counts. */
    private List<DrawOverride> overrides(Fields fields) {
        List<DrawOverride> written = fields.optional(ScenarioKeys.DECISIONS).orElse(List.of());
        List<DrawOverride> sorted = written.stream()
                .sorted(Comparator.comparing(DrawOverride::streams)
                        .thenComparingLong(one -> one.fromNanos().orElse(-1))
                        .thenComparing(DrawOverride::isOfAll)
                        .thenComparingLong(DrawOverride::first))
                .toList();
        for (int i = 1; i < sorted.size(); i++) {
            DrawOverride one = sorted.get(i - 1);
            DrawOverride next = sorted.get(i);
            if (one.streams().equals(next.streams())
                    && one.fromNanos().equals(next.fromNanos())
                    && one.isOfAll() == next.isOfAll()
                    && next.first() <= one.last()) {
                context.mistake(
                        fields.position(ScenarioKeys.DECISIONS),
                        one + " and " + next + " both override random choice " + next.first(),
                        "name each random choice once");
            }
        }
        return written;
    }

    private static DiskSpec disk(Fields fields) {
        return new DiskSpec(
                fields.value(EnvironmentKeys.SYNC),
                fields.value(EnvironmentKeys.READ),
                fields.value(EnvironmentKeys.BANDWIDTH),
                fields.value(EnvironmentKeys.IOPS));
    }

    private ProcessSpec.Balancer balancer(Fields fields) {
        long checkNanos = fields.value(EnvironmentKeys.CHECK_INTERVAL);
        if (checkNanos == 0) {
            context.mistake(
                    fields.position(EnvironmentKeys.CHECK_INTERVAL),
                    "check_interval cannot be 0s: a balancer would do nothing else",
                    "HAProxy's default is 2s");
        }
        return new ProcessSpec.Balancer(checkNanos, fields.value(EnvironmentKeys.REDISPATCH));
    }

    private static Fields section(Fields fields, SchemaKey<Fields> key, SectionShape shape) {
        return fields.optional(key).orElse(shape.sample());
    }

    private List<TimelineStep> timeline(Fields fields, Known known, long horizonNanos) {
        List<Fields> steps = fields.optional(ScenarioKeys.TIMELINE).orElse(List.of());
        List<TimelineStep> timeline = new TimelineBinder(known).bind(steps);
        boolean horizonKnown = !fields.isBroken(ScenarioKeys.HORIZON);
        TimelineCheck check = new TimelineCheck(
                timeline, horizonKnown ? horizonNanos : Long.MAX_VALUE, hasQuiet(fields), context);
        check.checkEach();
        if (isSound(fields, known)) {
            check.checkWhole(known.clusters(), beside);
        }
        return timeline;
    }

    /** Where the nodes are when steps fire, as far as the budget lets that be known. */
    private void checkNodes(
            Fields fields,
            List<TimelineStep> written,
            FaultBudget budget,
            Clusters clusters,
            long horizonNanos) {
        boolean mayWait = fields.isBroken(ScenarioKeys.BUDGET) || budget.movesSteps();
        StepTimes times = new StepTimes(written, horizonNanos, hasQuiet(fields));
        new IdleMachines(written, beside, times, mayWait, clusters, context).check();
        if (!mayWait) {
            new NodeWalk(written, context, isTyped).check(beside);
        }
    }

    private static boolean hasQuiet(Fields fields) {
        return fields.optional(ScenarioKeys.BUDGET)
                .flatMap(budget -> budget.optional(BudgetKeys.QUIET))
                .isPresent();
    }

    /** Whether all steps and all nodes are known. */
    private static boolean isSound(Fields fields, Known known) {
        return !fields.isBroken(ScenarioKeys.TIMELINE) && known.clusters().areSound();
    }

    private Expectations expectations(
            Fields fields, Known known, List<TimelineStep> timeline, long horizonNanos) {
        // Of a timeline with a gap no times are known.
        boolean isWhole =
                !fields.isBroken(ScenarioKeys.TIMELINE) && !fields.isBroken(ScenarioKeys.HORIZON);
        StepTimes times =
                new StepTimes(isWhole ? timeline : List.of(), horizonNanos, hasQuiet(fields));
        boolean areTimesSure = Stream.of(
                        ScenarioKeys.BUDGET, ScenarioKeys.OMIT, ScenarioKeys.FAULTS)
                .allMatch(key -> fields.optional(key).isEmpty());
        return new ExpectBinder(
                        known,
                        identity.variants(),
                        identity.variant(),
                        timeline,
                        times,
                        areTimesSure)
                .bind(
                        fields.optional(ScenarioKeys.EXPECT).orElse(ExpectShape.EXPECT.sample()),
                        fields.position(ScenarioKeys.TITLE))
                .strict(fields.value(ScenarioKeys.STRICT));
    }

    private static long horizonNanos(Fields fields) {
        return fields.optional(ScenarioKeys.HORIZON)
                .map(written -> written.orElse(
                        fields.optional(ScenarioKeys.MAX_HORIZON).orElse(AUTO_HORIZON_NANOS_MAX)))
                .orElseGet(() -> Math.max(
                        HORIZON_NANOS_MIN,
                        fields.optional(ScenarioKeys.TIMELINE).orElse(List.of()).stream()
                                        .mapToLong(ScenarioBinder::endNanos)
                                        .max()
                                        .orElse(0)
                                + TAIL_NANOS));
    }

    private static long endNanos(Fields step) {
        return step.optional(StepKeys.AT).orElse(0L)
                + step.optional(StepKeys.FOR).orElse(0L);
    }

    private static List<Tree> steps(Tree tree) {
        return tree.at(ScenarioKeys.TIMELINE.name())
                .filter(Tree.Sequence.class::isInstance)
                .map(sequence -> ((Tree.Sequence) sequence).items())
                .orElse(List.of());
    }

    /** Ids and groups of all steps that have them, bound or not. */
    private List<String> stepIds(Tree tree) {
        Set<String> ids = new LinkedHashSet<>();
        for (Tree step : steps(tree)) {
            StepIds.written(step).ifPresent(id -> addId(id, step, ids));
        }
        return Stream.concat(ids.stream(), ids.stream().map(StepIds::group)).toList();
    }

    private void addId(String id, Tree step, Set<String> ids) {
        SourcePosition position = ((Tree.Mapping) step)
                .get(StepKeys.ID.name())
                .map(Tree::position)
                .orElse(step.position());
        String group = StepIds.group(id);
        if (ids.contains(id) || ids.contains(group) || ids.contains(id + "#1")) {
            context.mistake(
                    position, "two steps have the id '" + (ids.contains(id) ? id : group) + "'");
        }
        ids.add(id);
    }

    private static List<String> omitted(Fields fields, Known all) {
        List<String> omitted = fields.optional(ScenarioKeys.OMIT).orElse(List.of());
        omitted.forEach(name -> all.checkStep(name, fields.position(ScenarioKeys.OMIT)));
        return omitted;
    }
}
