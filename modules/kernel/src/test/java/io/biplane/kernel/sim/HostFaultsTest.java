package io.biplane.kernel.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import akka.actor.typed.MailboxSelector;
import akka.actor.typed.javadsl.Behaviors;

import io.biplane.base.random.Latency;
import io.biplane.base.random.SimRandom;
import io.biplane.kernel.fault.ActiveFault;
import io.biplane.kernel.fault.HostFault;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Faults of a machine overlap, and each ends alone. */
class HostFaultsTest {
    private static final long MS = 1_000_000;

    private final Simulation simulation =
            Simulation.builder().seed(3).wallEpochNanos(0).build();
    private final Host host = simulation.addHost(
            "n1", HostSpec.defaults().syncLatency(Latency.fixed(2 * MS)).diskBytes(1000));
    private final List<Long> syncedAtMillis = new ArrayList<>();

    /** Syncs at each instant, in milliseconds. */
    private void syncAt(long... atMillis) {
        host.boot(services -> Actors.onText(text -> services.disk()
                .sync(outcome -> syncedAtMillis.add(services.monotonicNanos() / MS))));
        for (long at : atMillis) {
            simulation.at(at * MS, () -> Actors.tell(host, "sync"));
        }
    }

    private void begin(HostFault fault, long fromMillis, long untilMillis) {
        simulation.at(fromMillis * MS, () -> host.begin(fault).until(untilMillis * MS));
    }

    @Test
    void when_aShortStallEndsWithinALongOne_then_syncsWaitForTheLongOne() {
        syncAt(15, 45);
        begin(new HostFault.DiskStall(), 10, 100);
        begin(new HostFault.DiskStall(), 20, 30);
        simulation.runUntil(200 * MS);
        assertThat(syncedAtMillis).containsExactly(102L, 102L);
    }

    @Test
    void
            when_aSlowDiskHealsWithinASlowerOne_then_theRestStaysSlow_and_afterBothItsOwnLatencyIsBack() {
        syncAt(20, 40, 200);
        begin(new HostFault.SlowDisk(Latency.fixed(50 * MS)), 10, 100);
        begin(new HostFault.SlowDisk(Latency.fixed(9 * MS)), 15, 30);
        simulation.runUntil(300 * MS);
        assertThat(syncedAtMillis).containsExactly(70L, 90L, 202L);
    }

    @Test
    void when_aSlowDiskDrawsLessThanTheDiskTakes_then_theSyncIsNoFaster() {
        syncAt(20);
        begin(new HostFault.SlowDisk(Latency.fixed(MS)), 10, 100);
        simulation.runUntil(300 * MS);
        assertThat(syncedAtMillis).containsExactly(22L);
    }

    @Test
    void when_oneOfTwoPausesEnds_then_theProcessStandsStillUntilTheOther() {
        List<Long> heard = new ArrayList<>();
        host.boot(services -> Actors.onText(text -> heard.add(services.monotonicNanos() / MS)));
        begin(new HostFault.Pause(), 10, 50);
        begin(new HostFault.Pause(), 20, 90);
        simulation.at(15 * MS, () -> Actors.tell(host, "hello"));
        simulation.runUntil(200 * MS);
        assertThat(heard).containsExactly(90L);
    }

    /** A guardian that hears texts, with a child that hears what the guardian hears. */
    private void bootParentAndChild(List<String> heard) {
        host.boot(services -> Behaviors.<String>setup(context -> {
            var child = context.spawn(
                    Actors.onText(text ->
                            heard.add("child " + text + " at " + services.monotonicNanos() / MS)),
                    "child");
            return Actors.onText(text -> {
                heard.add("parent " + text + " at " + services.monotonicNanos() / MS);
                child.tell(text);
            });
        }));
    }

    @Test
    void when_anActorIsStalled_then_itsMessagesWaitInOrderUntilTheLastStallEnds_andOthersGoOn() {
        List<String> heard = new ArrayList<>();
        bootParentAndChild(heard);
        begin(new HostFault.StalledActor("/user/child"), 10, 50);
        begin(new HostFault.StalledActor("/user/child"), 20, 90);
        simulation.at(15 * MS, () -> Actors.tell(host, "a"));
        simulation.at(60 * MS, () -> Actors.tell(host, "b"));
        simulation.runUntil(200 * MS);
        assertThat(heard)
                .containsExactly(
                        "parent a at 15", "parent b at 60", "child a at 90", "child b at 90");
    }

    @Test
    void when_aStalledActorHasABoundedMailbox_then_itsMessagesWaitAllTheSame() {
        List<Long> heard = new ArrayList<>();
        host.boot(services -> Behaviors.<String>setup(context -> {
            var child = context.spawn(
                    Actors.onText(text -> heard.add(services.monotonicNanos() / MS)),
                    "child",
                    MailboxSelector.bounded(10));
            return Actors.onText(child::tell);
        }));
        begin(new HostFault.StalledActor("/user/child"), 10, 50);
        simulation.at(15 * MS, () -> Actors.tell(host, "a"));
        simulation.runUntil(200 * MS);
        assertThat(heard).containsExactly(50L);
    }

    @Test
    void when_theProcessOfAStalledActorEnds_then_theNextOneHearsAll() {
        List<String> heard = new ArrayList<>();
        bootParentAndChild(heard);
        assertThat(host.hasActor("/user/child")).isTrue();
        assertThat(host.hasActor("/user/nobody")).isFalse();
        ActiveFault stall = host.begin(new HostFault.StalledActor("/user/child"));
        Actors.tell(host, "lost");
        simulation.runUntil(5 * MS);
        host.kill();
        assertThat(stall.isInForce()).isFalse();
        assertThat(host.hasActor("/user/child")).isFalse();
        bootParentAndChild(heard);
        Actors.tell(host, "a");
        simulation.runUntil(10 * MS);
        assertThat(heard).containsExactly("parent lost at 0", "parent a at 5", "child a at 5");
    }

    @Test
    void when_theProcessEnds_then_itsPausesEndWithIt_andOtherFaultsStay() {
        host.boot(services -> Behaviors.empty());
        ActiveFault pause = host.pause();
        ActiveFault stall = host.begin(new HostFault.DiskStall());
        host.kill();
        assertThat(pause.isInForce()).isFalse();
        assertThat(host.faults()).containsExactly(stall);
        host.boot(services -> Behaviors.empty());
        assertThat(host.cpu().isPaused()).isFalse();
        assertThat(host.disk().isStalled()).isTrue();
    }

    @Test
    void when_aDriftHasAFraction_then_theClockGainsThatToo() {
        long before = host.clock().wallNanos();
        host.begin(new HostFault.ClockDrift(1.5));
        simulation.runUntil(2_000 * MS);
        assertThat(host.clock().wallNanos() - before).isEqualTo(2_000 * MS + 3_000);
    }

    @Test
    void when_aClocksFaultIsOver_then_itHasItsOwnDriftAgain() {
        host.clock().drift(4_000);
        begin(new HostFault.ClockDrift(1_000), 1_000, 2_000);
        begin(new HostFault.ClockOffset(-500 * MS), 1_000, 3_000);
        simulation.runUntil(2_000 * MS);
        assertThat(host.clock().driftPpm()).isEqualTo(4_000);
        assertThat(host.clock().wallNanos()).isEqualTo((2_000 + 8 - 500) * MS);
        simulation.runUntil(4_000 * MS);
        assertThat(host.clock().wallNanos()).isEqualTo((4_000 + 16) * MS);
    }

    @Test
    void when_oneOfTwoDriftsIsOver_then_whatItHasGainedIsTakenBack() {
        begin(new HostFault.ClockDrift(1_000), 0, 3_000);
        begin(new HostFault.ClockDrift(200_000), 1_000, 2_000);
        simulation.runUntil(1_500 * MS);
        assertThat(host.clock().wallNanos()).isEqualTo(1_601_500_000L);
        simulation.runUntil(2_000 * MS);
        assertThat(host.clock().wallNanos()).isEqualTo((2_000 + 2) * MS);
    }

    @Test
    void when_theInstantOfAnEndIsNamedTwice_then_theLastCounts() {
        ActiveFault fault = host.begin(new HostFault.SlowCpu(2)).until(10 * MS).until(30 * MS);
        simulation.runUntil(20 * MS);
        assertThat(fault.isInForce()).isTrue();
        simulation.runUntil(30 * MS);
        assertThat(fault.isInForce()).isFalse();
        assertThat(fault.endsAtNanos()).isEqualTo(30 * MS);
        assertThat(host.cpu().slowFactor()).isEqualTo(1);
    }

    @Test
    void when_aValueIsOutOfRange_then_itIsRefusedByName() {
        assertThatThrownBy(() -> new HostFault.SlowCpu(0)).hasMessageContaining("factor");
        assertThatThrownBy(() -> new HostFault.ClockDrift(1_000_000)).hasMessageContaining("drift");
        assertThatThrownBy(() -> new HostFault.SmallDisk(-1)).hasMessageContaining("capacity");
    }

    /**
     * Against a second, naive reading: whatever begins and ends, the machine does what the list
     * says, and nothing once the list is empty.
     */
    @Test
    void when_faultsComeAndGoAtRandom_then_theMachineDoesWhatThoseInForceSay() {
        SimRandom random = new SimRandom(11, "faults");
        List<Function<SimRandom, HostFault>> kinds = List.of(
                draw -> new HostFault.Pause(),
                draw -> new HostFault.DiskStall(),
                draw -> new HostFault.SlowCpu(1 + draw.nextInt(9)),
                draw -> new HostFault.ClockDrift(draw.between(-900, 900)),
                draw -> new HostFault.ClockOffset(draw.between(-MS, MS)));
        host.clock().drift(70);
        List<ActiveFault> begun = new ArrayList<>();
        for (int step = 0; step < 400; step++) {
            if (begun.size() < 6 && random.chance(0.5)) {
                begun.add(host.begin(kinds.get(random.nextInt(kinds.size())).apply(random)));
            } else if (!begun.isEmpty()) {
                begun.remove(random.nextInt(begun.size())).end();
            }
            assertThat(host.faults()).containsExactlyInAnyOrderElementsOf(begun);
            holdsTo(begun);
            simulation.runFor(MS);
        }
        host.heal();
        holdsTo(List.of());
    }

    private void holdsTo(List<ActiveFault> begun) {
        double factor = 1;
        long ppm = 70;
        boolean paused = false;
        boolean stalled = false;
        for (ActiveFault active : begun) {
            if (active.fault() instanceof HostFault.SlowCpu slow) factor *= slow.factor();
            if (active.fault() instanceof HostFault.ClockDrift drift) ppm += (long) drift.ppm();
            paused |= active.fault() instanceof HostFault.Pause;
            stalled |= active.fault() instanceof HostFault.DiskStall;
        }
        assertThat(host.cpu().slowFactor()).isCloseTo(Math.min(factor, 1e6), within(1e-6));
        assertThat(host.clock().driftPpm()).isEqualTo(ppm);
        assertThat(host.cpu().isPaused()).isEqualTo(paused);
        assertThat(host.disk().isStalled()).isEqualTo(stalled);
    }
}
