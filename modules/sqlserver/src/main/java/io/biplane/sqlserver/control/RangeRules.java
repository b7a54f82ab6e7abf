package io.biplane.sqlserver.control;

import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;
import io.biplane.sql.ast.FingerprintStatement;
import io.biplane.sql.ast.RangeStatement;
import io.biplane.sql.ast.ZoneStatement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sqlserver.context.ServerView;

import org.jspecify.annotations.NullMarked;

/**
 * Which virtual cluster may run which range statement. Source:
 * docs/reference/cockroachdb-virtual-clusters.md §7.
 */
@NullMarked
final class RangeRules {
    private static final Setting<Boolean> MAY_SPLIT = Setting.bool(
            "sql.virtual_cluster.feature_access.manual_range_split.enabled",
            SettingScope.SYSTEM_VISIBLE);

    private static final Setting<Boolean> MAY_SCATTER = Setting.bool(
            "sql.virtual_cluster.feature_access.manual_range_scatter.enabled",
            SettingScope.SYSTEM_VISIBLE);

    private RangeRules() {}

    /**
     * Throws 42501 if the operator has turned the feature off. The kv-server checks capabilities.
     */
    static void check(RangeStatement statement, ServerView server) {
        switch (statement) {
            case RangeStatement.Split _ -> require(MAY_SPLIT, server);
            case RangeStatement.Scatter _ -> require(MAY_SCATTER, server);
            case RangeStatement.Unsplit _,
                    RangeStatement.UnsplitAll _,
                    RangeStatement.Relocate _,
                    RangeStatement.Show _,
                    FingerprintStatement _,
                    ZoneStatement _ -> {}
        }
    }

    static void require(Setting<Boolean> feature, ServerView server) {
        if (!server.tenant().isSystem() && !feature.in(server.settings())) {
            throw SqlError.of(
                            SqlState.INSUFFICIENT_PRIVILEGE,
                            "operation is disabled within a virtual cluster")
                    .hint("Feature was disabled by the system operator: set " + feature
                            + " to true in the system virtual cluster.")
                    .toException();
        }
    }
}
