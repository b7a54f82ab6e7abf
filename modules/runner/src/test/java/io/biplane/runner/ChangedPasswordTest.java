package io.biplane.runner;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.testbed.result.Outcome;

import org.junit.jupiter.api.Test;

/** A changed password applies on every SQL server, also on those that have cached the user. */
class ChangedPasswordTest {
    @Test
    void clients_without_the_new_password_are_refused() throws Exception {
        assertThat(ScenarioRuns.boundOfCase("root-password.yaml", 1).outcome())
                .isEqualTo(Outcome.BROKEN);
    }
}
