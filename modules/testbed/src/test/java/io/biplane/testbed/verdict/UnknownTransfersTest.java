package io.biplane.testbed.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.random.SimRandom;
import io.biplane.testbed.result.Outcome;
import io.biplane.testbed.verdict.UnknownTransfers.Transfer;

import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

class UnknownTransfersTest {
    private static List<Transfer> drawn(SimRandom random, int count, int accounts, int amountMax) {
        return Stream.generate(() -> new Transfer(
                        random.nextInt(accounts),
                        random.nextInt(accounts),
                        1 + random.nextInt(amountMax)))
                .limit(count)
                .toList();
    }

    /** By how much the accounts are off if some of the transfers have happened. */
    private static long[] off(List<Transfer> transfers, int accounts, IntPredicate hasHappened) {
        long[] off = new long[accounts];
        IntStream.range(0, transfers.size())
                .filter(hasHappened)
                .mapToObj(transfers::get)
                .forEach(one -> {
                    off[one.from()] += one.amount();
                    off[one.to()] -= one.amount();
                });
        return off;
    }

    @Test
    void when_thereAreFew_then_itAnswersAsTryingAllWould() {
        int held = 0;
        for (int seed = 0; seed < 500; seed++) {
            SimRandom random = new SimRandom(seed, "transfers");
            List<Transfer> all = drawn(random, 1 + random.nextInt(9), 3, 4);
            long[] off = off(all, 3, i -> random.chance(0.5));
            // The first was acknowledged, and may be lost.
            List<Transfer> unknown = all.subList(1, all.size());
            boolean fits = IntStream.range(0, 1 << unknown.size())
                    .anyMatch(some ->
                            Arrays.equals(off, off(unknown, 3, i -> (some >> i & 1) == 1)));
            held += fits ? 1 : 0;
            assertThat(new UnknownTransfers(off, unknown).search())
                    .as("seed %d", seed)
                    .isEqualTo(fits ? Outcome.HELD : Outcome.BROKEN);
        }
        assertThat(held).isBetween(100, 400);
    }

    @Test
    void when_thereAreForty_then_itStillDecides() {
        for (int seed = 0; seed < 20; seed++) {
            SimRandom random = new SimRandom(seed, "transfers");
            List<Transfer> unknown = drawn(random, 40, 10, 100);
            long[] off = off(unknown, 10, i -> random.chance(0.5));
            assertThat(new UnknownTransfers(off, unknown).search()).isEqualTo(Outcome.HELD);
        }
    }

    /** Even amounts make no odd sum, which only trying shows. */
    @Test
    void when_thereIsTooMuchToTry_then_nobodyKnows_unlessAnAccountIsOutOfReach() {
        List<Transfer> unknown =
                Stream.generate(() -> new Transfer(0, 1, 2)).limit(60).toList();
        assertThat(new UnknownTransfers(new long[] {61, -61, 0}, unknown).search())
                .isEqualTo(Outcome.UNKNOWN);
        assertThat(new UnknownTransfers(new long[] {60, -61, 1}, unknown).search())
                .isEqualTo(Outcome.BROKEN);
    }
}
