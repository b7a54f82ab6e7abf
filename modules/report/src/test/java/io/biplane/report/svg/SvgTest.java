package io.biplane.report.svg;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.concurrent.TimeUnit;

/** Numbers are short, the same on every machine, and exact to hundredths. */
final class SvgTest {
    @Test
    void numbers_are_as_short_as_they_are_exact() {
        assertThat(Svg.number(3)).isEqualTo("3");
        assertThat(Svg.number(3.5)).isEqualTo("3.5");
        assertThat(Svg.number(3.05)).isEqualTo("3.05");
        assertThat(Svg.number(-0.257)).isEqualTo("-0.26");
        assertThat(Svg.number(-0.001)).isEqualTo("0");
        assertThat(Svg.number(1e6 + 0.1)).isEqualTo("1000000.1");
    }

    @Test
    void text_is_escaped() {
        assertThat(new Svg().label(1, 2, "a<b & \"c\"", Lettering.PLAIN).finish(10, 10, "<t>"))
                .contains("a&lt;b &amp; &quot;c&quot;", "<title>&lt;t&gt;</title>");
    }

    /** A read of many accounts. Shortened letter by letter from its end, it took hours. */
    @Test
    @Timeout(value = 5, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void words_of_any_length_are_cut_to_the_most_that_fits() {
        Lettering lettering = Lettering.PLAIN;
        assertThat(Svg.cut("1".repeat(5_000_000), lettering.width("1111…"), lettering))
                .isEqualTo("1111…");
    }
}
