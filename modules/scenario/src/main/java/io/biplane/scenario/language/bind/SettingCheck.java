package io.biplane.scenario.language.bind;

import io.biplane.base.id.ClusterVersion;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.schema.Suggestion;
import io.biplane.scenario.language.types.DurationText;
import io.biplane.scenario.model.ClusterSpec;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.SettingSpec;
import io.biplane.scenario.model.VirtualClusterSpec;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.scenario.timeline.AdminVerb;
import io.biplane.scenario.timeline.ProcessVerb;
import io.biplane.scenario.timeline.StepTrigger;
import io.biplane.scenario.timeline.TimelineStep;
import io.biplane.scenario.timeline.Verb;
import io.biplane.settings.registry.ActingSettings;
import io.biplane.settings.registry.RateLimits;
import io.biplane.settings.registry.SettingDefinition;
import io.biplane.settings.registry.SettingNames;
import io.biplane.settings.registry.SettingScope;
import io.biplane.settings.registry.SettingText;
import io.biplane.settings.registry.SettingsRegistry;
import io.biplane.settings.version.Releases;
import io.biplane.settings.version.VersionRules;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks cluster settings against the modelled system's registry: name, value, and where they may
 * be set.
 */
record SettingCheck(ReadContext context) {
    private static final int SUGGESTIONS_MAX = 3;
    private static final List<String> COMMON_WORDS =
            List.of("kv", "sql", "server", "enabled", "cluster", "max", "min");

    /** A virtual cluster may set them, and only the system's value is read. */
    private static final List<String> OF_NODES = List.of(
            "server.clock.forward_jump_check.enabled",
            "server.clock.persist_upper_bound_interval",
            SettingNames.STORE_DEAD,
            "storage.max_sync_duration.fatal.enabled");

    private static final Pattern OF_OPERATIONS = Pattern.compile(
            "version|physical_replication\\..*|cluster\\..*|server\\.shutdown\\.initial_wait");

    /**
     * Reports what is wrong with setting it in that virtual cluster.
     *
     * @param inSystem how to set it in the system virtual cluster from where it is written
     */
    void check(SettingSpec setting, String virtualCluster, String inSystem) {
        SourcePosition position = setting.position();
        Optional<SettingDefinition> found = SettingsRegistry.instance().find(setting.name());
        if (found.isEmpty()) {
            context.mistake(
                    position,
                    "there is no cluster setting '" + setting.name() + "'" + hint(setting.name()));
            return;
        }
        ActingSettings.instance()
                .waitsFor(found.get().name())
                .ifPresent(mechanism -> context.note(
                        position,
                        "setting '"
                                + found.get().name()
                                + "' is stored and shown, but has no effect in the simulation; it needs "
                                + mechanism));
        if (!Known.isSystem(virtualCluster) && found.get().scope() != SettingScope.APPLICATION) {
            context.mistake(
                    position,
                    "setting '" + setting.name() + "' is " + found.get().scope()
                            + ", so virtual cluster '" + virtualCluster + "' cannot set it",
                    "set it in the system virtual cluster: " + inSystem);
        }
        try {
            found.get().canonical(setting.value());
        } catch (RuntimeException wrong) {
            context.mistake(
                    position,
                    "setting '" + setting.name() + "' cannot be '" + setting.value() + "': "
                            + wrong.getMessage());
        }
    }

    /**
     * Reports what no statement could have set in a virtual cluster that begins at that version.
     */
    void checkAtStart(SettingSpec setting, ClusterVersion active) {
        if (setting.name().equals(SettingNames.VERSION)) {
            context.mistake(
                    setting.position(),
                    "'version' is not set among the settings",
                    "write it beside 'settings', or use a 'finalize' step");
        } else if (setting.name().equals(SettingNames.PRESERVE_DOWNGRADE)) {
            VersionRules.refusalToPreserve(setting.value(), active)
                    .ifPresent(why -> context.mistake(
                            setting.position(), why, "it names the version to stay at: " + active));
        }
    }

    /** A setting that a file or a step makes in a virtual cluster, by its full name. */
    private record Made(String virtualCluster, SettingSpec setting) {
        /** Also of one that is written with a former name. */
        String presentName() {
            return SettingsRegistry.instance()
                    .find(setting.name())
                    .map(SettingDefinition::name)
                    .orElse(setting.name());
        }
    }

    private static List<Made> made(Scenario scenario, ClusterSpec cluster) {
        List<Made> made = new ArrayList<>();
        List<String> names = new ArrayList<>(List.of(scenario.fullName(cluster, Known.SYSTEM)));
        cluster.settings().forEach(setting -> made.add(new Made(names.get(0), setting)));
        for (VirtualClusterSpec one : cluster.virtualClusters()) {
            String name = scenario.fullName(cluster, one.name());
            names.add(name);
            one.settings().forEach(setting -> made.add(new Made(name, setting)));
        }
        for (TimelineStep step : scenario.timeline()) {
            if (step.verb() instanceof AdminVerb.SetSetting set
                    && set.refusal().isEmpty()
                    && names.contains(set.virtualCluster())) {
                made.add(new Made(
                        set.virtualCluster(),
                        new SettingSpec(set.setting(), set.value(), step.position())));
            }
        }
        return made;
    }

    /**
     * Notes a setting of the nodes in a virtual cluster, and one of sessions in the system's, where
     * short forms of the language lead, if no load runs there and no virtual cluster with a load
     * sets it.
     */
    void noteMisplaced(Scenario scenario, ClusterSpec cluster) {
        String system = scenario.fullName(cluster, Known.SYSTEM);
        Optional<String> loaded = cluster.virtualClusters().stream()
                .map(one -> scenario.fullName(cluster, one.name()))
                .filter(name -> hasLoad(scenario, name) && !hasLoad(scenario, system))
                .findFirst();
        List<Made> all = cluster.virtualized() ? made(scenario, cluster) : List.of();
        List<String> ofOthers = all.stream()
                .filter(made -> !made.virtualCluster().equals(system))
                .filter(made -> hasLoad(scenario, made.virtualCluster()))
                .map(Made::presentName)
                .toList();
        for (Made made : all) {
            String name = made.setting().name();
            if (OF_NODES.contains(made.presentName()) && !made.virtualCluster().equals(system)) {
                context.note(
                        made.setting().position(),
                        "nodes go by the system virtual cluster's value of '" + name
                                + "', not by that of '" + made.virtualCluster()
                                + "'; set it in the cluster's own 'settings'");
            } else if (loaded.isPresent()
                    && made.virtualCluster().equals(system)
                    && !ofOthers.contains(made.presentName())
                    && isOfSessions(name)) {
                context.note(
                        made.setting().position(),
                        "each virtual cluster has its own '" + name
                                + "', and this is the system's, where no load runs; for a load set it in '"
                                + loaded.get() + "'");
            }
        }
    }

    /** Reports a cluster's initial rate limits if they contradict each other. */
    void checkRateLimits(ClusterSpec cluster) {
        List<SettingSpec> written = cluster.settings().stream()
                .filter(setting -> setting.name().startsWith(RateLimits.PREFIX))
                .toList();
        if (written.isEmpty()) {
            return;
        }
        SourcePosition position = written.get(0).position();
        try {
            RateLimits.of(setting -> initial(setting.name(), written))
                    .problem()
                    .ifPresent(why -> context.mistake(position, why));
        } catch (IllegalArgumentException reported) {
            return;
        }
        if (!cluster.enforcesCapabilities()
                && cluster.version().isAtLeast(RateLimits.SHARED_EXEMPT_SINCE)) {
            context.note(
                    position, RateLimits.SHARED_IS_EXEMPT + "; set 'enforce_capabilities: true'");
        }
    }

    private static double initial(String name, List<SettingSpec> written) {
        SettingDefinition definition = SettingsRegistry.instance().require(name);
        return Double.parseDouble(written.stream()
                .filter(setting -> setting.name().equals(name))
                .findFirst()
                .map(setting -> definition.canonical(setting.value()))
                .orElse(definition.defaultValue()));
    }

    private static boolean hasLoad(Scenario scenario, String virtualCluster) {
        return scenario.loads().stream()
                .anyMatch(load -> load.virtualCluster().equals(virtualCluster));
    }

    /**
     * Not so those of upgrades, replication and the first wait of a drain, by which the system's
     * own pace concerns everybody.
     */
    private static boolean isOfSessions(String name) {
        return SettingsRegistry.instance()
                .find(name)
                .filter(found -> found.scope() == SettingScope.APPLICATION)
                .map(SettingDefinition::name)
                .filter(ActingSettings.instance().names()::contains)
                .filter(acting -> !OF_NODES.contains(acting)
                        && !OF_OPERATIONS.matcher(acting).matches())
                .isPresent();
    }

    /** Notes that a load among the system's tables has their replicas. */
    void noteReplication(Scenario scenario, ClusterSpec cluster) {
        int replication = cluster.storage().replicationFactor();
        // Without virtualization it lies behind the other loads' tables, if there are any.
        boolean isApart = cluster.virtualized()
                || cluster.virtualClusters().stream()
                        .noneMatch(
                                one -> hasLoad(scenario, scenario.fullName(cluster, one.name())));
        if (isApart && replication < Math.min(3, cluster.founders().size())) {
            scenario.loads().stream()
                    .filter(load ->
                            load.virtualCluster().equals(scenario.fullName(cluster, Known.SYSTEM)))
                    .forEach(load -> context.note(
                            load.position(),
                            "the table of load '" + load.name()
                                    + "' lies in system.tables, which has up to five replicas, not "
                                    + replication));
        }
    }

    /** Notes that of two nodes neither can stand in for the other. */
    void noteTwoNodes(Scenario scenario, ClusterSpec cluster) {
        long growsAtNanos = scenario.timeline().stream()
                .filter(step -> step.verb() instanceof ProcessVerb.AddNode)
                .mapToLong(step -> step.trigger() instanceof StepTrigger.At at ? at.atNanos() : -1)
                .min()
                .orElse(Long.MAX_VALUE);
        boolean isOneLost = scenario.timeline().stream()
                .filter(step -> growsAtNanos == Long.MAX_VALUE
                        || step.trigger() instanceof StepTrigger.At at
                                && at.atNanos() <= growsAtNanos)
                .map(TimelineStep::verb)
                .filter(verb -> verb.cost().takesNodes())
                .flatMap(verb -> verb.sides().get(0).stream())
                .anyMatch(target ->
                        scenario.clusters().size() == 1 || target.mayBeIn(cluster.name()));
        if (isOneLost
                && cluster.founders().size() == 2
                && cluster.storage().replicationFactor() > 1) {
            context.note(
                    cluster.position(),
                    "with two nodes each range has one replica, as their number is odd, and is gone with its node; take three nodes, or write 'replication: 1'");
        }
    }

    /** Notes quiet windows that end before the replicas of a wiped node can be made anew. */
    void noteLostDisks(Scenario scenario, ClusterSpec cluster) {
        // A node that has left has no replicas to lose; and a value may be none.
        if (scenario.budget().quiet().isEmpty()
                || context.failures() > 0
                || scenario.timeline().stream()
                        .map(TimelineStep::verb)
                        .anyMatch(Verb::vacatesMachine)) {
            return;
        }
        long deadNanos = soonestDeadNanos(scenario, cluster);
        Set<String> noted = new TreeSet<>();
        for (TimelineStep step : scenario.timeline()) {
            if (!wipesFounder(step, scenario, cluster)) {
                continue;
            }
            boolean isFixed = step.trigger() instanceof StepTrigger.At;
            long atNanos = isFixed ? ((StepTrigger.At) step.trigger()).atNanos() : 0;
            scenario.budget().quiet().stream()
                    // No fault begins in a window that lasts to the end.
                    .filter(window -> isFixed || window.untilNanos() >= scenario.horizonNanos())
                    .filter(window -> atNanos < window.fromNanos()
                            && window.untilNanos() <= atNanos + deadNanos)
                    .findFirst()
                    .filter(window -> noted.add(step.group()))
                    .ifPresent(window -> context.note(
                            step.position(),
                            "a wiped node is replaced after " + DurationText.print(deadNanos) + " ("
                                    + SettingNames.STORE_DEAD
                                    + "), and its ranges have to have all replicas at "
                                    + DurationText.print(window.untilNanos())
                                    + ", when the quiet ends: end that window well after "
                                    + DurationText.print(atNanos + deadNanos)
                                    + (deadNanos > SettingDefinition.STORE_DEAD_NANOS_MIN
                                            ? ", or after a shorter setting ("
                                                    + DurationText.print(
                                                            SettingDefinition.STORE_DEAD_NANOS_MIN)
                                                    + " at least)"
                                            : "")
                                    + ", or write 'kill'"));
        }
    }

    private static boolean wipesFounder(TimelineStep step, Scenario scenario, ClusterSpec cluster) {
        return step.verb() instanceof ProcessVerb.Wipe wipe
                && wipe.nodes().stream()
                        .filter(target ->
                                scenario.clusters().size() == 1 || target.mayBeIn(cluster.name()))
                        .anyMatch(target -> cluster.founders().stream()
                                .anyMatch(node ->
                                        target.mayBe(scenario.fullName(cluster, node.name()))));
    }

    /** The least time of silence after which a node may count as dead in a run. */
    private static long soonestDeadNanos(Scenario scenario, ClusterSpec cluster) {
        String name = SettingNames.STORE_DEAD;
        if (scenario.timeline().stream()
                .anyMatch(step -> step.verb() instanceof AdminVerb.Sql sql
                        && sql.statement().toLowerCase(Locale.ROOT).contains(name))) {
            return SettingDefinition.STORE_DEAD_NANOS_MIN;
        }
        SettingDefinition definition = SettingsRegistry.instance().find(name).orElseThrow();
        String system = scenario.fullName(cluster, Known.SYSTEM);
        Stream<String> written = made(scenario, cluster).stream()
                .filter(made -> made.virtualCluster().equals(system)
                        && made.presentName().equals(name))
                .map(made -> definition.canonical(made.setting().value()));
        boolean isSet = cluster.settings().stream().anyMatch(one -> one.name().equals(name));
        return Stream.concat(written, isSet ? Stream.empty() : Stream.of(definition.defaultValue()))
                .mapToLong(SettingText::durationNanos)
                .min()
                .orElseThrow();
    }

    /** Notes that a virtual cluster which begins behind its cluster does not stay there. */
    void noteAutoUpgrade(VirtualClusterSpec one, ClusterSpec cluster) {
        boolean isSaid = one.settings().stream()
                .map(SettingSpec::name)
                .anyMatch(
                        List.of(SettingNames.AUTO_UPGRADE, SettingNames.PRESERVE_DOWNGRADE)
                                ::contains);
        boolean isServed = one.version().isAtLeast(Releases.minSupported(cluster.version()));
        if (cluster.virtualized()
                && !one.version().equals(cluster.version())
                && isServed
                && !isSaid) {
            context.note(
                    one.position(),
                    "virtual cluster '" + one.name() + "' leaves " + one.version()
                            + " by itself within 30 s, with some seeds before the scenario begins; set '"
                            + SettingNames.AUTO_UPGRADE + "' in it, to false if it is to stay");
        }
    }

    /**
     * The nearest name by spelling; else those that share most words with it, as names of the real
     * system do that are not modelled.
     */
    private static String hint(String name) {
        List<String> known = SettingsRegistry.instance().all().stream()
                .map(SettingDefinition::name)
                .toList();
        String near = Suggestion.hint(name, known);
        if (!near.isEmpty()) {
            return near;
        }
        int most = known.stream().mapToInt(other -> shared(name, other)).max().orElse(0);
        List<String> alike = known.stream()
                .filter(other -> most > 0 && shared(name, other) == most)
                .limit(SUGGESTIONS_MAX)
                .map(other -> "'" + other + "'")
                .toList();
        return alike.isEmpty() ? "" : " (modelled and alike: " + String.join(", ", alike) + ")";
    }

    /** Words that both names have; those that nearly all names have say nothing. */
    private static int shared(String one, String other) {
        Set<String> words = new TreeSet<>(List.of(other.split("[._]")));
        words.retainAll(List.of(one.split("[._]")));
        words.removeAll(COMMON_WORDS);
        return words.size();
    }
}
