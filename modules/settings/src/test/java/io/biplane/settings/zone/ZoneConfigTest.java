package io.biplane.settings.zone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZoneConfigTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            CONSTRAINTS       | [ ]                                  | []
            CONSTRAINTS       | {}                                   | []
            CONSTRAINTS       | ["+region=a",-zone=a-1]              | [+region=a, -zone=a-1]
            CONSTRAINTS       | {"+region=a":2,'+region=b,+zone=c': 1} | {+region=a: 2, "+region=b,+zone=c": 1}
            LEASE_PREFERENCES | [[+region=a,+zone=b],[-region=c]]    | [[+region=a, +zone=b], [-region=c]]
            NUM_REPLICAS      | 05                                   | 5
            """)
    void a_value_is_stored_in_a_form_that_parses_to_itself(
            ZoneField field, String text, String canonical) {
        ZoneConfig zone = ZoneConfig.EMPTY.with(field, text);
        assertThat(zone.value(field)).contains(canonical);
        assertThat(ZoneConfig.read(zone.bytes())).isEqualTo(zone);
        assertThat(SpanConfig.of(3, 1).with(zone).value(field)).isEqualTo(canonical);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            CONSTRAINTS       | +region=a       | is not enclosed in [ and ]
            CONSTRAINTS       | [               | is not enclosed in [ and ]
            CONSTRAINTS       | [region=a]      | "region=a" is not +key=value
            CONSTRAINTS       | [+region=a,]    | "" is not +key=value
            CONSTRAINTS       | {+region=a}     | needs a number of replicas
            CONSTRAINTS       | {+region=a: 0}  | needs a number of replicas
            CONSTRAINTS       | {"": 1}         | at least one constraint
            LEASE_PREFERENCES | [+region=a]     | is not enclosed in [ and ]
            LEASE_PREFERENCES | [[]]            | at least one constraint
            GC_TTL_SECONDS    | 3000000000      | not a 32-bit integer
            """)
    void bad_syntax_is_named(ZoneField field, String text, String message) {
        assertThatThrownBy(() -> field.canonical(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }
}
