package io.biplane.kvserver.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.random.SimRandom;
import io.biplane.kv.keys.OrderedNumbers;
import io.biplane.kv.keys.TenantKeys;

import org.junit.jupiter.api.Test;

import java.util.Optional;
import java.util.function.IntFunction;

/** Which loads have a split key, and where it lies. */
final class SplitFinderTest {
    private final SimRandom random = new SimRandom(1, "keys");

    private static Key key(long number) {
        return OrderedNumbers.append(TenantKeys.index(new TenantId(3), 104, 1), number);
    }

    private static Optional<Key> find(IntFunction<Span> request) {
        SplitFinder finder = new SplitFinder(new SimRandom(1, "samples"));
        for (int i = 0; i < 5_000; i++) {
            finder.record(request.apply(i), 1);
        }
        return finder.key();
    }

    @Test
    void the_key_divides_the_requests_and_not_the_keys() {
        // Four of five requests go to the lowest tenth, so the median is near 62.
        assertThat(find(i -> Span.of(key(random.nextInt(i % 5 == 0 ? 1_000 : 100))))
                        .orElseThrow())
                .isBetween(key(45), key(80));
    }

    @Test
    void a_single_hot_key_has_none() {
        assertThat(find(i -> Span.of(key(i % 10 == 0 ? random.nextInt(1_000) : 500))))
                .isEmpty();
    }

    @Test
    void ascending_keys_have_none() {
        assertThat(find(i -> Span.of(key(i)))).isEmpty();
    }

    @Test
    void scans_over_most_keys_have_none() {
        assertThat(find(i -> i % 3 == 0
                        ? Span.of(key(random.nextInt(1_000)))
                        : new Span(key(0), key(1_000))))
                .isEmpty();
    }

    @Test
    void a_catalog_has_none() {
        Key descriptors = TenantKeys.index(new TenantId(3), 3, 1);
        assertThat(find(i -> Span.of(OrderedNumbers.append(descriptors, random.nextInt(1_000)))))
                .isEmpty();
    }
}
