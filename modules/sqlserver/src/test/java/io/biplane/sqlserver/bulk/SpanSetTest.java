package io.biplane.sqlserver.bulk;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.key.Key;
import io.biplane.base.key.Span;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Random;

class SpanSetTest {
    private static final int KEYS = 40;

    private static Span span(int start, int end) {
        return new Span(Key.wrap(new byte[] {(byte) start}), Key.wrap(new byte[] {(byte) end}));
    }

    /** The runs of set bits. */
    private static List<Span> spans(BitSet bits) {
        List<Span> spans = new ArrayList<>();
        for (int start = bits.nextSetBit(0);
                start >= 0;
                start = bits.nextSetBit(bits.nextClearBit(start))) {
            spans.add(span(start, bits.nextClearBit(start)));
        }
        return spans;
    }

    @Test
    void when_spansAreAddedInAnyOrder_then_theSetAgreesWithABitSet() {
        Random random = new Random(1);
        for (int trial = 0; trial < 200; trial++) {
            SpanSet set = new SpanSet();
            BitSet bits = new BitSet();
            for (int step = 0; step < 12; step++) {
                int start = random.nextInt(KEYS);
                int end = start + 1 + random.nextInt(8);
                BitSet missing = new BitSet();
                missing.set(start, end);
                missing.andNot(bits);
                assertThat(set.missing(span(start, end))).isEqualTo(spans(missing));

                set.add(span(start, end));
                bits.set(start, end);
                assertThat(set.spans()).isEqualTo(spans(bits));
            }
        }
    }
}
