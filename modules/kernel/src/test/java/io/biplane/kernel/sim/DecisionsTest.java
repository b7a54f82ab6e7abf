package io.biplane.kernel.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.base.random.Decision;
import io.biplane.base.random.Decisions;
import io.biplane.base.random.DrawOverride;
import io.biplane.base.random.DrawOverride.Exact;
import io.biplane.base.random.Latency;
import io.biplane.base.random.SimRandom;
import io.biplane.kernel.network.PacketVerdict;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

class DecisionsTest {
    private static final long MS = 1_000_000;

    private record Outcome(long digest, List<Decision> decisions, int arrived) {}

    /** A hundred messages, of which a rule drops half. */
    private static Outcome run(long seed, Decisions decisions) {
        int[] arrived = {0};
        try (Simulation simulation =
                Simulation.builder().seed(seed).decisions(decisions).build()) {
            Host n1 = simulation.addHost("n1", HostSpec.defaults());
            Host n2 = simulation.addHost("n2", HostSpec.defaults());
            n1.boot(services -> Actors.source(services, "n2"));
            n2.boot(services -> Actors.sink(services, (text, at) -> arrived[0]++));
            SimRandom random = simulation.random("fault.drop");
            simulation
                    .network()
                    .add(
                            "drop",
                            packet -> random.chance(0.5) ? PacketVerdict.DROP : PacketVerdict.PASS);
            for (int i = 0; i < 100; i++) {
                simulation.at(i * MS, () -> Actors.tell(n1, "m"));
            }
            simulation.runUntil(1_000 * MS);
            return new Outcome(
                    simulation.trace().digest(), simulation.decisions().recorded(), arrived[0]);
        }
    }

    @Test
    void when_aRecordedRunIsReplayedUnderAnotherSeed_then_itIsTheSameRun() {
        Outcome plain = run(5, Decisions.off());
        Outcome recorded = run(5, Decisions.recording(name -> true));
        assertThat(recorded.digest()).isEqualTo(plain.digest());
        assertThat(plain.decisions()).isEmpty();
        assertThat(recorded.decisions()).hasSizeGreaterThan(100);
        Outcome replayed = run(6, Decisions.replaying(name -> true, recorded.decisions()));
        assertThat(replayed).isEqualTo(recorded);
        assertThat(run(6, Decisions.off()).digest()).isNotEqualTo(plain.digest());
    }

    @Test
    void draws_are_counted_whether_they_are_recorded_or_not() {
        Decisions plain = Decisions.off();
        Decisions some = Decisions.recording(name -> name.startsWith("fault."));
        run(5, plain);
        run(5, some);
        Decisions all = Decisions.recording(name -> true);
        run(5, all);
        assertThat(plain.drawCount())
                .isEqualTo(some.drawCount())
                .isEqualTo(all.recorded().size());
    }

    @Test
    void a_draw_among_one_value_is_no_decision() {
        Decisions decisions = Decisions.off();
        SimRandom random = decisions.open(5, "network");
        Latency.uniform(7, 7).draw(random);
        assertThat(decisions.drawCount()).isZero();
        Latency.uniform(7, 8).draw(random);
        assertThat(decisions.drawCount()).isOne();
    }

    /** Taking one loss out of the list delivers exactly one message more; nothing else shifts. */
    @Test
    void when_aFaultIsEditedOutOfTheList_then_onlyThatFaultIsGone() {
        Outcome recorded = run(5, Decisions.recording(name -> true));
        List<Decision> edited = new ArrayList<>(recorded.decisions());
        for (int i = 0; i < edited.size(); i++) {
            Decision decision = edited.get(i);
            if (decision.stream().startsWith("fault.") && decision.value() == 1) {
                edited.set(i, new Decision(decision.stream(), decision.index(), 2, 0));
                break;
            }
        }
        assertThat(edited).isNotEqualTo(recorded.decisions());
        Outcome replayed = run(5, Decisions.replaying(name -> true, edited));
        assertThat(replayed.arrived()).isEqualTo(recorded.arrived() + 1);
    }

    private static List<Long> draws(Decisions decisions, String stream) {
        SimRandom random = decisions.open(5, stream);
        return Stream.generate(() -> random.nextLong(1_000)).limit(6).toList();
    }

    @Test
    void the_longest_name_gives_a_draw_its_value_and_a_numbered_override_goes_first() {
        Decisions decisions = Decisions.overriding(List.of(
                DrawOverride.ofAll("tcp", new Exact(0)),
                new DrawOverride("tcp", 1, 4, new Exact(1)),
                new DrawOverride("tcp.n1-n2", 2, 3, new Exact(2)),
                DrawOverride.ofAll("tcp.n1-n3", new Exact(3))));

        assertThat(draws(decisions, "tcp.n1-n2")).containsExactly(0L, 1L, 2L, 2L, 1L, 0L);
        assertThat(draws(decisions, "tcp.n1-n20")).containsExactly(0L, 1L, 1L, 1L, 1L, 0L);
        assertThat(draws(decisions, "tcp.n1-n3")).containsOnly(3L);
        assertThat(draws(decisions, "tcpx")).isEqualTo(draws(Decisions.off(), "tcpx"));
    }

    @Test
    void draws_count_from_the_first_at_a_time_and_a_later_override_ends_an_earlier() {
        Decisions decisions = Decisions.overriding(List.of(
                DrawOverride.ofAll("tcp", new Exact(0)),
                new DrawOverride("tcp", OptionalLong.of(45), 0, 0, new Exact(3)),
                new DrawOverride("tcp", OptionalLong.of(0), 0, 0, new Exact(1)),
                new DrawOverride("tcp", OptionalLong.of(15), 1, 9, new Exact(2))));
        SimRandom random = decisions.open(5, "tcp.n1-n2");
        List<Long> values = new ArrayList<>(List.of(random.nextLong(10)));
        long[] nowNanos = {0};
        decisions.start(() -> nowNanos[0]);

        for (; nowNanos[0] <= 60; nowNanos[0] += 10) {
            values.add(random.nextLong(10));
        }

        assertThat(values).containsExactly(0L, 1L, 0L, 0L, 2L, 2L, 3L, 0L);
    }

    @Test
    void a_value_that_cannot_come_leaves_the_seeds_and_is_remembered() {
        DrawOverride tooLarge = new DrawOverride("disk", 2, 3, new Exact(1_000));
        Decisions decisions = Decisions.overriding(List.of(tooLarge));

        assertThat(draws(decisions, "disk")).isEqualTo(draws(Decisions.off(), "disk"));
        assertThat(decisions.isTaken(tooLarge)).isFalse();
        assertThat(decisions.misfit(tooLarge).map(Decision::index)).contains(2L);
    }

    @ParameterizedTest
    @CsvSource({
        "0, 2, 0",
        "50, 2, 0",
        "100, 2, 1",
        "90, 1001, 900",
        "100, 9223372036854775807, 9223372036854775806",
        "0, 0, -9223372036854775808",
        "100, 0, 9223372036854775807"
    })
    void a_percentage_lies_between_the_least_and_the_greatest(int percent, long bound, long value) {
        assertThat(new DrawOverride.Percent(percent).below(bound)).hasValue(value);
    }

    @Test
    void when_streamsHaveDifferentNames_then_aDrawInOneDoesNotShiftTheOther() {
        Simulation one = Simulation.builder().seed(9).build();
        Simulation other = Simulation.builder().seed(9).build();
        other.random("a").nextLong();
        assertThat(other.random("b").nextLong()).isEqualTo(one.random("b").nextLong());
        assertThat(one.random("a")).isSameAs(one.random("a"));
        SimRandom renamed = new SimRandom(9, "c");
        assertThat(renamed.nextLong()).isNotEqualTo(new SimRandom(9, "d").nextLong());
    }

    /**
     * Values from a second implementation of SplitMix64 and xoshiro256++ (in Python): recorded
     * seeds depend on them.
     */
    @Test
    void when_theAlgorithmIsUnchanged_then_aKnownSeedGivesKnownNumbers() {
        SimRandom random = new SimRandom(42, "golden");
        assertThat(List.of(random.nextLong(100), random.nextLong(100), random.nextLong(100)))
                .containsExactly(59L, 99L, 36L);
    }
}
