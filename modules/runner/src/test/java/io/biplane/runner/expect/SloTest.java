package io.biplane.runner.expect;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.testbed.measure.Samples;
import io.biplane.testbed.measure.Samples.Outcome;

import org.junit.jupiter.api.Test;

import java.util.Optional;

class SloTest {
    private static final long MS = 1_000_000L;

    private final Slo slo = new Slo(200 * MS);

    @Test
    void when_clientsWaitWhileNothingIsDue_then_everySecondOfTheWaitMisses() {
        for (boolean isClosed : new boolean[] {true, false}) {
            Samples samples = new Samples("main", "kv", isClosed);
            ok(samples, "read", 100, 6_500);
            assertThat(slo.recovery(samples, "", 0)).isEqualTo(after(7_000, false));

            ok(samples, "read", 8_000, 8_001);
            assertThat(slo.recovery(samples, "", 0)).isEqualTo(after(7_000, true));
        }
    }

    @Test
    void when_oneClientOfAClosedLoadHangs_then_theOthersDoNotHideIt() {
        Samples samples = new Samples("main", "kv", true);
        for (long at = 0; at < 8_000; at += 2) {
            ok(samples, "read", at, at + 1);
            if (at == 4_500) {
                ok(samples, "write", 100, at + 1);
            }
        }

        assertThat(slo.recovery(samples, "", 0)).isEqualTo(after(5_000, true));
        assertThat(slo.recovery(samples, "read", 0)).isEqualTo(after(0, true));
    }

    @Test
    void when_aClosedLoadWaitsOnReads_then_itsWritesHaveNotRecoveredEither() {
        Samples samples = new Samples("main", "kv", true);
        ok(samples, "read", 100, 2_500);
        ok(samples, "write", 3_000, 3_001);

        assertThat(slo.recovery(samples, "write", 0)).isEqualTo(after(3_000, true));
        assertThat(new Slo(5_000 * MS).recovery(samples, "write", 0)).isEqualTo(after(0, true));
    }

    private static void ok(Samples samples, String operation, long dueMillis, long doneMillis) {
        samples.add(operation, dueMillis * MS, dueMillis * MS, doneMillis * MS, Outcome.OK);
    }

    private static Optional<Slo.Recovery> after(long millis, boolean isFinal) {
        return Optional.of(new Slo.Recovery(millis * MS, isFinal));
    }
}
