package io.biplane.recovery.ingestion;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.id.TenantId;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.feed.Frontier;
import io.biplane.kv.keys.TenantKeys;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.List;

/** The times of a stream. Source: docs/reference/cockroachdb-replication.md §4. */
class IngestionStateTest {
    private static final Span FIRST = TenantKeys.span(new TenantId(3));
    private static final Span SECOND = TenantKeys.span(new TenantId(5));
    private static final IngestionPlan PLAN = new IngestionPlan(
            new TenantId(4),
            "postgresql://u:hush@h",
            "main",
            "c",
            new TenantId(3),
            7,
            Timestamp.of(100),
            false,
            2);
    private static final IngestionState SCANNING = IngestionState.initial(
                    PLAN, List.of(FIRST, SECOND), Duration.ofNanos(50))
            .withPhase(Phase.INITIAL_SCAN);

    private static Frontier at(long first, long second) {
        return new Frontier(List.of(
                new Frontier.Entry(FIRST, Timestamp.of(first)),
                new Frontier.Entry(SECOND, Timestamp.of(second))));
    }

    @Test
    void when_oneSpanIsNotScanned_then_thereIsNoReplicatedTime() {
        IngestionState state = SCANNING.advancedTo(at(300, 0));

        assertThat(state.replicatedTime()).isEqualTo(Timestamp.ZERO);
        assertThat(state.phase()).isEqualTo(Phase.INITIAL_SCAN);
        assertThat(state.advancedTo(at(300, 100)).phase()).isEqualTo(Phase.REPLICATING);
    }

    @Test
    void when_theStreamAdvances_then_theRetainedTimeTrailsItAndNeverFallsOrPassesTheFailoverTime() {
        IngestionState state = SCANNING.advancedTo(at(300, 200));

        assertThat(SCANNING.advancedTo(at(120, 120)).retainedTime()).isEqualTo(PLAN.start());
        assertThat(state.retainedTime()).isEqualTo(Timestamp.of(150));
        assertThat(state.withRetention(Duration.ofHours(1))
                        .advancedTo(at(300, 300))
                        .retainedTime())
                .isEqualTo(Timestamp.of(150));
        assertThat(state.withFailoverTime(Timestamp.of(160))
                        .advancedTo(at(900, 900))
                        .retainedTime())
                .isEqualTo(Timestamp.of(160));
    }

    @Test
    void when_theyAreStored_then_planAndStateComeBackEqual() {
        IngestionState state = SCANNING.advancedTo(at(300, 200))
                .withFailoverTime(Timestamp.of(250))
                .withSourceAddresses(List.of("a", "b"))
                .withError("lost");

        assertThat(IngestionState.decode(state.encode())).isEqualTo(state);
        assertThat(IngestionPlan.decode(PLAN.encode())).isEqualTo(PLAN);
        assertThat(PLAN.toString()).doesNotContain("hush");
    }
}
