package io.biplane.kernel.sim;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;

import io.biplane.base.random.Latency;
import io.biplane.kernel.host.ConnectionPolicy;
import io.biplane.kernel.host.ConnectionTimeouts;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.host.WireMessage;
import io.biplane.kernel.network.LinkSpec;
import io.biplane.kernel.network.PacketVerdict;
import io.biplane.kernel.wire.WireCodecs;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** What becomes of messages when packets are lost. */
class TcpTest {
    private static final long MS = 1_000_000;
    private static final long SECONDS = 1_000 * MS;

    /** How long the processes hold on to each other. */
    private static final ConnectionTimeouts PATIENCE =
            new ConnectionTimeouts(4 * SECONDS, 10 * SECONDS);

    private final Simulation simulation = Simulation.builder().seed(11).build();
    private final Host n1 = simulation.addHost("n1", HostSpec.defaults());
    private final Host n2 = simulation.addHost("n2", HostSpec.defaults());
    private final List<String> arrived = new ArrayList<>();
    private final List<Long> atMillis = new ArrayList<>();
    /** Who was told that a peer is gone, and when. */
    private final List<String> told = new ArrayList<>();

    TcpTest() {
        simulation.network().everywhere(LinkSpec.of(Latency.fixed(5 * MS)));
        n1.boot(services -> peer(services, "n2"));
        n2.boot(services -> peer(services, "n1"));
        Actors.tell(n1, "hello");
        simulation.runUntil(100 * MS);
        arrived.clear();
        atMillis.clear();
    }

    /** Sends what it is told, and notes what it hears. */
    private Behavior<Object> peer(HostServices services, String other) {
        return Behaviors.setup(context -> {
            services.transport().policy(new Open());
            services.transport()
                    .bind("in", context.messageAdapter(Actors.Text.class, text -> (Object) text));
            services.transport()
                    .onPeerLost(context.messageAdapter(
                            io.biplane.kernel.host.Transport.PeerLost.class,
                            lost -> (Object) lost));
            return Behaviors.receiveMessage(message -> {
                long now = simulation.nowNanos() / MS;
                if (message instanceof Actors.Text text) {
                    arrived.add(text.text());
                    atMillis.add(now);
                } else if (message instanceof String text) {
                    services.transport().send(other, "in", new Actors.Text(text));
                } else {
                    told.add(services.hostName() + "@" + now);
                }
                return Behaviors.same();
            });
        });
    }

    /** Speaks with everybody, but not for ever. */
    private static final class Open implements ConnectionPolicy {
        @Override
        public WireMessage handshake(String host) {
            return new Actors.Text("I");
        }

        @Override
        public Optional<WireMessage> refusal(String host, WireMessage handshake) {
            return Optional.empty();
        }

        @Override
        public void refused(String host, WireMessage refusal) {}

        @Override
        public ConnectionTimeouts timeouts() {
            return PATIENCE;
        }
    }

    private void sendAt(long atMs, String text) {
        simulation.at(atMs * MS, () -> Actors.tell(n1, text));
    }

    @Test
    void when_packetsAreHeldAndLetGo_then_allArriveAtOnceAndInOrder_andNotWhenTcpWouldTryAgain() {
        simulation.at(
                1_000 * MS,
                () -> simulation.network().hold(List.of("n1"), List.of("n2")).until(4_000 * MS));
        IntStream.range(0, 20).forEach(i -> sendAt(1_100 + 100 * i, "m" + i));
        simulation.runUntil(9 * SECONDS);
        assertThat(arrived)
                .containsExactlyElementsOf(
                        IntStream.range(0, 20).mapToObj(i -> "m" + i).toList());
        assertThat(atMillis).allMatch(at -> at == 4_005);
        assertThat(told).isEmpty();
    }

    /** Six ways of 650 ms are less than the 4 s of a dial, six of 700 ms are more. */
    @ParameterizedTest
    @CsvSource({"650, 1", "700, 0"})
    void when_aLinkIsSlow_then_aConnectionIsMadeOnlyIfThreeRoundTripsFitIntoItsTime(
            long delayMs, int arrivals) {
        simulation.network().delay(List.of("n1"), List.of("n2"), delayMs * MS);
        sendAt(1_000, "over the one that stands");
        simulation.at(3_000 * MS, n2::kill);
        simulation.at(4_000 * MS, () -> n2.boot(services -> peer(services, "n1")));
        sendAt(5_000, "over a new one");
        simulation.runUntil(20 * SECONDS);
        assertThat(arrived).startsWith("over the one that stands").hasSize(1 + arrivals);
        assertThat(told.contains("n1@9000")).isEqualTo(arrivals == 0);
    }

    @Test
    void when_oneWayOfADialIsSlow_then_thereIsTimeForTheOthers() {
        long[] next = {900 * MS};
        simulation.at(3_000 * MS, n2::kill);
        simulation.at(4_000 * MS, () -> n2.boot(services -> peer(services, "n1")));
        simulation.at(
                4_500 * MS,
                () -> simulation.network().add("spike", packet -> {
                    long nanos = next[0];
                    next[0] = MS;
                    return new PacketVerdict.Delay(nanos, true);
                }));
        sendAt(5_000, "late");
        simulation.runUntil(20 * SECONDS);
        assertThat(atMillis).containsExactly(5_905L);
    }

    /** The six ways of the first attempt are slow, all later ones fast. */
    @Test
    void when_aDialHasFailedByItsDraws_then_onlyTheNextAttemptDrawsOthers() {
        int[] ways = {0};
        simulation.at(3_000 * MS, n2::kill);
        simulation.at(4_000 * MS, () -> n2.boot(services -> peer(services, "n1")));
        simulation.at(
                4_500 * MS,
                () -> simulation
                        .network()
                        .add(
                                "spell",
                                packet -> new PacketVerdict.Delay(
                                        ways[0]++ < 6 ? 900 * MS : MS, true)));
        sendAt(5_000, "late");
        simulation.runUntil(20 * SECONDS);
        assertThat(atMillis).containsExactly(6_905L);
    }

    /** Both ends take it for standing; the one that sends finds out after its own time. */
    @Test
    void when_aFirewallForgetsTheConnection_then_whatIsSentVanishes_untilThereIsANewOne() {
        forgetAt(1_000);
        sendAt(2_000, "lost");
        sendAt(12_500, "over the next one");
        simulation.runUntil(20 * SECONDS);
        assertThat(arrived).containsExactly("over the next one");
        assertThat(atMillis).containsExactly(12_505L);
        assertThat(told).containsExactly("n1@12000", "n2@12505");
    }

    private void forgetAt(long atMs) {
        simulation.at(
                atMs * MS,
                () -> simulation.network().forgetConnections(List.of("n1"), List.of("n2")));
    }

    @Test
    void when_aProcessDiesBehindAForgottenConnection_then_itsResetVanishesToo() {
        forgetAt(1_000);
        simulation.at(2_000 * MS, n2::kill);
        sendAt(3_000, "lost");
        simulation.runUntil(20 * SECONDS);
        assertThat(told).containsExactly("n1@13000");
    }

    @Test
    void when_noConnectionStands_then_aFirewallHasNoneToForget() {
        simulation.at(500 * MS, n2::kill);
        forgetAt(1_000);
        simulation.at(2_000 * MS, () -> n2.boot(services -> peer(services, "n1")));
        sendAt(3_000, "there");
        simulation.at(4_000 * MS, () -> Actors.tell(n2, "back"));
        simulation.runUntil(20 * SECONDS);
        assertThat(atMillis).containsExactly(3_005L, 4_005L);
    }

    @Test
    void when_theSenderHasAConnectionPerSession_then_whatOneHasLostHoldsUpNoOther() {
        simulation.network().endpoint("n1").connectPerSession();
        cut(999, 2_500);
        sendAt(1_000, "lost");
        sendAt(2_600, "of another");
        simulation.runUntil(5 * SECONDS);
        assertThat(arrived).containsExactly("of another", "lost");
        assertThat(atMillis).containsExactly(2_605L, 4_155L);
    }

    @Test
    void when_aFirewallForgetsSessions_then_aNewConnectionPasses() {
        simulation.network().endpoint("n1").connectPerSession();
        forgetAt(1_000);
        sendAt(2_000, "new");
        simulation.runUntil(3 * SECONDS);
        assertThat(atMillis).containsExactly(2_005L);
    }

    /** A message without a codec counts 256 bytes, and takes a second there. */
    private void throttle(long fromMs, long untilMs) {
        simulation.at(
                fromMs * MS,
                () -> simulation
                        .network()
                        .throttle("narrow", (from, to) -> from.equals("n1"), 256)
                        .until(untilMs * MS));
    }

    /** All at 1.1 s. */
    private List<String> sendAtOnce(int count) {
        List<String> texts = IntStream.range(0, count).mapToObj(i -> "m" + i).toList();
        texts.forEach(text -> sendAt(1_100, text));
        return texts;
    }

    @Test
    void when_aNarrowLinkIsWideAgain_then_whatWaitedLeavesAtOnceAndInOrder() {
        throttle(1_000, 3_500);
        List<String> sent = sendAtOnce(6);
        simulation.runUntil(10 * SECONDS);
        assertThat(arrived).isEqualTo(sent);
        assertThat(atMillis).containsExactly(2_105L, 3_105L, 3_505L, 3_505L, 3_505L, 3_505L);
    }

    @Test
    void when_segmentsComeTwice_then_messagesComeOnce_andTheCopiesTakeRoom() {
        throttle(1_000, 9_000);
        simulation.network().duplicate("twice", (packet, isNarrow) -> packet.segments());
        List<String> sent = sendAtOnce(3);
        simulation.runUntil(10 * SECONDS);
        assertThat(arrived).isEqualTo(sent);
        assertThat(atMillis).containsExactly(3_105L, 5_105L, 7_105L);
        assertThat(simulation.network().counters().duplicatedSegments()).isEqualTo(3);
    }

    @Test
    void when_aResetIsDamaged_then_nothingAnswersIt() {
        simulation.network().add("damage", packet -> PacketVerdict.CORRUPT);
        sendAt(1_000, "damaged");
        simulation.runUntil(3 * SECONDS);
        assertThat(told).containsExactly("n2@1005");
    }

    /** Else it would be lost, and nobody told. */
    @Test
    void when_theFirstMessageOfAConnectionIsDamaged_then_bothEndsAreTold() {
        simulation
                .network()
                .add(
                        "damage",
                        packet -> packet.isReset() ? PacketVerdict.PASS : PacketVerdict.CORRUPT);
        sendAt(1_000, "last of one");
        sendAt(2_000, "first of the next");
        simulation.runUntil(3 * SECONDS);
        assertThat(arrived).isEmpty();
        assertThat(told).containsExactly("n2@1005", "n1@1010", "n2@2005", "n1@2010");
    }

    @Test
    void when_oneOfTwoBottlenecksEnds_then_theOtherKeepsTheOrder() {
        throttle(1_000, 2_500);
        throttle(1_000, 5_000);
        List<String> sent = sendAtOnce(6);
        simulation.runUntil(10 * SECONDS);
        assertThat(arrived).isEqualTo(sent);
        assertThat(atMillis).containsExactly(3_105L, 4_105L, 5_005L, 5_005L, 5_005L, 5_005L);
    }

    @Test
    void when_aProcessDies_then_whatWaitedAtItsBottleneckNeverLeaves() {
        throttle(1_000, 5_000);
        List<String> sent = sendAtOnce(6);
        simulation.at(2_500 * MS, n1::kill);
        simulation.runUntil(10 * SECONDS);
        assertThat(arrived).containsExactly(sent.get(0));
        assertThat(told).containsExactly("n2@2505");
    }

    /** Cuts n1 from n2 for packets sent from one instant up to another. */
    private void cut(long fromMs, long untilMs) {
        simulation.at(
                fromMs * MS,
                () -> simulation
                        .network()
                        .partition(List.of("n1"), List.of("n2"))
                        .until(untilMs * MS));
    }

    @Test
    void a_lost_message_is_sent_again_after_a_round_trip_and_200_ms_and_holds_up_what_follows() {
        cut(999, 1_001);
        sendAt(1_000, "lost");
        simulation.runUntil(2 * SECONDS);
        assertThat(arrived).containsExactly("lost");
        assertThat(atMillis).containsExactly(1_215L);
    }

    /**
     * The later one's acknowledgement, 10 ms after it was sent, tells that the first is missing.
     */
    @Test
    void later_data_of_the_connection_has_the_gap_before_it_sent_again_at_once() {
        cut(999, 1_001);
        sendAt(1_000, "lost");
        sendAt(1_020, "later");
        simulation.runUntil(2 * SECONDS);
        assertThat(arrived).containsExactly("lost", "later");
        assertThat(atMillis).containsExactly(1_035L, 1_035L);
    }

    /** After 210 ms, and then after twice as long each time: at 1.21, 1.63, 2.47 and 4.15 s. */
    @Test
    void each_timeout_is_twice_the_one_before() {
        cut(999, 2_500);
        sendAt(1_000, "lost");
        simulation.runUntil(5 * SECONDS);
        assertThat(atMillis).containsExactly(4_155L);
        assertThat(told).isEmpty();
    }

    @Test
    void a_cut_within_the_timeout_loses_nothing_a_longer_one_breaks_the_connection_on_both_sides() {
        cut(999, 30_000);
        sendAt(1_000, "lost");
        simulation.at(1_500 * MS, () -> Actors.tell(n2, "lost, too"));
        sendAt(20_000, "in vain");
        sendAt(31_000, "anew");
        simulation.runUntil(60 * SECONDS);
        // 10 s without an acknowledgement; 4 s for the attempt to connect.
        assertThat(told).containsExactly("n1@11000", "n2@11500", "n1@24000");
        assertThat(arrived).containsExactly("anew");
    }

    /** What one end has given up is over for the other as soon as it hears anything. */
    @Test
    void who_did_not_notice_the_end_of_a_connection_learns_of_it_from_the_next_one() {
        cut(999, 12_000);
        sendAt(1_000, "lost");
        sendAt(13_000, "anew");
        simulation.runUntil(20 * SECONDS);
        assertThat(told).containsExactly("n1@11000", "n2@13005");
        assertThat(arrived).containsExactly("anew");
    }

    /**
     * Acknowledgements travel the other way: when they are lost, the window shuts after the first
     * timeout, and nothing passes in either direction.
     */
    @Test
    void a_link_that_is_cut_in_one_direction_soon_carries_nothing_in_the_other() {
        simulation.at(999 * MS, () -> simulation.network().oneWay("n2", "n1"));
        sendAt(1_000, "first");
        sendAt(1_100, "second");
        sendAt(1_300, "third");
        simulation.runUntil(10 * SECONDS);
        assertThat(arrived).containsExactly("first", "second");
    }

    /** 1,000 messages, one a second, at 5 % loss; how many of them were late. */
    private long lateAtLoss(Simulation run, String text) {
        run.network().loss(0.05);
        arrived.clear();
        atMillis.clear();
        for (int i = 0; i < 1_000; i++) {
            String each = text + i;
            run.at((1_000 + i * 1_000L) * MS, () -> Actors.tell(run.host("n1"), each));
        }
        run.runUntil(1_100 * SECONDS);
        assertThat(arrived)
                .isEqualTo(IntStream.range(0, 1_000).mapToObj(i -> text + i).toList());
        return IntStream.range(0, 1_000)
                .filter(i -> atMillis.get(i) - 1_000 - i * 1_000L > 5)
                .count();
    }

    /** 50 ± 5 standard deviations (6.9). */
    @Test
    void at_5_percent_loss_one_in_twenty_small_messages_is_late_and_none_is_lost() {
        assertThat(lateAtLoss(simulation, "m")).isBetween(16L, 84L);
    }

    /** 20 segments all get through in 0.95^20 = 36 % of cases: 642 late ones ± 5 × 15.2. */
    @Test
    void a_message_of_many_bytes_is_many_packets() {
        try (Simulation run = Simulation.builder()
                .seed(12)
                .codecs(WireCodecs.of(List.of(Actors.Text.CODEC)))
                .build()) {
            run.network().everywhere(LinkSpec.of(Latency.fixed(5 * MS)));
            run.addHost("n1", HostSpec.defaults()).boot(services -> Actors.source(services, "n2"));
            run.addHost("n2", HostSpec.defaults())
                    .boot(services -> Actors.sink(services, (text, at) -> {
                        arrived.add(text);
                        atMillis.add(at / MS);
                    }));
            assertThat(lateAtLoss(run, "m".repeat(28_000))).isBetween(566L, 718L);
        }
    }
}
