package io.biplane.base.buggify;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.random.SimRandom;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Points fire where they are active, by a chance of their own, and nowhere else. */
final class BuggifyTest {
    private static final int PASSINGS = 10_000;

    private static Buggify run(Set<BuggifyPoint> active) {
        return new Buggify(active, name -> new SimRandom(7, name), point -> {});
    }

    private static List<Boolean> pass(Buggify run, BuggifyPoint... points) {
        List<Boolean> answers = new ArrayList<>();
        run.within(() -> {
            for (int i = 0; i < PASSINGS; i++) {
                for (BuggifyPoint point : points) {
                    boolean fires = Buggify.at(point);
                    if (point == BuggifyPoint.GOSSIP_SKIPPED) {
                        answers.add(fires);
                    }
                }
            }
        });
        return answers;
    }

    @Test
    void nothing_fires_outside_a_run() {
        Buggify run = run(EnumSet.allOf(BuggifyPoint.class));
        run.within(() -> {});

        for (int i = 0; i < PASSINGS; i++) {
            assertThat(Buggify.at(BuggifyPoint.LEASE_RENEWED_LATE)).isFalse();
        }
        assertThat(run.fired().values()).containsOnly(0L);
    }

    @Test
    void an_active_point_fires_by_its_own_chance_and_is_counted() {
        Buggify run = run(EnumSet.of(BuggifyPoint.LEASE_MOVES, BuggifyPoint.GOSSIP_SKIPPED));

        pass(
                run,
                BuggifyPoint.LEASE_MOVES,
                BuggifyPoint.GOSSIP_SKIPPED,
                BuggifyPoint.LOG_CUT_EARLY);

        assertThat(run.fired())
                .containsOnlyKeys(BuggifyPoint.LEASE_MOVES, BuggifyPoint.GOSSIP_SKIPPED);
        assertThat(run.fired().get(BuggifyPoint.LEASE_MOVES)).isBetween(400L, 600L);
        assertThat(run.fired().get(BuggifyPoint.GOSSIP_SKIPPED)).isBetween(4_800L, 5_200L);
    }

    /** So that a failing run can be made smaller point by point. */
    @Test
    void leaving_a_point_out_changes_no_other() {
        BuggifyPoint[] passed = {BuggifyPoint.LEASE_MOVES, BuggifyPoint.GOSSIP_SKIPPED};

        assertThat(pass(run(EnumSet.of(BuggifyPoint.GOSSIP_SKIPPED)), passed))
                .isEqualTo(pass(run(EnumSet.allOf(BuggifyPoint.class)), passed));
    }
}
