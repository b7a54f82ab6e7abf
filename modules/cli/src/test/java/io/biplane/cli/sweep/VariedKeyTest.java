package io.biplane.cli.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.biplane.search.process.CommandFailure;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class VariedKeyTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3,5, 7,5              | 3;5;7
            0s..3s                | 0s;1s;2s;3s
            2s..7s:2s             | 2s;4s;6s;7s
            500ms..1.5s:500ms     | 500ms;1000ms;1500ms
            100/s..200/s:50/s     | 100/s;150/s;200/s
            0.1%..0.3%            | 0.1%;0.2%;0.3%
            -1s..1s,9s            | -1s;0s;1s;9s
            0..100                | 0;5;10;15;20;25;30;35;40;45;50;55;60;65;70;75;80;85;90;95;100
            [n1, n2],"1s..2s"     | [n1, n2];1s..2s
            1ms ± 1ms,24.1        | 1ms ± 1ms;24.1
            """)
    void lists_and_ranges_are_expanded(String values, String expected) {
        assertThat(VariedKey.parse("a.b=" + values).values()).containsExactly(expected.split(";"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nodes              | takes PATH=VALUES
            nodes=             | takes PATH=VALUES
            nodes=[3           | takes PATH=VALUES
            nodes=5..3         | has to ascend
            nodes=3..5:0       | has to ascend
            nodes=1..999999:1  | more than 200 values
            for=1..5s          | in the same unit
            for=a..b           | no number
            """)
    void a_mistake_names_its_fix(String flag, String message) {
        assertThatExceptionOfType(CommandFailure.class)
                .isThrownBy(() -> VariedKey.parse(flag))
                .withMessageContaining(message);
    }
}
