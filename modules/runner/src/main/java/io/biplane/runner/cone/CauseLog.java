package io.biplane.runner.cone;

import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.trace.StateChange;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.runner.api.RunObserver;
import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.model.Scenario;
import io.biplane.testbed.change.TestbedChange;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.detail.CauseListener;
import io.biplane.testbed.detail.OperationPath;
import io.biplane.testbed.detail.RawSample;
import io.biplane.testbed.result.FaultWindow;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * What led to what in one variant's run, as numbers: enough to choose what a picture shows. The run
 * is made once more for the rest.
 */
public final class CauseLog implements RunObserver, CauseListener {
    /** Changes of state that say something to somebody who looks for a cause. */
    private static final List<String> KINDS = List.of(
            "breaker.",
            "client.",
            "clock.ended",
            "clock.unreliable",
            "disk.ended",
            "drain.done",
            "drain.phase",
            "lease.",
            "liveness.epoch",
            "node.joined",
            "raft.",
            "range.",
            "session.moved",
            "tenant.crashed",
            "version.finalized");

    /** Those, and what the scenario has a bound on. */
    private final List<String> kinds = new ArrayList<>(KINDS);

    private final Ancestry ancestry = new Ancestry();
    private final List<Change> changes = new ArrayList<>();
    private final List<Ended> operations = new ArrayList<>();
    private final Map<String, FaultWindow> steps = new TreeMap<>();
    private final Map<String, String> rangeNames = new TreeMap<>();
    private final Listener listener = new Listener();
    private long zeroNanos;
    private Optional<UnaryOperator<String>> naming = Optional.empty();
    private Optional<Run> run = Optional.empty();

    private record Run(Simulation simulation, Scenario scenario) {}

    /**
     * A change of state.
     *
     * @param cause number of what led to it
     * @param atNanos since the run's zero
     */
    record Change(int cause, long atNanos, String host, StateChange change) {
        /** The range it is about, by its id; empty when it is about none. */
        Optional<String> range() {
            return change.fields().stream()
                    .filter(field -> field.name().equals("range"))
                    .map(field -> SimClusters.beside(host, field.value()))
                    .findFirst();
        }
    }

    /** An operation that is over, with what led to its steps, in order of time. */
    record Ended(Operation operation, int[] causes) {
        String load() {
            return operation.sample().load();
        }

        long fromNanos() {
            return operation.sample().dueAtNanos();
        }

        long untilNanos() {
            return operation.sample().doneAtNanos();
        }

        boolean wasSent() {
            return operation.line() > 0;
        }
    }

    @Override
    public void simulationMade(Scenario scenario, Simulation simulation) {
        scenario.expectations().thresholds().forEach(bound -> {
            if (bound.metric() instanceof Metric.OfEvents events) {
                kinds.add(events.stateChange());
            }
        });
        run = Optional.of(new Run(simulation, scenario));
        simulation.trace().onEvent(new CauseNumbers(simulation.causes(), listener));
    }

    /** Keeps what the trace says. */
    private final class Listener implements CauseNumbers.Reader {
        /** Path of the actor that took a message last; empty before the first. */
        private String actor = "";

        @Override
        public void began(int number, int cause, TraceEvent event) {
            ancestry.add(number, cause, event);
        }

        @Override
        public void changed(int cause, TraceEvent event) {
            if (event instanceof TraceEvent.StateChanged changed) {
                keep(cause, changed.atNanos(), changed.host(), changed.change());
            } else if (event instanceof TraceEvent.Fault fault) {
                StateChange change = new TestbedChange.FaultHappened(fault.kind(), fault.detail());
                keep(cause, fault.atNanos(), fault.host(), change);
            }
        }

        @Override
        public void taken(int cause, TraceEvent.Delivery delivery) {
            actor = delivery.actor();
        }
    }

    @Override
    public void begins(long newZeroNanos, UnaryOperator<String> names) {
        zeroNanos = newZeroNanos;
        naming = Optional.of(names);
    }

    private void keep(int cause, long atNanos, String host, StateChange changed) {
        if (naming.isPresent() && kinds.stream().anyMatch(changed.kind()::startsWith)) {
            Change change = new Change(cause, atNanos - zeroNanos, host, changed);
            changes.add(change);
            change.range().ifPresent(id -> rangeNames.computeIfAbsent(id, naming.get()));
        }
    }

    @Override
    public void ended(
            Operation operation,
            int[] causes,
            Function<UnaryOperator<String>, OperationPath> path) {
        operations.add(new Ended(operation, causes));
        operation.ranges().forEach(id -> rangeNames.computeIfAbsent(id, naming.orElseThrow()));
    }

    @Override
    public void stepFired(FaultWindow window) {
        steps.put(window.step(), window);
    }

    @Override
    public void stepCompleted(FaultWindow window) {
        steps.put(window.step(), window);
    }

    /** What was carried out last: when the run has crashed, what led to that. */
    int last() {
        return run.map(made -> (int) made.simulation().causes().now()).orElse(0);
    }

    /** The scenario's horizon, since zero. */
    long horizonNanos() {
        return run.orElseThrow().scenario().horizonNanos();
    }

    /** Whether an instant, since zero, lies behind the scenario's horizon. */
    boolean isBehindHorizon(long atNanos) {
        return run.filter(made -> atNanos > made.scenario().horizonNanos()).isPresent();
    }

    /** How an operation ended, in words that follow its name. */
    String ending(Ended operation) {
        return switch (operation.operation().sample().ending()) {
            case OK -> " is answered";
            case FAIL -> " has failed";
            case INFO -> {
                if (!operation.wasSent()) {
                    yield " is given up, never sent";
                }
                yield isCutOff(operation.operation().sample())
                        ? " is given up: the run is over"
                        : " ends unknown";
            }
        };
    }

    /** Whether an operation without an answer had less time than its load gives it. */
    boolean isCutOff(RawSample operation) {
        return isBehindHorizon(operation.doneAtNanos())
                && run.orElseThrow().scenario().loads().stream()
                        .filter(load -> load.name().equals(operation.load()))
                        .allMatch(load -> operation.responseNanos() < load.timeoutNanos());
    }

    /** Path of the actor that ran last: when the run has crashed, the one that it did in. */
    String lastActor() {
        return listener.actor;
    }

    Ancestry ancestry() {
        return ancestry;
    }

    List<Change> changes() {
        return changes;
    }

    List<Ended> operations() {
        return operations;
    }

    Collection<FaultWindow> steps() {
        return steps.values();
    }

    /** What people call a range, by its id as {@code r7} or {@code east.r7}. */
    Map<String, String> rangeNames() {
        return rangeNames;
    }

    /** The run's zero in simulation time. */
    public long zeroNanos() {
        return zeroNanos;
    }
}
