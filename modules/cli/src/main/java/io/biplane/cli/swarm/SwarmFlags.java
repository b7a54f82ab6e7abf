package io.biplane.cli.swarm;

import io.biplane.cli.flags.BudgetText;
import io.biplane.cli.flags.ConsoleFlags;
import io.biplane.cli.flags.ManyRunsFlags;
import io.biplane.cli.flags.ScenarioFlags;
import io.biplane.report.console.SwarmConsole;
import io.biplane.runner.swarm.Floors;
import io.biplane.runner.swarm.Swarm;
import io.biplane.scenario.model.Lineage;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.seeds.SeedList;
import io.biplane.search.swarm.ClassBudget;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** How much a swarm tries, and when it has tried enough. */
final class SwarmFlags {
    /** What a budget has to be more than, and one that is. */
    private static final String EXAMPLE = "0, such as 10m";

    private static final List<String> FLOORS =
            List.of("runs", "faults", "sometimes", "operations", "served", "canary");

    @Option(
            names = "--seeds",
            paramLabel = "A..B|A,B,...",
            defaultValue = "1..100",
            description = "Seeds to run each file with. Default: 1..100.")
    private String seeds;

    @Mixin
    private ManyRunsFlags many;

    @Option(
            names = "--budget",
            paramLabel = "TIME",
            description =
                    "Real-time limit for the swarm, with a unit: 10m. Runs still in progress then"
                            + " are abandoned. Default: none.")
    private Optional<String> budget = Optional.empty();

    @Option(
            names = "--seed-budget",
            paramLabel = "TIME",
            defaultValue = "5m",
            description = "Real-time limit per run. Default: 5m.")
    private String seedBudget;

    @Option(
            names = "--class-budget",
            paramLabel = "N",
            description =
                    "Stop when this many runs have failed in the same way. Each failure costs a"
                            + " process to confirm it. Default: none.")
    private Optional<Integer> classBudget = Optional.empty();

    @Option(
            names = "--from",
            paramLabel = "MARK[:SEED]",
            description =
                    "Start the search at a mark of the timeline. Up to the mark, every run uses"
                            + " one seed (default 1): MARK or MARK:SEED. For a run with --draws-of, append"
                            + " those seeds: MARK:731:5,402.")
    private Optional<String> from = Optional.empty();

    @Option(
            names = "--no-explore",
            description =
                    "Let every seed choose its faults and conditions independently. By default,"
                            + " later runs reuse the choices of earlier runs that reached new coverage.")
    private boolean noExplore;

    @Option(
            names = "--repeat",
            paramLabel = "N",
            description =
                    "Repeat every Nth run in another process and compare the traces; 0 turns this"
                            + " off. Default: every 20th, up to 3 runs.")
    private Optional<Integer> repeat = Optional.empty();

    @Option(
            names = "--gate",
            description = "For CI: succeed only if every seed ran and all coverage minimums were"
                    + " reached. Running out of budget first is a failure.")
    private boolean gate;

    @Option(
            names = "--floor",
            paramLabel = "NAME=N",
            description =
                    "Coverage minimums, with defaults in brackets. Without --gate, the budget may"
                            + " end the swarm once they are reached. runs: runs completed (all). faults:"
                            + " faults that took effect, per kind in the files, which need at least one"
                            + " (1). sometimes: runs that reach each event (1). operations: acknowledged"
                            + " operations (1). served: percentage of runs in which every load was served"
                            + " after the last fault (100). canary: 1 if runs with an injected violation"
                            + " must fail (1). A 'sometimes' event or a buggify point: runs that reach it"
                            + " (0).")
    private Map<String, String> floors = new LinkedHashMap<>();

    @Option(
            names = "--resume",
            paramLabel = "FOLDER",
            description = "Continue an interrupted or killed swarm, such as store/current. Give the"
                    + " same files, flags and seeds.")
    private Optional<Path> resume = Optional.empty();

    @Option(
            names = {"-q", "--quiet"},
            description = "Print only the summary and the verdict, without rows or progress.")
    private boolean quiet;

    SeedList seeds() {
        return SeedList.ofFlag(seeds);
    }

    ManyRunsFlags many() {
        return many;
    }

    /** Whether later runs are made of what earlier ones have reached. */
    boolean explores() {
        return !noExplore;
    }

    /** The last of how many runs is made again in another process; 0: none is. */
    int repeatEvery() {
        int every = repeat.orElse(20);
        if (every < 0) {
            throw CommandFailure.usage("--repeat has to be 0 or more, is " + every);
        }
        return every;
    }

    /** How many runs are repeated at most, besides the failures. */
    int repeatLimit() {
        return repeat.isPresent() ? Integer.MAX_VALUE : 3;
    }

    /** Folder of the swarm to go on with. */
    Optional<Path> resume() {
        return resume;
    }

    /** Real time for everything; without a budget as good as for ever. */
    long budgetNanos() {
        return budget.map(text -> BudgetText.nanos("--budget", text, EXAMPLE))
                .orElse(Long.MAX_VALUE / 4);
    }

    /**
     * The end of the budget, in which no run begins and some are made again: a fresh process takes
     * three times as long for one. A gate has none, as it needs all its runs.
     */
    long reservedNanos() {
        if (gate || budget.isEmpty() || repeatEvery() == 0) {
            return 0;
        }
        long share = budgetNanos() / (repeatEvery() + 3L) * 3;
        // Three runs take no longer in a long search than in a short one.
        return repeat.isPresent()
                ? share
                : Math.min(share, seedBudgetNanos() + FreshProcess.SPARE_NANOS);
    }

    /** Refuses now what would be found wrong only when all is over. */
    void check() {
        repeatEvery();
        classBudget();
    }

    /** Runs that may be broken in one way; without a budget all. */
    int classBudget() {
        int runs = classBudget.orElse(ClassBudget.NONE);
        if (runs < 1) {
            throw CommandFailure.usage("--class-budget has to be 1 or more, is " + runs);
        }
        return runs;
    }

    /** The value for the scenario's key {@code from}. */
    Optional<String> from() {
        return from.map(text -> {
            if (!text.matches("[A-Za-z0-9_-]+(:[0-9]+(:[^:]+)?)?")) {
                throw CommandFailure.usage(
                        "--from takes the name of a mark, or a name and a seed such as behind:17, not '"
                                + text + "'");
            }
            String[] parts = text.split(":", -1);
            if (parts.length == 1) {
                return text;
            }
            Lineage past = ScenarioFlags.lineage("--from", parts.length > 2 ? parts[2] : "");
            List<String> splices = past.splices().stream().map(Lineage::text).toList();
            return "{ mark: " + parts[0] + ", seed: " + parts[1]
                    + (past.seeds().isEmpty() ? "" : ", draws_of: " + past.seeds())
                    + (splices.isEmpty() ? "" : ", splice: " + splices) + " }";
        });
    }

    long seedBudgetNanos() {
        return BudgetText.nanos("--seed-budget", seedBudget, EXAMPLE);
    }

    /** Empty without {@code --gate} and {@code --floor}. */
    Optional<Floors> floors(int runs) {
        Map<String, Integer> mechanisms = new TreeMap<>();
        for (String name : floors.keySet()) {
            if (Swarm.mechanisms().contains(name)) {
                mechanisms.put(name, (int) floor(name, 0));
            } else if (!FLOORS.contains(name)) {
                throw CommandFailure.usage(
                        "--floor: there is no coverage minimum '" + name + "'; there are "
                                + String.join(", ", FLOORS)
                                + ", 'sometimes' events such as snapshot_sent, and buggify points such as log.cut_early");
            }
        }
        if (floor("runs", runs) > runs) {
            throw CommandFailure.usage("--floor runs=" + floors.get("runs")
                    + " cannot be reached: files and --seeds make " + runs + " runs");
        }
        if (floor("served", 100) > 100) {
            throw CommandFailure.usage("--floor served is a share in percent, at most 100");
        }
        return gate || !floors.isEmpty()
                ? Optional.of(new Floors(
                        (int) floor("runs", runs),
                        new Floors.Reached(
                                (int) floor("faults", 1), (int) floor("sometimes", 1), mechanisms),
                        floor("operations", 1),
                        (int) floor("served", 100),
                        floor("canary", 1) > 0))
                : Optional.empty();
    }

    /** Whether a budget that ends is no success, whatever was tried until then. */
    boolean isGate() {
        return gate;
    }

    private long floor(String name, long byDefault) {
        String text = floors.getOrDefault(name, String.valueOf(byDefault));
        if (!text.matches("[0-9]{1,9}")) {
            throw CommandFailure.usage(
                    "--floor " + name + " takes a whole number, not '" + text + "'");
        }
        return Long.parseLong(text);
    }

    SwarmConsole console(CliEnvironment environment, ConsoleFlags consoleFlags) {
        return new SwarmConsole(
                environment.out(),
                environment.err(),
                ManyRunsFlags.console(environment, consoleFlags.style(environment), quiet));
    }
}
