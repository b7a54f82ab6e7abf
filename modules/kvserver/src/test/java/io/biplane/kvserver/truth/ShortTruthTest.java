package io.biplane.kvserver.truth;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.raft.truth.Truth;
import io.biplane.raft.truth.TruthOptions;
import io.biplane.raft.truth.TruthReport;

import org.junit.jupiter.api.Test;

/**
 * Every table of {@code biplane truth}, with few trials. Tolerances grow with the sampling error.
 */
class ShortTruthTest {
    @Test
    void when_everyTableIsSampled_then_everyGateHolds() {
        TruthOptions few =
                TruthOptions.defaults().with(new TruthOptions.Sizes(300, 200, 200, 200, 10));
        TruthReport report = Truth.run(few, StackTruth.tables(few), Truth.Progress.SILENT);
        assertThat(report.failures()).as(report.render()).isEmpty();
        assertThat(report.rows()).hasSizeGreaterThan(200);
    }
}
