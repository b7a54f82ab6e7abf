package io.biplane.kv.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.codec.CorruptDataException;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.base.random.SimRandom;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

class FrontierTest {
    private static final int KEYS = 24;
    private static final long UNTRACKED = -1;

    private static Span span(int from, int to) {
        return new Span(Key.wrap(new byte[] {(byte) from}), Key.wrap(new byte[] {(byte) to}));
    }

    @Test
    void when_oneSpanNeverAdvanced_then_theMinimumStaysZero() {
        Frontier frontier = Frontier.of(List.of(span(1, 5), span(7, 9)), Timestamp.ZERO);

        assertThat(frontier.forward(span(0, 8), Timestamp.of(10))).isFalse();
        assertThat(frontier.min()).isEqualTo(Timestamp.ZERO);

        assertThat(frontier.forward(span(8, 9), Timestamp.of(4))).isTrue();
        assertThat(frontier.min()).isEqualTo(Timestamp.of(4));
    }

    @Test
    void when_spansAreForwardedAtRandom_then_itAgreesWithOneTimestampPerKey() {
        for (int seed = 1; seed <= 100; seed++) {
            SimRandom random = new SimRandom(seed, "frontier");
            Frontier frontier =
                    Frontier.of(List.of(span(14, 22), span(2, 6), span(6, 11)), Timestamp.ZERO);
            long[] model = new long[KEYS];
            Arrays.fill(model, UNTRACKED);
            Arrays.fill(model, 2, 11, 0);
            Arrays.fill(model, 14, 22, 0);
            for (int step = 0; step < 40; step++) {
                int from = random.nextInt(KEYS - 1);
                int to = (int) random.between(from + 1, KEYS);
                long at = random.nextInt(3 + step / 3);
                long before = min(model);
                for (int key = from; key < to; key++) {
                    model[key] = model[key] == UNTRACKED ? UNTRACKED : Math.max(model[key], at);
                }

                assertThat(frontier.forward(span(from, to), Timestamp.of(at)))
                        .isEqualTo(min(model) > before);
                assertThat(frontier.min()).isEqualTo(Timestamp.of(min(model)));
                assertThat(frontier.entries(span(from, to))).isEqualTo(runs(model, from, to));
                assertThat(frontier.entries()).isEqualTo(runs(model, 0, KEYS));
            }
            ByteWriter stored = new ByteWriter(64);
            frontier.write(stored);
            assertThat(Frontier.read(new ByteReader(stored.toBytes())).entries())
                    .isEqualTo(frontier.entries());
        }
    }

    @Test
    void when_spansOverlapOrAreMissing_then_theyAreRejected() {
        assertThatThrownBy(() -> Frontier.of(List.of(span(3, 5), span(1, 4)), Timestamp.ZERO))
                .hasMessageContaining("overlap");
        assertThatThrownBy(() -> Frontier.read(new ByteReader(new byte[] {0})))
                .isInstanceOf(CorruptDataException.class);
    }

    private static long min(long[] model) {
        return Arrays.stream(model).filter(at -> at != UNTRACKED).min().orElseThrow();
    }

    private static List<Frontier.Entry> runs(long[] model, int from, int to) {
        List<Frontier.Entry> runs = new ArrayList<>();
        int start = from;
        for (int key = from + 1; key <= to; key++) {
            if (key == to || model[key] != model[start]) {
                if (model[start] != UNTRACKED) {
                    runs.add(new Frontier.Entry(span(start, key), Timestamp.of(model[start])));
                }
                start = key;
            }
        }
        return runs;
    }
}
