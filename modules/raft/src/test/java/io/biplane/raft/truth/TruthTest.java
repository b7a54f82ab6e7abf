package io.biplane.raft.truth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.biplane.raft.config.Features;
import io.biplane.raft.config.PlantedBug;
import io.biplane.raft.truth.TrialSetup.Delays;
import io.biplane.raft.truth.TrialSetup.Group;
import io.biplane.raft.truth.TruthReport.Comparison;
import io.biplane.raft.truth.TruthReport.Row;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/** The truth gates hold for the honest core, and fail for the bug they are there to find. */
class TruthTest {
    @Test
    void when_theCoreIsHonest_then_publishedElectionTimesComeOut() {
        TruthReport report = Truth.runElections(TruthOptions.defaults());
        assertThat(report.failures()).as(report.render()).isEmpty();
        assertThat(report.rows().stream().filter(Row::isGate)).hasSize(15);
    }

    @Test
    void when_grantingAVoteDoesNotRestartTheTimer_then_theGateFails() {
        TruthReport report = Truth.runElections(
                TruthOptions.defaults().with(PlantedBug.NO_TIMER_RESET_ON_GRANTED_VOTE));
        assertThat(report.passed()).isFalse();
        // The independent re-run of the mutant, docs/reference/ground-truth.md T1: not just any
        // failure, but this one.
        assertThat(measured(report, "0 of 5 down, mean")).isCloseTo(423.1, within(4.0));
        assertThat(measured(report, "1 of 5 down, mean")).isCloseTo(444.2, within(4.0));
        assertThat(measured(report, "2 of 5 down, mean")).isCloseTo(501.2, within(5.0));
        assertThat(measured(report, "2 of 5 down, p75")).isCloseTo(558, within(8.0));
        assertThat(measured(report, "0 of 5 down, p99")).isCloseTo(598, within(15.0));
    }

    private static double measured(TruthReport report, String name) {
        return report.rows().stream()
                .filter(row -> row.name().equals(name))
                .findFirst()
                .orElseThrow()
                .measured();
    }

    /** Enough to find each bug, and little enough for every build. */
    private static final TruthOptions SAMPLED =
            TruthOptions.defaults().with(new TruthOptions.Sizes(1_000, 400, 400, 600, 10));

    // Each bug, the cell that is there to see it, and a row that must be out of tolerance.
    @ParameterizedTest
    @CsvSource({
        "HIGHER_TERM_RESTARTS_TIMER,  'T1 2 of 5 down, logs differ',           mean",
        "HIGHER_TERM_RESTARTS_TIMER,  'T1 0 of 5 down, logs differ',           distance",
        "VOTE_WITHOUT_LOG_CHECK,      'T1 0 of 5 down, logs differ',           whole log",
        "VOTE_WITHOUT_LOG_CHECK,      'T1 2 of 5 down, pre-vote, logs differ', whole log",
        "NO_TIMER_RESET_ON_HEARTBEAT, 'T5 leader dies, bare n=3',              stands",
        "NO_TIMER_RESET_ON_HEARTBEAT, 'T5 leader dies, shipped n=5',           distance",
        "REQUEST_VOTES_BEFORE_WRITE,  'T2 attempts n=3 down=1 l=0.05 d=0.20',  split votes",
        "REQUEST_VOTES_BEFORE_WRITE,  'T2 attempts n=5 down=2 l=0.05 d=0.20',  mean",
        "CANDIDATE_KEEPS_TIMEOUT,     'T2 mean election, whole n=7 down=3 R=8', R=8",
        "CANDIDATE_KEEPS_TIMEOUT,     'T1 2 of 5 down',                        p99",
        "RETRY_LOST_ELECTION_AT_ONCE, 'T2 mean election, whole n=5 down=1 R=4', R=4",
        "RETRY_LOST_ELECTION_AT_ONCE, 'T1 0 of 5 down',                        p50",
    })
    void when_anElectionBugIsPlanted_then_theRowThatSeesItIsRed(
            PlantedBug bug, String cell, String row) {
        assertThat(failures(cell, SAMPLED)).isEmpty();
        assertThat(failures(cell, SAMPLED.with(bug))).anyMatch(name -> name.contains(row));
    }

    /** Names of a cell's rows that are out of tolerance. */
    private static List<String> failures(String cell, TruthOptions options) {
        TruthTable.Cell found = Truth.tables(options).stream()
                .flatMap(table -> table.cells().stream())
                .filter(each -> each.name().equals(cell))
                .findFirst()
                .orElseThrow();
        TruthTable alone = new TruthTable(List.of(found), List.of());
        return Truth.run(options, List.of(alone), Truth.Progress.SILENT).failures().stream()
                .map(Row::name)
                .toList();
    }

    // In lock step for ever: without a cap this test would not end.
    @Test
    void when_anElectionHasNoEnd_then_itIsGivenUpAndFailsItsRowEvenIfThatIsNoGate() {
        TrialSetup setup = ClosedForms.setup(
                new Group(5, 1, false),
                Delays.fixed(ClosedForms.UNIT / 4, 0),
                Features.BARE,
                PlantedBug.RETRY_LOST_ELECTION_AT_ONCE);
        SeededRandom random = new SeededRandom(1);
        Batch batch = Batch.of(
                1_000, () -> ElectionTrial.run(setup, random).isElected() ? 1 : Batch.ENDLESS);
        assertThat(batch.isEndless()).isTrue();
        Row shown = new Row("T2", "shown", "l", new Comparison(batch.mean(), 1), 1, false);
        TruthReport report = new TruthReport(SAMPLED, List.of(shown), List.of());
        assertThat(report.passed()).isFalse();
        assertThat(report.render())
                .contains("FAIL: a trial did not end")
                .endsWith("FAIL: 0 of 0 gate rows within tolerance\n");
    }

    // The second implementation is no better than what it is compared with: the re-run that
    // docs/reference/ground-truth.md T1 gives beside the published curves, at four standard errors
    // of its 40,000.
    @ParameterizedTest
    @CsvSource({"0, 428.4, 409, 445, 488", "1, 468.3, 423, 472, 564", "2, 619.9, 464, 788, 1017"})
    void when_electionsAreRunBySecondImplementation_then_publishedTimesComeOut(
            int failed, double mean, double p50, double p75, double p90) {
        TrialSetup setup =
                WanElections.setup(new Group(5, failed, false), Features.BARE, PlantedBug.NONE);
        SeededRandom random = new SeededRandom(5);
        Batch millis = Batch.of(20_000, () -> PlainElections.nanos(setup, random) / 1e6);
        assertThat(millis.mean()).isCloseTo(mean, within(6 * millis.standardError()));
        assertThat(millis.quantile(0.5)).isCloseTo(p50, within(p50 * 0.02));
        assertThat(millis.quantile(0.75)).isCloseTo(p75, within(p75 * 0.03));
        assertThat(millis.quantile(0.9)).isCloseTo(p90, within(p90 * 0.05));
    }

    // One follower, timeouts U(2, 4), signs of life each 1: M − φ is a trapezoid over [1, 4].
    @ParameterizedTest
    @CsvSource({"1, 0", "1.5, 0.0625", "2, 0.25", "2.5, 0.5", "3, 0.75", "4, 1"})
    void when_oneTimerRuns_then_silenceIsNoticedByTheTrapezoid(double t, double share) {
        var firstTimeout = SilenceDistribution.firstTimeout(1, 2, 4);
        SilenceDistribution silence = new SilenceDistribution(firstTimeout, 2, 4, 1);
        assertThat(silence.upTo(t)).isCloseTo(share, within(1e-6));
        assertThat(silence.mean()).isCloseTo(2.5, within(1e-6));
    }

    // The mean of the first of s timeouts is 1/(s + 1) into the range
    // (docs/reference/ground-truth.md T2).
    @ParameterizedTest
    @CsvSource({"1, 0.5", "2, 0.3333333", "4, 0.2"})
    void when_severalTimersRun_then_theFirstIsOneOverSPlusOneIntoTheRange(int s, double mean) {
        var firstTimeout = SilenceDistribution.firstTimeout(s, 0, 1);
        SilenceDistribution silence = new SilenceDistribution(firstTimeout, 0, 1, 0.1);
        assertThat(silence.mean()).isCloseTo(mean - 0.05, within(1e-6));
    }

    // U(0, 0.1) + U(0, 2): mean 1.05, and half of it below that.
    @Test
    void when_twoWaitsFollowEachOther_then_theirDistributionIsTheSums() {
        var waits = SilenceDistribution.firstOfTwoWaits(1, 0.1, 2);
        assertThat(waits.applyAsDouble(1.05)).isCloseTo(0.5, within(1e-9));
        assertThat(waits.applyAsDouble(0.1)).isCloseTo(0.025, within(1e-9));
        assertThat(waits.applyAsDouble(2)).isCloseTo(0.975, within(1e-9));
        assertThat(waits.applyAsDouble(2.1)).isEqualTo(1);
        assertThat(new SilenceDistribution(waits, 0, 2.1, 1).mean()).isCloseTo(0.55, within(1e-6));
    }

    // One wait U(0, 0.1) that all share, then the first of two U(0, 2): mean 0.05 + 2/3.
    @Test
    void when_aSharedWaitPrecedesTheFirstOfSeveral_then_theirMeansAddUp() {
        var waits = SilenceDistribution.sharedThenFirst(2, 0.1, 2);
        assertThat(waits.applyAsDouble(0)).isZero();
        assertThat(waits.applyAsDouble(2.1)).isCloseTo(1, within(1e-9));
        assertThat(new SilenceDistribution(waits, 0, 2.1, 1).mean())
                .isCloseTo(0.05 + 2.0 / 3 - 0.5, within(1e-6));
    }

    @Test
    @Tag("slow")
    void when_theSeedIsTheSame_then_theReportIsTheSameAndEveryGateHolds() {
        TruthOptions few = new TruthOptions(
                7, new TruthOptions.Sizes(300, 200, 200, 200, 10), PlantedBug.NONE);
        TruthReport report = Truth.run(few);
        assertThat(report.render()).isEqualTo(Truth.run(few).render());
        assertThat(report.failures()).as(report.render()).isEmpty();
    }

    @Tag("nightly")
    @Test
    void when_everythingIsMeasured_then_everyGateHolds() {
        TruthReport report = Truth.run(TruthOptions.defaults());
        assertThat(report.failures()).as(report.render()).isEmpty();
    }

    // The dissertation's table of split votes: cluster, down, latency, rate.
    @ParameterizedTest
    @CsvSource({
        "3, 1, 0.01, 0.0199",
        "3, 1, 0.5, 0.7500",
        "5, 1, 0.01, 0.0006",
        "5, 1, 0.1, 0.0523",
        "5, 1, 0.2, 0.1808",
        "5, 2, 0.05, 0.1426",
        "5, 2, 0.5, 0.8750",
        "7, 3, 0.1, 0.3439",
        "9, 2, 0.2, 0.1480",
        "9, 4, 0.5, 0.9688",
    })
    void when_theSplitFormulaIsEvaluated_then_theTableComesOut(
            int servers, int failed, double latency, double expected) {
        assertThat(ClosedForms.splitRate(servers, servers - failed, latency))
                .isCloseTo(expected, within(0.00006));
    }

    // The table of mean election times in latencies: cluster, down, range, time.
    @ParameterizedTest
    @CsvSource({
        "3, 1, 4, 11.26",
        "3, 1, 20, 26.66",
        "5, 1, 10, 12.22",
        "5, 2, 5, 13.91",
        "7, 3, 8, 17.08",
        "9, 4, 4, 23.88",
        "9, 4, 20, 27.45",
    })
    void when_theTimeFormulaIsEvaluated_then_theTableComesOut(
            int servers, int failed, int range, double expected) {
        assertThat(ClosedForms.meanElection(servers, servers - failed, 1.0 / range) * range)
                .isCloseTo(expected, within(0.006));
    }
}
