package io.biplane.base.codec;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;

class DeclaredLengthTest {
    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void fillers_count_wherever_they_lie_and_whatever_is_before_them() {
        String filler = DeclaredLength.filler(1_000_000);
        for (String padding : new String[] {".", "\u001a"}) {
            for (int before = 0; before < 70; before++) {
                String start = padding.repeat(before);
                assertThat(DeclaredLength.of(bytes(start + filler))).isEqualTo(before + 1_000_000);
                assertThat(DeclaredLength.of(bytes(filler + start + filler + "7")))
                        .isEqualTo(before + 2_000_001);
            }
        }
    }

    @Test
    void text_that_only_resembles_a_filler_has_its_real_length() {
        String filler = DeclaredLength.filler(1_000_000);
        for (int at = 0; at < filler.length(); at++) {
            assertThat(DeclaredLength.omitted(bytes(filler.substring(0, at)))).isZero();
            assertThat(DeclaredLength.omitted(
                            bytes(filler.substring(0, at) + "x" + filler.substring(at + 1) + ".")))
                    .isZero();
        }
    }

    @Test
    void a_counting_writer_agrees_with_the_bytes_that_are_written() {
        String filler = DeclaredLength.preloadedFiller(5_000);
        ByteWriter counted = ByteWriter.counting().text(filler).i64(1).text(filler);
        byte[] written = new ByteWriter(16).text(filler).i64(1).text(filler).toBytes();

        assertThat(counted.length() + counted.omittedBytes())
                .isEqualTo(DeclaredLength.of(written))
                .isEqualTo(10_010);
        assertThat(DeclaredLength.isPreloaded(written)).isTrue();
        assertThat(DeclaredLength.isPreloaded(bytes(DeclaredLength.filler(5_000))))
                .isFalse();
    }
}
