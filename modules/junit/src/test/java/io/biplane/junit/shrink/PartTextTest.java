package io.biplane.junit.shrink;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.biplane.runner.shrink.Size.Operation;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a command line says of a part is what it was. */
class PartTextTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "steps=",
                "steps=fault-1 load.steps=1/3 load.until=2/7 until=4s",
                "steps=fault-2@n3:2s,kill-1#2 bank=1/22501 kv=1/3-5,2/7 until=4.2s even",
            })
    void a_part_is_read_as_it_was_written(String text) {
        assertThat(PartText.parse(text)).hasToString(text);
        assertThat(PartText.parse(text).isWhole()).isEqualTo(text.isEmpty());
    }

    @Test
    void a_load_may_have_the_name_of_a_word() {
        assertThat(PartText.parse("load.steps=1/3").operations()).containsOnlyKeys("steps");
    }

    @Test
    void operations_are_named_in_stretches() {
        assertThat(PartText.parse("kv=1/3-5").operations().get("kv"))
                .containsExactly(new Operation(1, 3), new Operation(1, 4), new Operation(1, 5));
    }

    @ParameterizedTest
    @ValueSource(strings = {"sometimes", "kv=all", "kv=1/1-999999999", "until=4", "steps=a@n1@n2"})
    void what_is_none_is_refused_by_its_word(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PartText.parse(text))
                .withMessageContaining(text.substring(text.indexOf('=') + 1));
    }
}
