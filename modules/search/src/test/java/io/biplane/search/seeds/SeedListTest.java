package io.biplane.search.seeds;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * What is meant by seeds as they are typed; what is wrong, and what is said then, is in
 * {@code SeedsTest}.
 */
class SeedListTest {
    @Test
    void seedsAreNamedOneByOneOrByTheEndsOfARange() {
        Object[][] rows = {
            {"7", new long[] {7}},
            {"2..4", new long[] {2, 3, 4}},
            {"9,1,5", new long[] {1, 5, 9}},
            {"3..4, 1, 4..5", new long[] {1, 3, 4, 5}},
            {"0..0", new long[] {0}},
        };
        for (Object[] row : rows) {
            SeedList list = SeedList.parse((String) row[0]);
            assertThat(list.seeds().stream().mapToLong(Long::longValue).toArray())
                    .as(list.text())
                    .isEqualTo(row[1]);
        }
    }

    /** Runs are compared by it. */
    @Test
    void theSameSeedsHaveOneText() {
        assertThat(SeedList.parse("9,3..4, 1, 4..5").text()).isEqualTo("1,3..5,9");
        assertThat(SeedList.parse("2,1").text()).isEqualTo("1..2");
    }
}
