package io.biplane.testbed.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The load balancer's picks and states, after HAProxy's fall and rise. */
class BackendPoolTest {
    private final BackendPool pool = new BackendPool(List.of("n1", "n2", "n3"));

    private List<String> picks(int count) {
        List<String> picks = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            picks.add(pool.pick(List.of(), "").orElse("none"));
        }
        return picks;
    }

    @Test
    void when_allAreUp_then_picksGoRound() {
        assertThat(picks(4)).containsExactly("n1", "n2", "n3", "n1");
    }

    @Test
    void when_clientsOfTwoRegionsAlternate_then_eachGoesRoundItsOwnNodes() {
        List<List<String>> east = List.of(List.of("n1", "n2"), List.of("n3"));
        List<List<String>> west = List.of(List.of("n3"), List.of("n1", "n2"));

        assertThat(Stream.of(east, west, east, west, east)
                        .map(groups -> pool.pick(groups, "").orElseThrow()))
                .containsExactly("n1", "n3", "n2", "n3", "n1");
    }

    @Test
    void when_theNearestGroupIsDownOrAvoided_then_theNextOneIsUsed() {
        List<List<String>> groups = List.of(List.of("n3"), List.of("n2"), List.of("n1"));
        assertThat(pool.pick(groups, "n3")).contains("n2");

        for (int check = 0; check < BackendPool.FALL; check++) {
            pool.checked("n3", false);
        }

        assertThat(pool.pick(groups, "")).contains("n2");
        assertThat(pool.pick(groups, "n2")).contains("n1");
    }

    @Test
    void when_threeChecksFailInARow_then_theBackendIsOut_and_twoGoodOnesBringItBack() {
        assertThat(pool.checked("n2", false)).isFalse();
        assertThat(pool.checked("n2", false)).isFalse();
        assertThat(pool.isUp("n2")).isTrue();
        assertThat(pool.checked("n2", false)).isTrue();
        assertThat(pool.isUp("n2")).isFalse();
        assertThat(picks(3)).containsExactly("n1", "n3", "n1");
        assertThat(pool.checked("n2", true)).isFalse();
        assertThat(pool.checked("n2", true)).isTrue();
        assertThat(pool.isUp("n2")).isTrue();
    }

    @Test
    void when_aGoodCheckComesBetween_then_theCountBeginsAnew() {
        pool.checked("n2", false);
        pool.checked("n2", false);
        pool.checked("n2", true);
        pool.checked("n2", false);
        assertThat(pool.isUp("n2")).isTrue();
    }

    @Test
    void when_onlyTheAvoidedIsUp_then_itIsPicked_and_whenNoneIsUp_then_nothingIs() {
        for (int i = 0; i < BackendPool.FALL; i++) {
            pool.checked("n2", false);
            pool.checked("n3", false);
        }
        assertThat(pool.pick(List.of(), "n1")).contains("n1");
        for (int i = 0; i < BackendPool.FALL; i++) {
            pool.checked("n1", false);
        }
        assertThat(pool.pick(List.of(), "")).isEmpty();
    }
}
