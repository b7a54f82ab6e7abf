package io.biplane.junit.actors;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** What is left out of a story is like what stands before it. */
class LastLinesTest {
    @Test
    void a_duplicate_among_heartbeats_stays() {
        LastLines lines = new LastLines();
        for (int i = 0; i < 200; i++) {
            String what = i % 100 == 0 ? "charge" : "beat";
            lines.add(i + " " + what, what);
        }

        assertThat(lines.lines())
                .filteredOn(line -> !line.endsWith("beat"))
                .containsExactly(
                        "0 charge",
                        "  … 86 lines like these",
                        "100 charge",
                        "  … 87 lines like these");
    }
}
