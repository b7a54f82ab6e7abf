package io.biplane.sqlserver.control;

import io.biplane.kv.address.Locality;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.settings.zone.Conjunction;
import io.biplane.settings.zone.Constraint;
import io.biplane.settings.zone.SpanConfig;
import io.biplane.settings.zone.ZoneConfig;
import io.biplane.settings.zone.ZoneField;
import io.biplane.sql.admin.ZonePort.ZoneId;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.ZoneStatement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sqlserver.context.ServerView;
import io.biplane.sqlserver.zone.ZoneTree;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Who may use zones, and which zones are valid. Refusals are thrown as {@link SqlException}. Source
 * of the codes and texts: CockroachDB {@code set_zone_config.go}.
 */
@NullMarked
final class ZoneRules {
    private static final Setting<Boolean> MAY_CONFIGURE = Setting.bool(
            "sql.virtual_cluster.feature_access.zone_configs.enabled", SettingScope.SYSTEM_VISIBLE);

    /** Whether constraints may name other tiers than {@link #PUBLIC_TIERS}. */
    private static final Setting<Boolean> MAY_NAME_ANY_TIER = Setting.bool(
            "sql.virtual_cluster.feature_access.zone_configs_unrestricted.enabled",
            SettingScope.SYSTEM_VISIBLE);

    private static final List<String> PUBLIC_TIERS = List.of("region", "zone");

    private ZoneRules() {}

    static void checkAccess(ZoneStatement statement, ServerView server) {
        if (statement.isChange()) {
            RangeRules.require(MAY_CONFIGURE, server);
        }
    }

    static void checkHasZones(ServerView server) {
        if (server.tenant().isSystem() && server.zoneDefaults().isVirtualized()) {
            throw SqlError.of(
                            SqlState.INSUFFICIENT_PRIVILEGE,
                            "the system virtual cluster has no zones for tables of its own")
                    .hint(
                            "Connect to a virtual cluster, as with options=-ccluster=main. Each has its own zones. Here, only DATABASE system and RANGE meta, liveness and system have one.")
                    .toException();
        }
    }

    static ZoneField field(Query.Name name) {
        String hint = "The fields are "
                + Stream.of(ZoneField.values())
                        .map(ZoneField::toString)
                        .collect(Collectors.joining(", "))
                + ".";
        return ZoneField.named(name.text())
                .orElseThrow(() -> SqlError.of(
                                SqlState.INVALID_PARAMETER_VALUE,
                                "unsupported zone config parameter: \"" + name.text() + "\"")
                        .at(name.position())
                        .hint(hint)
                        .toException());
    }

    /** Checks a change of {@code zone}, and what it means for the zones that inherit from it. */
    static void checkChange(ZoneTree before, ZoneTree after, ZoneId zone, ServerView server) {
        SpanConfig defaults = server.zoneDefaults().config();
        for (ZoneId each : after.all()) {
            defaults.with(after.resolved(each)).problem().ifPresent(problem -> {
                throw invalid(each.equals(zone) ? problem : after.target(each) + ": " + problem);
            });
        }
        checkSystemData(defaults.with(after.resolved(ZoneId.SYSTEM_DATABASE)));
        if (!zone.equals(ZoneId.DEFAULT)) {
            after.own(zone).tandemProblem().ifPresent(problem -> {
                throw invalid(problem);
            });
        }
        checkNodes(
                defaults.with(before.resolved(zone)),
                after.zones().getOrDefault(zone, ZoneConfig.EMPTY),
                defaults.with(after.resolved(zone)),
                server);
    }

    /**
     * Checks that there are nodes for new constraints. Those that are in force stay valid when
     * their last node has left.
     *
     * @param own the fields of {@code after} that are not inherited
     */
    static void checkNodes(SpanConfig before, ZoneConfig own, SpanConfig after, ServerView server) {
        List<Constraint> inForce = before.allConstraints();
        server.zoneDefaults().config().with(own).allConstraints().stream()
                .filter(constraint -> !inForce.contains(constraint))
                .forEach(constraint -> checkConstraint(constraint, server));
        List<Conjunction> applied = conjunctions(before);
        conjunctions(after).stream()
                .filter(conjunction -> !applied.contains(conjunction))
                .forEach(conjunction -> checkTogether(conjunction, server));
    }

    /** What single nodes must satisfy. A voter also obeys the constraints on all replicas. */
    private static List<Conjunction> conjunctions(SpanConfig config) {
        List<Constraint> onAll = config.constraints().stream()
                .filter(conjunction -> conjunction.replicas() == Conjunction.ALL)
                .flatMap(conjunction -> conjunction.constraints().stream())
                .toList();
        Stream<Conjunction> onVoters = config.voterConstraints().stream()
                .map(voter -> new Conjunction(
                        Stream.concat(onAll.stream(), voter.constraints().stream())
                                .toList(),
                        voter.replicas()));
        return Stream.concat(config.constraints().stream(), onVoters).toList();
    }

    /** A prohibition may name a locality that gets its first node later. */
    private static void checkConstraint(Constraint constraint, ServerView server) {
        if (!PUBLIC_TIERS.contains(constraint.key())) {
            RangeRules.require(MAY_NAME_ANY_TIER, server);
        }
        List<Locality> localities =
                server.nodes().members().stream().map(server.nodes()::locality).toList();
        if (constraint.isRequired()
                && localities.stream().noneMatch(place -> place.satisfies(constraint))) {
            throw SqlError.of(
                            SqlState.CHECK_VIOLATION,
                            "constraint \"" + constraint
                                    + "\" matches no existing nodes within the cluster")
                    .hint("The nodes have "
                            + localities.stream()
                                    .flatMap(place -> place.tiers().stream())
                                    .map(Locality.Tier::toString)
                                    .distinct()
                                    .sorted()
                                    .collect(Collectors.joining(", "))
                            + ".")
                    .toException();
        }
    }

    /** Constraints that are valid one by one may still exclude every node. */
    private static void checkTogether(Conjunction conjunction, ServerView server) {
        if (server.nodes().members().stream()
                .map(server.nodes()::locality)
                .noneMatch(
                        place -> conjunction.constraints().stream().allMatch(place::satisfies))) {
            throw SqlError.of(
                            SqlState.CHECK_VIOLATION,
                            "no node matches all of the constraints " + conjunction.constraints())
                    .hint(
                            "A list applies to every replica. To spread replicas, give counts: '{+region=a: 2, +region=b: 1}'.")
                    .toException();
        }
    }

    /** Checks the fields that one statement sets. */
    static void checkAssigned(ZoneConfig assigned, ServerView server) {
        assigned.sizeProblem(server.zoneDefaults().rangeMaxBytesMin()).ifPresent(problem -> {
            throw invalid(problem);
        });
    }

    /** Heartbeats and leases are written to system data, and cannot wait for a future time. */
    static void checkSystemData(SpanConfig config) {
        if (config.globalReads()) {
            throw SqlError.unsupported(
                            "global_reads for system data",
                            "Set it on a database or table of your own.",
                            0)
                    .toException();
        }
    }

    static SqlException invalid(String problem) {
        return new SqlException(
                SqlState.CHECK_VIOLATION, "could not validate zone config: " + problem);
    }
}
