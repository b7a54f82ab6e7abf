package io.biplane.sqlserver.control;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A comment ends with its rule, and is neither a method nor a rule. */
class AuthenticationRulesTest {
    @ParameterizedTest
    @CsvSource({
        "'host all ada all reject # was trust', REJECT",
        "'# who has left; host all ada all reject', REJECT",
        "'host all bob all trust # a guest; host all ada all reject', REJECT",
        "'# host all ada all trust', AS_STORED",
        "'host all ada all reject map=none', REJECT",
        "'host all bob, \"ADA\" all reject', REJECT",
    })
    void comments_options_and_spelling_change_nothing(
            String rules, AuthenticationRules.Method method) {
        assertThat(AuthenticationRules.of(rules, "ada", false)).isEqualTo(method);
    }
}
