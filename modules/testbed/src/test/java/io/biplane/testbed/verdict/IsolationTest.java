package io.biplane.testbed.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.testbed.history.HistoryEvent;
import io.biplane.testbed.history.HistoryEvent.Type;
import io.biplane.testbed.result.Outcome;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/** What the two checks of an append load tell apart. */
class IsolationTest {
    private final List<HistoryEvent> events = new ArrayList<>();

    private void event(long process, Type type, List<?>... steps) {
        long at = events.size();
        events.add(new HistoryEvent(
                at, process, type, "txn", List.of((Object[]) steps), "n1", "main", "a", "", at));
    }

    private static List<?> asked(long list) {
        return List.of("r", list);
    }

    private static List<?> read(long list, String... elements) {
        return List.of("r", list, List.of((Object[]) elements));
    }

    private static List<?> append(long list, String element) {
        return List.of("append", list, element);
    }

    private void skew() {
        event(0, Type.INVOKE, asked(1), append(2, "a"));
        event(1, Type.INVOKE, asked(2), append(1, "b"));
        event(0, Type.OK, read(1), append(2, "a"));
        event(1, Type.OK, read(2), append(1, "b"));
        event(2, Type.INVOKE, asked(1), asked(2));
        event(2, Type.OK, read(1, "b"), read(2, "a"));
    }

    @Test
    void when_eachOfTwoWritesWhatTheOtherHasRead_then_theyAreNotSerializable() {
        skew();

        Finding finding = Isolation.serializable(events);
        assertThat(finding.outcome()).isEqualTo(Outcome.BROKEN);
        assertThat(finding.detail()).startsWith("G2-item: ").doesNotContain("\n");
        assertThat(finding.witnesses()).containsExactly(events.get(0), events.get(1));
        assertThat(finding.atNanos()).hasValue(3);
        // Each list alone is as it should be.
        assertThat(Isolation.linearizable(events).outcome()).isEqualTo(Outcome.HELD);
    }

    @Test
    void when_aReadIsOlderThanAnAcknowledgedAppend_then_itsListIsNotLinearizable() {
        event(0, Type.INVOKE, append(1, "a"));
        event(0, Type.OK, append(1, "a"));
        event(1, Type.INVOKE, asked(1), asked(2));
        event(1, Type.OK, read(1), read(2));
        event(1, Type.INVOKE, asked(1));
        event(1, Type.OK, read(1, "a"));

        assertThat(Isolation.serializable(events).outcome()).isEqualTo(Outcome.HELD);
        Finding finding = Isolation.linearizable(events);
        assertThat(finding.outcome()).isEqualTo(Outcome.BROKEN);
        assertThat(finding.detail()).startsWith("list 1 alone: G-single-realtime: ");
        assertThat(finding.witnesses()).contains(events.get(0), events.get(2));
    }

    /** A read of what was aborted is worse than write skew, and comes later here. */
    @Test
    void when_thereAreSeveralAnomalies_then_theEarliestIsTold() {
        skew();
        readWhatWasAborted(3);

        Finding finding = Isolation.serializable(events);
        assertThat(finding.detail()).startsWith("G2-item: ");
        assertThat(finding.atNanos()).hasValue(3);
    }

    /** Until the writer is told that it has failed, the reader may have been right. */
    @Test
    void when_severalListsAreWrong_then_theOneThatWasFirstIsTold() {
        event(0, Type.INVOKE, asked(1));
        event(0, Type.OK, read(1));
        readWhatWasAborted(2);
        readWhatWasAborted(1);

        Finding finding = Isolation.linearizable(events);
        assertThat(finding.detail()).startsWith("list 2 alone: G1a: ");
        assertThat(finding.atNanos()).hasValue(5);
        assertThat(finding.signature()).isEqualTo("G1a");
    }

    private void readWhatWasAborted(long list) {
        event(0, Type.INVOKE, append(list, "x"));
        event(1, Type.INVOKE, asked(list));
        event(1, Type.OK, read(list, "x"));
        event(0, Type.FAIL, append(list, "x"));
    }

    @Test
    void when_readsAreNotChecked_then_skewAndLostUpdatesHaveOneSignature() {
        skew();
        Finding skew = Isolation.serializable(events);
        events.clear();
        event(0, Type.INVOKE, asked(1), append(1, "a"));
        event(1, Type.INVOKE, asked(1), append(1, "b"));
        event(0, Type.OK, read(1), append(1, "a"));
        event(1, Type.OK, read(1), append(1, "b"));

        Finding lost = Isolation.serializable(events);
        assertThat(lost.detail()).startsWith("lost-update: ");
        assertThat(lost.signature())
                .isEqualTo(skew.signature())
                .isEqualTo("transactions fit no order");
    }

    @Test
    void when_nothingWasRead_then_nobodyKnows() {
        event(0, Type.INVOKE, append(1, "a"));
        event(0, Type.OK, append(1, "a"));
        event(1, Type.INVOKE, asked(1));
        event(1, Type.FAIL, asked(1));

        assertThat(Isolation.serializable(events).outcome()).isEqualTo(Outcome.UNKNOWN);
        assertThat(Isolation.linearizable(events).outcome()).isEqualTo(Outcome.UNKNOWN);
    }
}
