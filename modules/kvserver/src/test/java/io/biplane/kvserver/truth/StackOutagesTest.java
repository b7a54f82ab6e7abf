package io.biplane.kvserver.truth;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.raft.truth.Truth;
import io.biplane.raft.truth.TruthOptions;
import io.biplane.raft.truth.TruthReport;
import io.biplane.raft.truth.TruthReport.Row;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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
}
