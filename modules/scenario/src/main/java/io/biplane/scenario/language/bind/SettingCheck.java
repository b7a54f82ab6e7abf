package io.biplane.scenario.language.bind;

import io.biplane.base.id.ClusterVersion;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.schema.Suggestion;
import io.biplane.scenario.model.SettingSpec;
import io.biplane.scenario.source.Problem;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.settings.registry.ActingSettings;
import io.biplane.settings.registry.SettingDefinition;
import io.biplane.settings.registry.SettingNames;
import io.biplane.settings.registry.SettingScope;
import io.biplane.settings.registry.SettingsRegistry;
import io.biplane.settings.version.VersionRules;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks cluster settings against the modelled system's registry: name, value, and where they may
 * be set.
 */
final class SettingCheck {
    private static final int SUGGESTIONS_MAX = 3;
    private static final List<String> COMMON_WORDS =
            List.of("kv", "sql", "server", "enabled", "cluster", "max", "min");

    private final ReadContext context;

    SettingCheck(ReadContext context) {
        this.context = context;
    }

    /** Reports what is wrong with setting it in that virtual cluster. */
    void check(SettingSpec setting, String virtualCluster) {
        SourcePosition position = setting.position();
        Optional<SettingDefinition> found = SettingsRegistry.instance().find(setting.name());
        if (found.isEmpty()) {
            context.report(
                    position,
                    Problem.Kind.MEANING,
                    "there is no cluster setting '" + setting.name() + "'" + hint(setting.name()));
            return;
        }
        ActingSettings.instance()
                .waitsFor(found.get().name())
                .ifPresent(mechanism -> context.note(
                        position,
                        "the simulation stores and shows setting '"
                                + found.get().name() + "', and does not act on it; that waits for "
                                + mechanism));
        boolean application = !virtualCluster.equals(Known.SYSTEM)
                && !virtualCluster.endsWith("." + Known.SYSTEM);
        if (application && found.get().scope() != SettingScope.APPLICATION) {
            context.report(
                    position,
                    Problem.Kind.MEANING,
                    "setting '" + setting.name() + "' is " + found.get().scope()
                            + ", so virtual cluster '" + virtualCluster + "' cannot set it",
                    "set it in the system virtual cluster: the cluster's own 'settings'");
        }
        try {
            found.get().canonical(setting.value());
        } catch (RuntimeException wrong) {
            context.report(
                    position,
                    Problem.Kind.MEANING,
                    "setting '" + setting.name() + "' cannot be '" + setting.value() + "': "
                            + wrong.getMessage());
        }
    }

    /**
     * Reports what no statement could have set in a virtual cluster that begins at that version.
     */
    void checkAtStart(SettingSpec setting, ClusterVersion active) {
        if (setting.name().equals(SettingNames.VERSION)) {
            context.report(
                    setting.position(),
                    Problem.Kind.MEANING,
                    "'version' is not set among the settings",
                    "write it beside 'settings', or use a 'finalize' step");
        } else if (setting.name().equals(SettingNames.PRESERVE_DOWNGRADE)) {
            VersionRules.refusalToPreserve(setting.value(), active)
                    .ifPresent(why -> context.report(
                            setting.position(),
                            Problem.Kind.MEANING,
                            why,
                            "it names the version to stay at: " + active));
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
