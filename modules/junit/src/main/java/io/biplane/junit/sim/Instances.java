package io.biplane.junit.sim;

import io.biplane.jdbc.socket.Sockets;
import io.biplane.jdbc.thread.AppProcess;
import io.biplane.jdbc.thread.Turns;
import io.biplane.jdbc.thread.Waits;
import io.biplane.junit.instance.TestMistake;
import io.biplane.kernel.sim.Host;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.testbed.border.Border;
import io.biplane.testbed.client.Loads;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The instances of one run, each on a host of the kernel. */
@NullMarked
final class Instances {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9-]{0,39}");

    /** How long instances may take to close. As Kubernetes' termination grace period. */
    private static final long GRACE_NANOS = 30_000_000_000L;

    private final RunningTest test;
    private final Simulation simulation;
    private final Turns turns;
    private final Sockets sockets;
    private final Border border;
    private final List<Instance<?>> all = new ArrayList<>();

    Instances(
            RunningTest test, Simulation simulation, Turns turns, Sockets sockets, Border border) {
        this.test = test;
        this.simulation = simulation;
        this.turns = turns;
        this.sockets = sockets;
        this.border = border;
    }

    /** Those of the calling thread's test. */
    static Instances here() {
        Application application = Application.current();
        if (application == null) {
            throw RunningTest.mistake(
                    new TestMistake(
                            "this test has no instances: give it a parameter of type Apps, and call apps.start"));
        }
        return application.instances();
    }

    /** The instance that a test has passed to {@link Chaos}. */
    static Instance<?> of(@Nullable App<?> app) {
        if (app == null) {
            throw RunningTest.mistake(
                    new TestMistake("the instance is null: pass what apps.start has returned"));
        }
        return here().named(app.name());
    }

    List<Instance<?>> all() {
        return List.copyOf(all);
    }

    Instance<?> named(String name) {
        return all.stream()
                .filter(instance -> instance.name().equals(name))
                .findFirst()
                .orElseThrow(() -> RunningTest.mistake(new TestMistake("there is no instance '"
                        + name + "': the test has started " + (all.isEmpty() ? "none" : all))));
    }

    Instance<?> on(String host) {
        return all.stream()
                .filter(instance -> instance.host().equals(host))
                .findFirst()
                .orElseThrow();
    }

    <T> Instance<T> start(String name, Optional<String> region, Apps.Factory<T> factory) {
        if (turns.isEnding()) {
            throw turns.unwind();
        }
        problem(name, region).ifPresent(problem -> {
            throw RunningTest.mistake(
                    new TestMistake("apps.start(\"" + name + "\", …): " + problem));
        });
        Instance<T> instance = new Instance<>(name, factory, turns);
        Loads loads = test.run().loads();
        loads.addInstanceHost(instance.host(), region, () -> boot(instance, region));
        boot(instance, region);
        all.add(instance);
        simulation.trace().onStateChange(event -> {
            if (event instanceof TraceEvent.Fault fault && fault.host().equals(instance.host())) {
                follow(instance.process(), fault);
            }
        });
        instance.awaitStart();
        return instance;
    }

    private Optional<String> problem(String name, Optional<String> region) {
        if (!NAME.matcher(name).matches()) {
            return Optional.of("a name has up to 40 letters, digits and '-', such as worker-1");
        }
        if (all.stream().anyMatch(instance -> instance.name().equals(name))) {
            return Optional.of("an instance has that name. Choose another, or call chaos.restart");
        }
        List<String> regions = test.run().clusters().machines().stream()
                .map(node -> simulation.network().endpoint(node.name()).region())
                .distinct()
                .toList();
        return region.filter(own -> !regions.contains(own))
                .map(own -> "no node is in the region '" + own + "'. The regions are " + regions);
    }

    /** The run heals its faults after the test too, when no thread can start any more. */
    private void boot(Instance<?> instance, Optional<String> region) {
        if (turns.isEnding()) {
            return;
        }
        Host host = simulation.host(instance.host());
        border.boot(host, cluster -> test.run().loads().nearest(cluster, host.name(), region));
        AppProcess process = new AppProcess(turns, instance.name(), host);
        instance.start(process, RunDatabase.MAIN.from(sockets.add(process)));
    }

    /** A death, pause, resumption or boot changes which threads can run. */
    private void follow(AppProcess process, TraceEvent.Fault fault) {
        turns.signal();
        if (fault.endsProcess()) {
            process.noteDeath(String.format(
                    Locale.ROOT,
                    "%s at %.3fs",
                    fault.kind().equals("host.kill") ? "was killed" : "lost its power",
                    test.nowNanos() / 1e9));
            sockets.forget(process);
        }
    }

    /**
     * Closes the objects of the instances that run. Faults may still be in force, so a failure or a
     * timeout is not the test's.
     */
    void close() {
        List<InstanceTask<?>> closing =
                all.stream().flatMap(instance -> instance.close().stream()).toList();
        long deadline = Waits.deadline(GRACE_NANOS);
        closing.forEach(task -> task.await(Waits.remaining(deadline)));
    }
}
