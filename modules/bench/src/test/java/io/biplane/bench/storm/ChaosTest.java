package io.biplane.bench.storm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.biplane.raft.RaftInvariantViolation;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.stream.LongStream;

/** Random networks, disks, crashes and operators over a list of seeds, with every invariant on. */
class ChaosTest {
    private static final int AIMED_SEEDS = 12;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 30);
    }

    private static void survives(long seed, Storm.Kind kind, Chaos chaos) {
        assertThatCode(() -> Storm.blow(seed, kind, chaos))
                .as("seed %d", seed)
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void when_everythingFails_then_invariantsHoldAndTheGroupRecovers(long seed) {
        survives(seed, Storm.Kind.TIGHT, Chaos.HOSTILE);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void when_theBareAlgorithmIsHarassed_then_invariantsHold(long seed) {
        survives(seed, Storm.Kind.BARE, Chaos.CRASHING);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void when_readsUseLeases_then_noneIsStale(long seed) {
        survives(seed, Storm.Kind.LEASE_READS, Chaos.HOSTILE);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void when_leadersAreFortified_then_invariantsHold(long seed) {
        survives(seed, Storm.Kind.FORTIFIED, Chaos.HOSTILE);
    }

    /** Counted where they strike: a storm that never came there would prove nothing. */
    @ParameterizedTest
    @EnumSource(Storm.Kind.class)
    void when_crashesAreAimedAndLinksLag_then_eachWindowIsHitAndInvariantsHold(Storm.Kind kind) {
        List<SimulatedGroup> groups = LongStream.rangeClosed(1, AIMED_SEEDS)
                .mapToObj(seed -> survivesAimed(seed, kind))
                .toList();
        for (AimedCrashes.Window window : AimedCrashes.Window.values()) {
            assertThat(groups.stream()
                            .mapToLong(group -> group.aimed().hitCount(window))
                            .sum())
                    .as("crashes in %s", window)
                    .isGreaterThanOrEqualTo(AIMED_SEEDS / 2);
        }
        assertThat(groups)
                .allSatisfy(group -> assertThat(group.slowLinks().lateCount()).isPositive());
    }

    static SimulatedGroup survivesAimed(long seed, Storm.Kind kind) {
        Chaos chaos = kind == Storm.Kind.BARE ? Chaos.AIMED.withoutChanges() : Chaos.AIMED;
        try {
            return Storm.blow(seed, kind, chaos);
        } catch (RaftInvariantViolation broken) {
            throw new AssertionError("seed " + seed + " of " + kind, broken);
        }
    }

    /** What {@code biplane mutants} looks for bugs with has to hold without them. */
    @ParameterizedTest
    @MethodSource("seeds")
    void when_stormsAreDrawn_then_invariantsHold(long seed) {
        assertThatCode(() -> Storm.blow(seed)).as("seed %d", seed).doesNotThrowAnyException();
    }

    /** Seeds 12 to 15 are the first that aim, one of each kind. */
    @ParameterizedTest
    @ValueSource(longs = {12, 13, 14, 15})
    void when_stormsAreDrawn_then_someAimTheirCrashes(long seed) {
        AimedCrashes aimed = Storm.drawn(seed).aimed();
        assertThat(AimedCrashes.Window.values()).anyMatch(window -> aimed.hitCount(window) > 0);
    }

    /**
     * 1035: a removed leader gave its blessing to a candidate that lost, and the others stayed
     * bound to it for as long as its store lived. It told them that they are free only in the term
     * in which it had led.
     */
    @ParameterizedTest
    @ValueSource(longs = 1035)
    void when_seedsHaveFoundSomething_then_itStaysMended(long seed) {
        assertThatCode(() -> Storm.blow(seed)).doesNotThrowAnyException();
    }

    /** The answer to the first promise left with a write that had none, and told of the second. */
    @Test
    void when_aPromiseEndsAndIsMadeAgainDuringAWrite_then_noAnswerLeavesBeforeItIsDurable() {
        when_leadersAreFortified_then_invariantsHold(5306);
    }
}
