package io.biplane.runner;

import io.biplane.base.random.Latency;
import io.biplane.kernel.fault.HostFault;
import io.biplane.kernel.sim.Host;
import io.biplane.runner.VerbExecutor.Firing;
import io.biplane.runner.api.StepOutcome;
import io.biplane.scenario.timeline.InstanceFault;
import io.biplane.scenario.timeline.ProcessVerb;
import io.biplane.testbed.fault.Fault;
import io.biplane.testbed.fault.Faults;
import io.biplane.testbed.fault.Impairment;
import io.biplane.testbed.fault.Noise;
import io.biplane.testbed.kafka.Kafka;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Faults of the machines of an application's instances, and of Kafka. {@link LastingFaults} ends
 * them.
 */
@NullMarked
final class InstanceVerbs {
    private final Faults faults;
    private final LastingFaults lasting;
    private final World world;

    /** By machine, the faults that keep its instance down, the oldest first. */
    private final Map<String, List<Fault>> outages = new TreeMap<>();

    InstanceVerbs(Faults faults, LastingFaults lasting, World world) {
        this.faults = faults;
        this.lasting = lasting;
        this.world = world;
    }

    void begin(InstanceFault verb, Firing firing) {
        Host host = world.simulation().host(verb.host());
        Faults own = faults.of(firing.step().id());
        List<String> hosts = List.of(verb.host());
        if (verb.kind() == InstanceFault.Kind.PAUSE && !host.isRunning()) {
            firing.missed(StepOutcome.Ending.NO_EFFECT, "the instance was down");
            firing.progress().complete();
            return;
        }
        Fault fault = switch (verb.kind()) {
            case KILL, RESTART -> takeDown(host, host::kill);
            case POWER_OFF -> takeDown(host, host::powerOff);
            case PAUSE -> own.begin(new HostFault.Pause(), hosts);
            case ISOLATE -> own.isolate(hosts);
            case SLOW_NETWORK ->
                own.slowNetwork(
                        hosts,
                        others(host),
                        new Impairment(Latency.fixed((long) verb.amount()), 0, 0, 0, Noise.NONE));
            case CLOCK_JUMP -> own.begin(new HostFault.ClockOffset((long) verb.amount()), hosts);
            case CLOCK_SKEW -> own.begin(new HostFault.ClockDrift(verb.amount()), hosts);
        };
        lasting.began(firing, fault);
        if (verb.kind() == InstanceFault.Kind.RESTART) {
            List.copyOf(outagesOf(host)).forEach(Fault::end);
        }
    }

    /** {@code kill} or {@code power_off} of the Kafka machine, which keeps its messages. */
    void endKafka(ProcessVerb verb, Firing firing) {
        Host host = world.clusters().kafka().host();
        lasting.began(
                firing,
                takeDown(host, verb instanceof ProcessVerb.PowerOff ? host::powerOff : host::kill));
        if (firing.step().forNanos().isEmpty()) {
            firing.progress().complete();
        }
    }

    private List<String> others(Host host) {
        return world.simulation().hosts().stream()
                .filter(other -> other != host)
                .map(Host::name)
                .toList();
    }

    /** The instance starts again when the last of its outages has ended. */
    private Fault takeDown(Host host, Runnable end) {
        end.run();
        // A pause ends with its process.
        host.resume();
        Fault outage = faults.down(host.name());
        List<Fault> all = outagesOf(host);
        all.add(outage);
        return outage.onEnd(() -> {
            if (!all.remove(outage) || !all.isEmpty()) {
                return;
            }
            if (host.name().equals(Kafka.HOST)) {
                world.clusters().kafka().start();
            } else {
                world.loads().startInstance(host.name());
            }
        });
    }

    private List<Fault> outagesOf(Host host) {
        return outages.computeIfAbsent(host.name(), _ -> new ArrayList<>());
    }
}
