package io.biplane.testbed.invariant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.base.id.TenantId;
import io.biplane.base.invariant.InvariantViolation;
import io.biplane.settings.registry.LiveSettings;
import io.biplane.settings.registry.SettingsSnapshot;
import io.biplane.sqlserver.change.SettingsKnown;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The rows of one setting, in all places where it may be set, and the value that counts. */
class EffectiveSettingsTest {
    /** An application's own: its default is 0s. */
    private static final String TIMEOUT = "sql.defaults.idle_in_session_timeout";

    private final EffectiveSettings watch = new EffectiveSettings();

    @ParameterizedTest
    @CsvSource({"1s, 2s, 3s, 1s", "'', 2s, 3s, 2s", "'', '', 3s, 3s"})
    void when_aSettingIsOverriddenTwice_then_theNearestCounts(
            String forThis, String forAll, String own, String counts) {
        tell(
                operator(forThis, forAll),
                own,
                new LiveSettings(SettingsSnapshot.ofSystem(rows(counts))));
        assertThat(watch.checkCount()).isOne();
        LiveSettings wrong = new LiveSettings(SettingsSnapshot.ofSystem(rows("9s")));
        assertThatThrownBy(() -> tell(operator(forThis, forAll), own, wrong))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("the rows say " + counts);
    }

    /** What is taken back counts again as it did before. */
    @Test
    void when_aSettingIsNotSetAnyMore_then_itIsStillLookedAt() {
        LiveSettings live = new LiveSettings(SettingsSnapshot.ofSystem(rows("5s")));
        tell(operator("", ""), "5s", live);
        assertThat(watch.checkCount()).isOne();
        assertThatThrownBy(() -> tell(operator("", ""), "", live))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("works by " + TIMEOUT);
    }

    @Test
    void when_aServerHasNotHeardOfAnOverride_then_itIsBehind() {
        tell(operator("", ""), "5s", new LiveSettings(SettingsSnapshot.ofSystem(rows("5s"))));

        assertThat(watch.behind("main", List.of("n1"), stored(rows("")))).isEmpty();
        assertThat(watch.behind("main", List.of("n2"), stored(rows("7s")))).isEmpty();
        assertThat(watch.behind("main", List.of("n1"), stored(rows("7s"))))
                .hasValue("the server on n1 of main works by " + TIMEOUT
                        + " = 5s, and the system's rows say 7s");
    }

    @Test
    void when_twoServersHaveReadOtherRows_then_oneIsBehind() {
        tell(operator("", ""), "5s", new LiveSettings(SettingsSnapshot.ofSystem(rows("5s"))));
        watch.onMeasurement(
                "n2",
                new SettingsKnown(
                        new TenantId(3),
                        "main",
                        rows(""),
                        operator("", ""),
                        new LiveSettings(SettingsSnapshot.ofSystem(rows("")))));

        assertThat(watch.behind("main", List.of("n1", "n2"), stored(rows(""))))
                .hasValue("the server on n2 of main works by " + TIMEOUT
                        + " = 0s, and its own rows say 5s");
    }

    @Test
    void when_allServersHaveMissedTheSameRow_then_theyAreBehind() {
        tell(operator("", ""), "", new LiveSettings(SettingsSnapshot.ofSystem(rows(""))));

        assertThat(watch.behind("main", List.of("n1"), stored(rows(""))))
                .hasValue("the server on n1 of main works by " + TIMEOUT
                        + " = 0s, and its own rows say 5s");
    }

    private static EffectiveSettings.Stored stored(SortedMap<String, String> imposed) {
        return new EffectiveSettings.Stored(imposed, rows(""), rows("5s"));
    }

    private void tell(SettingsSnapshot.OperatorSettings operator, String own, LiveSettings live) {
        watch.onMeasurement(
                "n1", new SettingsKnown(new TenantId(3), "main", rows(own), operator, live));
    }

    private static SettingsSnapshot.OperatorSettings operator(String forThis, String forAll) {
        return new SettingsSnapshot.OperatorSettings(rows(forThis), rows(forAll), rows(""));
    }

    private static TreeMap<String, String> rows(String value) {
        return new TreeMap<>(value.isEmpty() ? Map.of() : Map.of(TIMEOUT, value));
    }
}
