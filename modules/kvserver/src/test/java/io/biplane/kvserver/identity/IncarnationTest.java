package io.biplane.kvserver.identity;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.javadsl.Behaviors;

import io.biplane.base.id.NodeId;
import io.biplane.base.random.Latency;
import io.biplane.kernel.fault.HostFault;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.sim.Host;
import io.biplane.kernel.sim.HostSpec;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kv.identity.Incarnation;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

/** Two processes of a node never name anything alike, whatever time it is. */
class IncarnationTest {
    private static final long SYNC_NANOS = 1_000_000;

    private final Simulation simulation = Simulation.builder().seed(1).build();
    private final Host host =
            simulation.addHost("n1", HostSpec.defaults().syncLatency(Latency.fixed(SYNC_NANOS)));
    /** Transactions that processes have named, which each does once its start is durable. */
    private final List<String> named = new ArrayList<>();

    private void boot() {
        host.boot(services -> {
            name(services);
            return Behaviors.empty();
        });
    }

    private void name(HostServices services) {
        List<String> names = new ArrayList<>();
        var ids = Incarnation.raise(
                new NodeId(1),
                services.disk(),
                services.random("process-ids"),
                outcome -> named.addAll(names));
        names.add(ids.nextTxn().toString());
        names.add(ids.nextTxn().toString());
    }

    @Test
    void when_aProcessFollowsAnotherAtTheSameInstant_then_itGivesOtherNames() {
        boot();
        host.kill();
        boot();
        simulation.runFor(SYNC_NANOS);
        assertThat(named)
                .hasSize(2)
                .doesNotHaveDuplicates()
                .allMatch(name -> name.startsWith("txn-1.2."));
    }

    @Test
    void when_theDiskLosesACount_then_noNameIsGivenTwice() {
        boot();
        simulation.runFor(SYNC_NANOS);
        host.begin(new HostFault.LostSyncs());
        for (int start = 0; start < 3; start++) {
            host.powerOff();
            boot();
            simulation.runFor(SYNC_NANOS);
        }
        assertThat(named)
                .filteredOn(name -> name.startsWith("txn-1.2."))
                .hasSize(6)
                .doesNotHaveDuplicates();
    }

    /** The first process had no time to name anything; the second may have its count. */
    @Test
    void when_powerIsLostAroundTheSync_then_noNameIsGivenTwice() {
        for (long lossNanos = 0; lossNanos <= 2 * SYNC_NANOS; lossNanos += SYNC_NANOS / 4) {
            boot();
            simulation.runFor(lossNanos);
            host.powerOff();
        }
        boot();
        simulation.runFor(SYNC_NANOS);
        assertThat(named).doesNotHaveDuplicates().hasSize(2 * 6);
    }
}
