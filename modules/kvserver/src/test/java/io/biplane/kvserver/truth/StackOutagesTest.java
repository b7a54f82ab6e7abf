package io.biplane.kvserver.truth;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.kvserver.truth.StackCluster.Outage;
import io.biplane.raft.truth.Truth;
import io.biplane.raft.truth.TruthOptions;
import io.biplane.raft.truth.TruthReport;
import io.biplane.raft.truth.TruthReport.Row;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A leaseholder's death lasts as long as phases and timers say, and the rows can fail. */
class StackOutagesTest {
    private static final TruthOptions SOME = TruthOptions.defaults()
            .with(new TruthOptions.Sizes(20_000, 10_000, 10_000, 10_000, 60));

    private static TruthReport measure(boolean drawsPhases) {
        return Truth.run(
                SOME, List.of(StackOutages.table(SOME, drawsPhases)), Truth.Progress.SILENT);
    }

    @Test
    @Tag("slow")
    void when_phasesAreDrawn_then_outagesAreSpreadAsClosedFormsSay() {
        TruthReport report = measure(true);
        assertThat(report.failures()).as(report.render()).isEmpty();
    }

    // All liveness heartbeats are of one age then, whatever the seed.
    @Test
    @Tag("slow")
    void when_allNodesAreInStep_then_theDistributionIsFoundWrong() {
        assertThat(measure(false).failures().stream().map(Row::name))
                .contains("outage, epoch lease, distance");
    }

    /** Failed rows of 150 outages under a leader lease, of which the first few are given. */
    private static List<String> failuresWith(int count, double seconds, int splitVotes) {
        List<Outage> outages = new ArrayList<>(
                Collections.nCopies(count, new Outage(Math.round(seconds * 1e9), splitVotes)));
        // The quantiles of the closed form, by a scan in steps of 1 ms.
        long millis = 0;
        for (int i = count; i < 150; i++) {
            while (StackOutages.LEADER.outage().applyAsDouble(millis / 1e3) < (i + 0.5) / 150) {
                millis++;
            }
            outages.add(new Outage(millis * 1_000_000, 0));
        }
        return StackOutages.rows(StackOutages.LEADER, outages).stream()
                .filter(Row::isFailure)
                .map(row -> row.name().replace("outage, leader lease, ", ""))
                .toList();
    }

    @Test
    void when_anOutageIsLong_then_onlyASplitVoteExcusesIt() {
        assertThat(failuresWith(1, 6.08, 1)).isEmpty();
        assertThat(failuresWith(1, 6.08, 0)).contains("longest");
    }

    @Test
    void when_splitVotesTakeTooLongOrAreTooMany_then_theirRowsFail() {
        assertThat(failuresWith(1, 9.2, 1)).containsExactly("longest less splits");
        assertThat(failuresWith(8, 6.08, 1)).containsExactly("split votes");
    }

    @Test
    void when_anOutageNeverEnds_then_everyRowFails() {
        assertThat(StackOutages.rows(StackOutages.LEADER, List.of()))
                .hasSize(5)
                .allMatch(Row::isFailure);
    }
}
