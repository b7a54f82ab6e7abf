package io.biplane.testbed.measure;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.testbed.detail.RangeUse;
import io.biplane.testbed.detail.RawSample;
import io.biplane.testbed.measure.Samples.Outcome;
import io.biplane.testbed.measure.Samples.Window;
import io.biplane.testbed.result.OperationTotal;

import org.junit.jupiter.api.Test;

import java.util.List;

/**
 * Windows are by due time, but for what a step interrupts; latency counts from there; gaps are from
 * answer to answer.
 */
class SamplesTest {
    private static final long MS = 1_000_000L;
    private final Samples samples = new Samples("main", "kv", false);

    @Test
    void when_anOperationIsAnsweredAfterTheWindow_then_itCountsWhereItWasDue() {
        samples.add("read", 10 * MS, 10 * MS, 500 * MS, Outcome.OK);
        samples.add("read", 200 * MS, 200 * MS, 201 * MS, Outcome.OK);
        assertThat(samples.total("read", new Window(0, 100 * MS)).ok()).isEqualTo(1);
        assertThat(samples.total("read", new Window(0, 100 * MS)).response().maxNanos())
                .isBetween(489 * MS, 491 * MS);
    }

    @Test
    void when_aStepFiresInACalm_then_whatIsUnderWayCountsThere() {
        samples.add("read", 90 * MS, 90 * MS, 99 * MS, Outcome.OK);
        samples.add("read", 95 * MS, 95 * MS, 100 * MS, Outcome.UNKNOWN);
        samples.add("read", 150 * MS, 150 * MS, 400 * MS, Outcome.OK);
        Window calm = new Window(0, 100 * MS);
        samples.setCalms(List.of(calm));
        Window step = new Window(100 * MS, 300 * MS);
        assertThat(samples.total("read", calm).ok()).isEqualTo(1);
        assertThat(samples.total("read", calm).errors()).isZero();
        assertThat(samples.total("read", step).ok()).isEqualTo(1);
        assertThat(samples.total("read", step).errors()).isEqualTo(1);
        assertThat(samples.firstErrorDueAt("", step)).isEqualTo(95 * MS);
    }

    @Test
    void when_anOperationHangsLongBeforeAStepFires_then_itStaysInTheCalm() {
        samples.add("read", 2_000 * MS, 2_000 * MS, 12_000 * MS, Outcome.UNANSWERED);
        Window calm = new Window(0, 10_000 * MS);
        samples.setCalms(List.of(calm));
        assertThat(samples.total("read", calm).errors()).isEqualTo(1);
    }

    @Test
    void when_aStepFiresAmidAnOutage_then_itCatchesNothing_andTheNewClusterIsNamed() {
        samples.movedTo("west.main");
        samples.add("read", 2_000 * MS, 2_000 * MS, 5_500 * MS, Outcome.OK);
        samples.add("read", 4_500 * MS, 4_500 * MS, 5_500 * MS, Outcome.OK);
        samples.add("read", 5_100 * MS, 5_100 * MS, 5_500 * MS, Outcome.OK);
        samples.setCalms(List.of(new Window(0, 5_000 * MS)));
        var during = samples.totals("read").apply(new Window(5_000 * MS, 6_000 * MS));
        assertThat(during.ok()).isEqualTo(1);
        assertThat(during.virtualCluster()).isEqualTo("west.main");
    }

    @Test
    void when_anOperationOutlastsItsStep_then_itDoesNotMoveToTheNext() {
        samples.add("read", 150 * MS, 150 * MS, 700 * MS, Outcome.UNKNOWN);
        samples.setCalms(List.of(new Window(0, 100 * MS), new Window(200 * MS, 600 * MS)));
        assertThat(samples.total("read", new Window(100 * MS, 200 * MS)).errors())
                .isEqualTo(1);
        assertThat(samples.total("read", new Window(600 * MS, 800 * MS)).errors())
                .isZero();
    }

    @Test
    void when_anOperationWaitedBeforeItWasSent_then_responseIsLongerThanService() {
        samples.add("write", 0, 40 * MS, 50 * MS, Outcome.OK);
        assertThat(samples.total("write", new Window(0, 1)).response().maxNanos())
                .isGreaterThan(49 * MS);
        assertThat(samples.total("write", new Window(0, 1)).service().maxNanos())
                .isLessThan(11 * MS);
    }

    @Test
    void when_nothingEndsOkForAWhile_then_thatIsTheLongestGap() {
        for (int i = 0; i < 10; i++) {
            samples.add("read", i * 10 * MS, i * 10 * MS, (i * 10 + 1) * MS, Outcome.OK);
        }
        samples.add("read", 100 * MS, 100 * MS, 400 * MS, Outcome.FAILED);
        samples.add("read", 110 * MS, 110 * MS, 600 * MS, Outcome.OK);
        Samples.Gap gap = samples.longestGap("", new Window(0, 700 * MS));
        assertThat(gap.nanos()).isEqualTo(500 * MS);
        assertThat(gap.fromNanos()).isEqualTo(100 * MS);
    }

    @Test
    void when_nothingIsDueForAWhile_then_thatIsNoGap() {
        samples.add("read", 0, 0, 3 * MS, Outcome.OK);
        samples.add("read", 2000 * MS, 2000 * MS, 2004 * MS, Outcome.OK);
        Samples.Gap gap = samples.longestGap("", new Window(0, 4000 * MS));
        assertThat(gap.nanos()).isEqualTo(4 * MS);
        assertThat(gap.fromNanos()).isEqualTo(2000 * MS);
    }

    @Test
    void when_nothingIsDueAfterAFailure_then_theGapEndsWithIt() {
        samples.add("read", 0, 0, 1 * MS, Outcome.FAILED);
        samples.add("read", 500 * MS, 500 * MS, 501 * MS, Outcome.FAILED);
        samples.add("read", 2000 * MS, 2000 * MS, 2004 * MS, Outcome.OK);
        assertThat(samples.longestGap("", new Window(0, 4000 * MS)))
                .isEqualTo(new Samples.Gap(501 * MS, 0));
    }

    @Test
    void when_anOperationWaitsWhileOthersAreAnswered_then_theGapBeginsWithTheLastAnswer() {
        samples.add("read", 5 * MS, 5 * MS, 8 * MS, Outcome.OK);
        samples.add("read", 0, 0, 700 * MS, Outcome.OK);
        assertThat(samples.longestGap("", new Window(0, 1000 * MS)))
                .isEqualTo(new Samples.Gap(692 * MS, 8 * MS));
    }

    @Test
    void when_outcomesDiffer_then_eachIsCountedApart() {
        samples.add("write", 1, 1, 2, Outcome.OK);
        samples.add("write", 1, 1, 2, Outcome.FAILED);
        samples.add("write", 1, 1, 2, Outcome.UNKNOWN);
        assertThat(samples.total("", new Window(0, 10)).errors()).isEqualTo(2);
        assertThat(samples.total("", new Window(0, 10)).unknown()).isEqualTo(1);
        assertThat(samples.firstErrorDueAt("", new Window(0, 10))).isEqualTo(1);
    }

    @Test
    void when_aWorkloadHasManyOperations_then_eachIsCounted() {
        for (int i = 0; i < 100; i++) {
            samples.add("f" + i, i, i, i + 1, Outcome.FAILED);
        }

        assertThat(samples.total("f99", new Window(0, MS)).errors()).isEqualTo(1);
        assertThat(samples.total("", new Window(0, MS)).errors()).isEqualTo(100);
    }

    @Test
    void when_oneClientHangsAndOthersAreServedToTheEnd_then_theLoadEndsInNoOutage() {
        samples.add("read", 1_000 * MS, 1_000 * MS, 1_001 * MS, Outcome.OK);
        samples.add("read", 2_900 * MS, 2_900 * MS, 2_901 * MS, Outcome.OK);
        samples.add("read", 500 * MS, 500 * MS, 5_000 * MS, Outcome.UNANSWERED);

        assertThat(samples.endsInOutage("", new Window(0, 3_000 * MS), 0)).isFalse();
        assertThat(samples.endsInOutage("", new Window(0, 4_000 * MS), 0)).isTrue();
    }

    @Test
    void when_theLastOperationIsNotServed_then_theLoadEndsInAnOutage() {
        samples.add("read", 2_000 * MS, 2_000 * MS, 2_001 * MS, Outcome.OK);

        assertThat(endsInOutageWith(2_900 * MS, Outcome.UNANSWERED, false)).isTrue();
        assertThat(endsInOutageWith(-1, Outcome.UNANSWERED, false)).isTrue();
        assertThat(endsInOutageWith(2_900 * MS, Outcome.FAILED, true)).isTrue();
        assertThat(endsInOutageWith(2_900 * MS, Outcome.FAILED, false))
                .as("a conflict")
                .isFalse();

        samples.add("read", 2_800 * MS, 2_800 * MS, 2_801 * MS, Outcome.OK);
        samples.add("read", 500 * MS, 500 * MS, 5_000 * MS, Outcome.UNANSWERED);
        assertThat(endsInOutageWith(-1, Outcome.UNANSWERED, false))
                .as("queued at the one client that hangs")
                .isFalse();
    }

    private boolean endsInOutageWith(long sentAt, Outcome outcome, boolean wasTurnedAway) {
        Samples all = samples.copy();
        all.add(
                "read",
                2_900 * MS,
                sentAt,
                (outcome == Outcome.FAILED ? 2_901 : 5_000) * MS,
                outcome,
                RangeUse.NONE,
                new Samples.Client("", 0, wasTurnedAway));
        return all.endsInOutage("", new Window(0, 3_000 * MS), 0);
    }

    @Test
    void when_anOperationIsNeverSent_then_itIsAnErrorWithAKnownOutcome() {
        samples.add("write", 0, 0, 1_000 * MS, Outcome.UNANSWERED);
        samples.add("write", MS, -1, 1_001 * MS, Outcome.UNANSWERED);
        samples.add("write", 2 * MS, -1, 1_002 * MS, Outcome.UNANSWERED);
        samples.add("write", 1_100 * MS, 1_100 * MS, 1_101 * MS, Outcome.FAILED);

        OperationTotal total = samples.total("", new Window(0, 2_000 * MS));
        assertThat(List.of(total.errors(), total.unknown(), total.refused(), total.failed()))
                .containsExactly(4L, 1L, 1L, 3L);
        assertThat(samples.raw())
                .filteredOn(sample -> sample.outcome() == RawSample.Ending.INFO)
                .hasSize(1);
    }

    @Test
    void when_aClientIsRefusedAmidASilence_then_thinkingDoesNotExplainIt() {
        Window run = new Window(0, 3_000 * MS);
        samples.add("txn", 500 * MS, 500 * MS, 4_000 * MS, Outcome.UNANSWERED);
        assertThat(samples.endsInOutage("", run, 5_000 * MS)).isFalse();

        samples.add("txn", 1_000 * MS, -1, 4_000 * MS, Outcome.FAILED);
        assertThat(samples.endsInOutage("", run, 5_000 * MS)).isTrue();
    }

    @Test
    void when_aLoadIsOverBeforeAStretchBegins_then_itEndsInNoOutageThere() {
        samples.add("read", 0, 0, 2_000 * MS, Outcome.FAILED);
        samples.add("read", 500 * MS, 500 * MS, 9_000 * MS, Outcome.UNANSWERED);

        assertThat(samples.endsInOutage("", new Window(5_000 * MS, 3_000 * MS), 0))
                .isFalse();
    }

    @Test
    void when_aSilenceIsNoLongerThanThinking_then_oneLongTransactionMakesNoOutageOfIt() {
        samples.add("txn", 4_000 * MS, 4_000 * MS, 6_500 * MS, Outcome.OK);
        samples.add("txn", 500 * MS, 500 * MS, 11_000 * MS, Outcome.UNANSWERED);

        assertThat(samples.endsInOutage("", new Window(0, 8_000 * MS), 2_500 * MS))
                .isFalse();
        assertThat(samples.endsInOutage("", new Window(0, 10_000 * MS), 2_500 * MS))
                .isTrue();
    }
}
