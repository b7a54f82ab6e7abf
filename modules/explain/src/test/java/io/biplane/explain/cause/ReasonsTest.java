package io.biplane.explain.cause;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.explain.path.Losses;
import io.biplane.testbed.change.TestbedChange;
import io.biplane.testbed.detail.Cause;
import io.biplane.testbed.detail.OperationPath;
import io.biplane.testbed.detail.OperationPath.Part;
import io.biplane.testbed.detail.RawSample;
import io.biplane.testbed.result.FaultWindow;
import io.biplane.testbed.result.FaultWindow.Action;
import io.biplane.testbed.result.FaultWindow.Subject;
import io.biplane.testbed.result.Lane;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Reasons that no small scenario shows for itself. */
class ReasonsTest {
    private static final long SECOND = 1_000_000_000L;
    private static final long END = 20 * SECOND;

    private final RunFacts facts = new RunFacts(Map.of());

    private static Lane lane(Lane.Kind kind, String subject, Lane.Segment... segments) {
        return new Lane(kind, subject, List.of(segments));
    }

    private static Lane.Segment held(String by, long fromSeconds, long untilSeconds) {
        return new Lane.Segment(by, "epoch", fromSeconds * SECOND, untilSeconds * SECOND);
    }

    /** A read on n1 that looked for its range from 2 s to 7 s. */
    private static OperationPath lookup() {
        return new OperationPath(
                1,
                "kv-1",
                new RawSample("kv", "read", 2 * SECOND, 5 * SECOND, RawSample.Ending.OK),
                "",
                List.of(new OperationPath.Step(
                        Part.ROUTE, "n1", "", 2 * SECOND, 7 * SECOND, true, List.of())),
                List.of(),
                List.of());
    }

    private List<String> reasons(Lane meta) {
        List<Lane> lanes = Stream.concat(
                        Stream.of(meta, lane(Lane.Kind.LEASE, "main.kv/1", held("n1", 0, 20))),
                        Stream.of("n1", "n2", "n3")
                                .map(node -> lane(Lane.Kind.NODE, node, held("LIVE", 0, 20))))
                .toList();
        FaultWindow killed = new FaultWindow(
                "crash",
                new Action("kill", true, false, Subject.NODE),
                "kill n2",
                List.of(List.of("n2")),
                true,
                2 * SECOND,
                OptionalLong.empty(),
                OptionalLong.empty());
        Troubles troubles = new Troubles(facts, new Losses(), List.of(killed), lanes, new Voters());
        return new Reasons(troubles, END).of(lookup()).stream().map(Cause::text).toList();
    }

    @Test
    void when_nobodyServesTheMetaRange_then_aLookupWaitsForWhoTakesItOver() {
        facts.change(2 * SECOND, "n2", new TestbedChange.FaultHappened("host.kill", ""));
        assertThat(reasons(
                        lane(Lane.Kind.LEASE, "system.meta", held("n2", 0, 2), held("n3", 7, 20))))
                .containsExactly(
                        "where the range is had to be looked up in system.meta",
                        "nobody could serve system.meta from 2.0 s to 7.0 s",
                        "n2, which held its lease, was killed at 2.0 s",
                        "the cause was the step \"kill n2\" at 2.0 s",
                        "n3 took over at 7.0 s");
    }

    @Test
    void when_theMetaRangesHolderIsPaused_then_aLookupWaitsForIt() {
        facts.change(2 * SECOND, "n3", new TestbedChange.FaultHappened("host.pause", ""));
        assertThat(reasons(lane(Lane.Kind.LEASE, "system.meta", held("n3", 0, 20))))
                .containsExactly(
                        "where the range is had to be looked up in system.meta",
                        "requests waited for the processors of n3",
                        "it stood still from 2.0 s on");
    }

    /** A write of n2's client: it waited for a lease from 2 s on, and for a disk from 8 s on. */
    private static OperationPath write() {
        return new OperationPath(
                1,
                "kv-1",
                new RawSample("kv", "write", 2 * SECOND, 12 * SECOND, RawSample.Ending.OK),
                "",
                List.of(step(Part.LEASE, "main.kv/1", 2, 8), step(Part.SYNC, "main.kv/1", 8, 12)),
                List.of(),
                List.of());
    }

    private static OperationPath.Step step(Part part, String about, long from, long until) {
        return new OperationPath.Step(
                part, "n2", about, from * SECOND, until * SECOND, true, List.of());
    }

    private List<String> within(OperationPath path, long from, long until, Lane.Segment... held) {
        Troubles troubles = new Troubles(
                facts,
                new Losses(),
                List.of(),
                List.of(lane(Lane.Kind.LEASE, "main.kv/1", held)),
                new Voters());
        return new Reasons(troubles, END)
                .within(path, from * SECOND, until * SECOND).stream()
                        .map(Cause::text)
                        .toList();
    }

    @Test
    void when_aCauseWasOverBeforeAnOutage_then_itIsNoneOfIt() {
        Lane.Segment[] held = {held("n1", 0, 2), held("n2", 8, 20)};
        assertThat(within(write(), 9, 12, held))
                .containsExactly("writes waited for the disk of n2");
        assertThat(within(write(), 2, 12, held))
                .as("both, in turn")
                .containsExactly(
                        "nobody could serve main.kv/1 from 2.0 s to 8.0 s",
                        "n1's liveness record ran out at 2.0 s, and its lease with it",
                        "n2 took over at 8.0 s",
                        "writes waited for the disk of n2");
    }

    @Test
    void when_aProcessRunsAgain_then_itsEndIsNoReasonForItsNextLeaseToEnd() {
        facts.change(0, "n1", new TestbedChange.FaultHappened("host.kill", ""));
        facts.change(SECOND, "n1", new TestbedChange.FaultHappened("host.boot", ""));
        assertThat(within(write(), 2, 8, held("n1", 1, 2), held("n2", 8, 20)))
                .contains("n1's liveness record ran out at 2.0 s, and its lease with it");
    }
}
