package io.biplane.cli.sweep;

import io.biplane.cli.flags.ScenarioFlags;
import io.biplane.clustered.coordinator.SwarmCoordinator;
import io.biplane.clustered.lease.Leases;
import io.biplane.clustered.message.ToWorker;
import io.biplane.clustered.system.HostPort;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.runner.sweep.Sweep;
import io.biplane.runner.sweep.ValueSweep;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.model.Lineage;
import io.biplane.search.process.BuildId;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.seeds.SeedList;
import io.biplane.search.swarm.Orders;
import io.biplane.search.swarm.Visitors;
import io.biplane.search.swarm.Workers;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The runs of a sweep, made by a swarm's workers in this process and in others. Each seed runs with
 * all values before the next, so an interrupted sweep still has a whole chart.
 */
final class SweepRuns {
    /** Without a terminal, progress is printed this often. */
    private static final long PROGRESS_NANOS = 60_000_000_000L;

    private final CliEnvironment environment;
    private final String path;
    private final List<Value> values;
    private final SeedList seeds;
    private final Orders orders;

    /** The finished runs, by {@link Value#name}. */
    private final Map<String, List<SeedRun>> finished = new LinkedHashMap<>();

    private int finishedCount;
    private long startedAtNanos;
    private long printedAtNanos;

    /** The file with one value, and the flags that give it. */
    record Value(String text, ScenarioFile file, ScenarioFlags flags) {
        ToWorker.File forWorkers() {
            return Orders.forWorkers(file, flags.arguments());
        }

        String name() {
            return forWorkers().name();
        }

        RunHeader header(long seed) throws InvalidScenario {
            return new RunHeader(
                    file.scenarios(seed), file.file(), BuildId.running(), flags.again());
        }
    }

    /** @param values whose files are valid with every seed */
    SweepRuns(CliEnvironment environment, String path, List<Value> values, SeedList seeds) {
        this.environment = environment;
        this.path = path;
        this.values = List.copyOf(values);
        this.seeds = seeds;
        this.orders = new Orders(values.stream().map(Value::file).toList(), seeds.seeds());
        values.forEach(value -> finished.put(value.name(), new ArrayList<>()));
    }

    /** The scenario's text for each value. Values may name different SQL files. */
    List<String> sources() {
        return values.stream().map(value -> value.file().text()).toList();
    }

    /** What a worker in another process needs to make the runs. */
    ToWorker.Order order() {
        List<String> names = List.copyOf(finished.keySet());
        return new ToWorker.Order(
                orders.id(BuildId.running(), List.of("sweep"), false, names),
                values.stream().map(Value::forWorkers).toList(),
                List.of("--seed", String.valueOf(seeds.seeds().getFirst())),
                Long.MAX_VALUE);
    }

    /**
     * Makes all runs, unless the user interrupts.
     *
     * @param terminal takes a progress line after each run
     */
    void run(int threads, Optional<HostPort> bind, Optional<Consumer<String>> terminal)
            throws InterruptedException {
        startedAtNanos = environment.nanos().getAsLong();
        printedAtNanos = startedAtNanos;
        Leases leases = new Leases(orders.count(), Set.of());
        leases.open(orders.count());
        AtomicBoolean hasFailed = new AtomicBoolean();
        BooleanSupplier isOver = () -> environment.interruption().isRequested() || hasFailed.get();
        Consumer<SwarmRun> keep = run -> keep(run, terminal);
        Workers workers = new Workers(
                environment.engine().get(), isOver, environment.nanos(), Long.MAX_VALUE);
        try (Visitors visitors = new Visitors(environment.err(), keep, _ -> {}, hasFailed)) {
            bind.ifPresent(address -> visitors.invite(
                    address,
                    new SwarmCoordinator.Work(
                            BuildId.running(),
                            order(),
                            number -> orders.job(number, Lineage.NONE),
                            leases)));
            workers.run(this::job, leases, Math.min(threads, orders.count()), keep);
            leases.awaitAll(isOver);
        }
    }

    private Workers.Job job(int number) {
        Value value = values.get(number % values.size());
        long seed = orders.seed(number);
        return new Workers.Job(value.name(), seed, Lineage.NONE, () -> value.header(seed));
    }

    private synchronized void keep(SwarmRun run, Optional<Consumer<String>> terminal) {
        run.run()
                .ifPresent(made -> finished.computeIfAbsent(run.file(), _ -> new ArrayList<>())
                        .add(made));
        finishedCount++;
        long nowNanos = environment.nanos().getAsLong();
        long secondsLeft = (nowNanos - startedAtNanos)
                / finishedCount
                * (orders.count() - finishedCount)
                / 1_000_000_000L;
        String progress =
                finishedCount + " of " + orders.count() + " runs, about " + secondsLeft + " s left";
        if (terminal.isPresent()) {
            terminal.get().accept(progress);
        } else if (nowNanos - printedAtNanos >= PROGRESS_NANOS) {
            printedAtNanos = nowNanos;
            environment.tell(progress);
        }
    }

    /** The runs that have finished so far. */
    synchronized ValueSweep results() {
        List<ValueSweep.Point> points = new ArrayList<>();
        for (Value value : values) {
            try {
                points.add(new ValueSweep.Point(
                        value.text(),
                        new Sweep(
                                value.header(seeds.seeds().getFirst()),
                                seeds.text(),
                                seeds.seeds().size(),
                                finished.getOrDefault(value.name(), List.of()))));
            } catch (InvalidScenario invalid) {
                throw new IllegalStateException("the file was checked with this seed", invalid);
            }
        }
        return new ValueSweep(path, points);
    }
}
