package io.biplane.kernel.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.Behavior;

import io.biplane.base.random.Latency;
import io.biplane.kernel.disk.DeviceSpec;
import io.biplane.kernel.disk.SimulatedVolumes;
import io.biplane.kernel.fault.HostFault;
import io.biplane.kernel.host.HostServices;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/** A disk of 1,000,000 bytes and 100 operations a second: 1 ms a kilobyte, 10 ms an operation. */
class DiskSpeedTest {
    private static final long MS = 1_000_000;
    private static final int KILOBYTE = 1_000;

    private final List<String> done = new ArrayList<>();
    private final Simulation simulation = Simulation.builder().seed(5).build();
    private final Host host = simulation.addHost(
            "n1",
            HostSpec.defaults()
                    .disk(new DeviceSpec(
                            Latency.fixed(2 * MS), Latency.fixed(MS), 1_000_000, 100)));

    /** {@code write 5}, {@code read 5}: so many kilobytes; {@code sync}. */
    private Behavior<String> worker(HostServices services) {
        return Actors.onText(text -> {
            int kilobytes = text.equals("sync") ? 0 : Integer.parseInt(text.split(" ")[1]);
            Runnable ended = () -> done.add(text + "@" + services.monotonicNanos() / MS);
            if (text.startsWith("write")) {
                SimulatedVolumes.of(services.disk())
                        .written("data", (long) kilobytes * KILOBYTE, () -> {});
            } else if (text.startsWith("read")) {
                services.disk().transfer((long) kilobytes * KILOBYTE, ended);
            } else {
                services.disk().sync(outcome -> ended.run());
            }
        });
    }

    private void tell(String... texts) {
        for (String text : texts) {
            Actors.tell(host, text);
        }
    }

    @Test
    void when_muchWasWritten_then_theNextSyncTakesLongerAndTheOneAfterDoesNot() {
        host.boot(this::worker);
        tell("write 50", "sync");
        simulation.runUntil(100 * MS);
        tell("sync");
        simulation.runUntil(200 * MS);
        assertThat(done).containsExactly("sync@52", "sync@102");
    }

    @Test
    void when_operationsComeAtOnce_then_theyBeginAsFarApartAsTheDeviceAsksFor() {
        host.boot(this::worker);
        tell("sync", "sync", "read 1", "sync");
        simulation.runUntil(200 * MS);
        assertThat(done).containsExactly("sync@2", "sync@12", "read 1@22", "sync@32");
    }

    /** 600 kB are three operations, but what they move takes longer. */
    @Test
    void when_muchIsRead_then_syncsWaitForIt() {
        host.boot(this::worker);
        tell("read 600", "sync");
        simulation.runUntil(1_000 * MS);
        assertThat(done).containsExactly("read 600@601", "sync@602");
        assertThat(host.disk().busyNanos()).isEqualTo(610 * MS);
    }

    @Test
    void when_theDiskStalls_then_readsWaitToo() {
        host.boot(this::worker);
        host.begin(new HostFault.DiskStall()).until(100 * MS);
        tell("read 1");
        simulation.runUntil(200 * MS);
        assertThat(done).containsExactly("read 1@102");
    }

    @Test
    void when_powerIsLost_then_whatWasNotSyncedIsNotMovedByTheNextSync() {
        host.boot(this::worker);
        tell("write 50");
        simulation.runUntil(10 * MS);
        host.powerOff();
        host.boot(this::worker);
        tell("sync");
        simulation.runUntil(100 * MS);
        assertThat(done).containsExactly("sync@12");
    }

    @Test
    void when_aDiskMovesNothing_then_itIsRefused() {
        DeviceSpec disk = DeviceSpec.defaults();
        assertThatThrownBy(() -> disk.limits(0, 100)).hasMessageContaining("0 bytes");
        assertThatThrownBy(() -> disk.limits(100, 0)).hasMessageContaining("0 operations");
    }
}
