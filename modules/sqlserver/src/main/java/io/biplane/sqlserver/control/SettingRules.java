package io.biplane.sqlserver.control;

import io.biplane.settings.registry.RateLimits;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingDefinition;
import io.biplane.settings.registry.SettingNames;
import io.biplane.settings.registry.SettingScope;
import io.biplane.settings.registry.SettingType;
import io.biplane.settings.registry.SettingsRegistry;
import io.biplane.settings.registry.SettingsSnapshot;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import java.util.Optional;

/**
 * Who may see and set which cluster setting. Pure; refusals are thrown as {@link SqlException}.
 * Source: docs/reference/cockroachdb-virtual-clusters.md §6, the table of actions and results.
 */
public final class SettingRules {
    /** Whether who tries to set a hidden setting is told where it can be set. */
    private static final Setting<Boolean> TIPS =
            Setting.bool("sql.error_tip_system_interface.enabled", SettingScope.SYSTEM_VISIBLE);

    /** Whether the system virtual cluster refuses what is likely meant for another one. */
    private static final Setting<Boolean> RESTRICTS_SYSTEM =
            Setting.bool("sql.restrict_system_interface.enabled", SettingScope.SYSTEM_ONLY);

    private SettingRules() {}

    /** The version of the system virtual cluster is that of the storage cluster. */
    private static boolean isForApplications(SettingDefinition setting) {
        return setting.scope() == SettingScope.APPLICATION
                && !setting.name().equals(SettingNames.VERSION);
    }

    /** Refuses a change of tables in the system virtual cluster, if that is restricted. */
    public static void checkSchemaChange(boolean isSystem, SettingsSnapshot settings) {
        if (isSystem && RESTRICTS_SYSTEM.in(settings)) {
            throw blocked("DDL", "running");
        }
    }

    private static SqlException blocked(String what, String trying) {
        return SqlError.of(
                        SqlState.INSUFFICIENT_PRIVILEGE,
                        "blocked " + what + " from the system interface")
                .hint("Access blocked via " + RESTRICTS_SYSTEM
                        + " to prevent likely user errors. Try " + trying
                        + " it from a virtual cluster instead.")
                .toException();
    }

    /** The setting, as far as the virtual cluster may know of it. */
    public static SettingDefinition visible(String name, boolean isSystem) {
        Optional<SettingDefinition> found = SettingsRegistry.instance().find(name);
        boolean isHidden =
                found.isPresent() && !isSystem && found.get().scope() == SettingScope.SYSTEM_ONLY;
        if (found.isEmpty() || isHidden) {
            throw unknown(name);
        }
        return found.get();
    }

    /** The setting, to be set by the virtual cluster itself. */
    public static SettingDefinition settable(
            String name, boolean isSystem, SettingsSnapshot settings) {
        Optional<SettingDefinition> found = SettingsRegistry.instance().find(name);
        if (isSystem) {
            SettingDefinition setting = found.orElseThrow(() -> unknown(name));
            if (RESTRICTS_SYSTEM.in(settings) && isForApplications(setting)) {
                throw blocked("setting " + setting.name(), "setting");
            }
            return setting;
        }
        boolean isHidden = found.isPresent() && found.get().scope() == SettingScope.SYSTEM_ONLY;
        if (isHidden && TIPS.in(settings)) {
            throw SqlError.of(
                            SqlState.INSUFFICIENT_PRIVILEGE,
                            "cannot modify storage-level setting from virtual cluster")
                    .hint("Connect to the system interface and modify the cluster setting from"
                            + " there.")
                    .toException();
        }
        SettingDefinition setting = visible(name, false);
        if (setting.scope() == SettingScope.SYSTEM_VISIBLE) {
            throw new SqlException(
                    SqlState.INSUFFICIENT_PRIVILEGE,
                    "setting " + setting.name() + " is only settable by the operator");
        }
        if (settings.override(setting).isPresent()) {
            throw new SqlException(
                    SqlState.INSUFFICIENT_PRIVILEGE,
                    "cluster setting '" + setting.name()
                            + "' is currently overridden by the operator");
        }
        return setting;
    }

    /** The setting, to be overridden by the operator for another virtual cluster. */
    public static SettingDefinition overridable(String name) {
        SettingDefinition setting =
                SettingsRegistry.instance().find(name).orElseThrow(() -> unknown(name));
        if (setting.scope() == SettingScope.SYSTEM_ONLY) {
            throw new SqlException(
                    SqlState.INSUFFICIENT_PRIVILEGE,
                    setting.name() + " is a system-only setting and must be set in the admin tenant"
                            + " using SET CLUSTER SETTING");
        }
        if (setting.name().equals(SettingNames.VERSION)) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE, "cannot set 'version' for tenants");
        }
        return setting;
    }

    /** The value in canonical notation. */
    public static String checkedValue(SettingDefinition setting, String text) {
        String value;
        try {
            value = setting.canonical(text);
        } catch (IllegalArgumentException broken) {
            throw new SqlException(SqlState.INVALID_TEXT_REPRESENTATION, broken.getMessage());
        }
        if (setting.type() == SettingType.DURATION && value.startsWith("-")) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE,
                    "cannot set " + setting.name() + " to a negative duration: " + value);
        }
        if (setting.name().equals(AuthenticationRules.SETTING.name())) {
            AuthenticationRules.refusal(value).ifPresent(why -> {
                throw new SqlException(SqlState.INVALID_PARAMETER_VALUE, why);
            });
        }
        return value;
    }

    /** Refuses a value, or a reset, with which the rate limiter's burst is below one request. */
    static void checkRateLimits(
            SettingDefinition setting, Optional<String> value, SettingsSnapshot settings) {
        if (!setting.name().startsWith(RateLimits.PREFIX)) {
            return;
        }
        double next = Double.parseDouble(value.orElse(setting.defaultValue()));
        RateLimits.of(each -> each.name().equals(setting.name()) ? next : each.in(settings))
                .problem()
                .ifPresent(why -> {
                    throw new SqlException(SqlState.INVALID_PARAMETER_VALUE, why);
                });
    }

    private static SqlException unknown(String name) {
        return new SqlException(
                SqlState.UNDEFINED_OBJECT, "unknown cluster setting '" + name + "'");
    }
}
