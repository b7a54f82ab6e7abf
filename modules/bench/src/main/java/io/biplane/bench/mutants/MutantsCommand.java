package io.biplane.bench.mutants;

import io.biplane.cli.flags.BudgetText;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.ExitCode;
import io.biplane.search.seeds.SeedList;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** {@code biplane mutants}: plants bugs, one at a time, and has a swarm look for them. */
@Command(
        name = "biplane mutants",
        sortOptions = false,
        usageHelpAutoWidth = false,
        description = {
            "Mutation testing: for each mutant, change a copy of the sources, run seeds"
                    + " of a scenario until one fails, print the check that detected it, and shrink"
                    + " that run.",
            "A mutant counts as detected only if it was reached in the failing run, and"
                    + " both that run and the shrunk file pass without it."
        },
        footer = {
            "",
            "Exit codes: 0 every mutant was detected or is known to survive; 1 some were"
                    + " not detected, or a seed fails without a mutant; 2 usage error; 4 the list"
                    + " of mutants has an error, or a change does not apply to the sources."
        })
public final class MutantsCommand implements Callable<Integer> {
    /** A file that is wrong is so with each of its thousands of seeds. */
    private static final int TOLD_SEEDS_MAX = 20;

    private final Path root;
    private final String classPath;
    private final PrintStream out;
    private final PrintStream err;

    @Parameters(
            paramLabel = "NAME",
            arity = "0..*",
            description = "Mutants or areas to run. Default: all.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--seeds",
            paramLabel = "A..B|A,B,...",
            defaultValue = "1..10000",
            description = "Seeds to try, in this order. Default: 1..10000.")
    private String seeds;

    @Option(
            names = "--with",
            paramLabel = "FILE",
            description = "Scenario to run, relative to the checkout, or 'storm' for a single Raft"
                    + " group. Default: the one that each mutant names, usually a small cluster"
                    + " with one fault per second.")
    private Optional<String> scenario = Optional.empty();

    @Option(
            names = "--budget",
            paramLabel = "TIME",
            defaultValue = "60s",
            description = "Processor time per mutant, with a unit: 30m. Default: 60s.")
    private String budget;

    @Option(
            names = "--shrink-budget",
            paramLabel = "TIME",
            defaultValue = "60s",
            description =
                    "Processor time for shrinking the run that detected a mutant. Default: 60s.")
    private String shrinkBudget;

    @Option(names = "--no-shrink", description = "Do not shrink the failing runs.")
    private boolean isNotShrinking;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            description =
                    "Number of mutants searched in parallel. Default: the number of processors.")
    private Optional<Integer> jobs = Optional.empty();

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description =
                    "Folder for table.md, stories.md and their data; entries of other mutants are"
                            + " kept. Default: store/mutants.")
    private Optional<Path> folder = Optional.empty();

    @Option(names = "--list", description = "Print the names of the mutants and exit.")
    private boolean isList;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    private boolean help;

    /**
     * The command over a checkout.
     *
     * @param classPath what was built from it
     */
    public MutantsCommand(Path root, String classPath, PrintStream out, PrintStream err) {
        this.root = root;
        this.classPath = classPath;
        this.out = out;
        this.err = err;
    }

    /** Runs it, and returns how the process should end. */
    public int run(String... arguments) {
        return new CommandLine(this)
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .setExecutionExceptionHandler((failure, command, parsed) -> {
                    if (failure instanceof CommandFailure || failure instanceof IOException) {
                        err.println("mutants: " + failure.getMessage());
                        return failure instanceof CommandFailure
                                ? ExitCode.USAGE.number()
                                : ExitCode.INTERNAL.number();
                    }
                    throw failure;
                })
                .execute(arguments);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<PlantedBug> catalogue;
        try {
            catalogue = Catalogue.read(root);
        } catch (IllegalArgumentException wrong) {
            err.println("mutants: " + wrong.getMessage());
            return ExitCode.BAD_SCENARIO.number();
        }
        try {
            if (scenario.isPresent() && !Seeds.BUILT_IN.containsKey(scenario.get())) {
                check(root.resolve(scenario.get()));
            }
        } catch (InvalidScenario invalid) {
            err.println("mutants: --with: " + invalid.getMessage());
            return ExitCode.BAD_SCENARIO.number();
        }
        List<PlantedBug> wanted = wanted(catalogue).stream()
                .map(bug -> scenario.map(bug::with).orElse(bug))
                .toList();
        if (isList) {
            wanted.forEach(bug -> out.println(bug.name() + ": " + bug.plants()));
            return ExitCode.OK.number();
        }
        if (!Sources.canCompile()) {
            throw CommandFailure.usage("this Java has no compiler, and changed sources need one;"
                    + " set JAVA_HOME to a JDK");
        }
        Sources sources = Sources.below(root);
        List<String> misfits = misfits(sources, wanted);
        if (!misfits.isEmpty()) {
            misfits.forEach(misfit -> err.println("mutants: " + misfit));
            return ExitCode.BAD_SCENARIO.number();
        }
        Path own = folder.orElse(root.resolve("store").resolve("mutants"));
        Hunt hunt = new Hunt(
                new Hunt.Build(sources, classPath, root.resolve("target/mutants")),
                seedList(),
                budgets());
        Runtime.getRuntime().addShutdownHook(new Thread(hunt::close, "children"));
        Findings findings = Findings.in(own);
        search(hunt, wanted, finding -> findings.add(finding, catalogue));
        long missed = wanted.stream()
                .filter(bug -> bug.survives().isEmpty())
                .filter(bug -> !findings.isFound(bug))
                .count();
        out.println(wanted.stream().filter(findings::isFound).count() + " of " + wanted.size()
                + " found; " + own.resolve(FindingPages.TABLE));
        List<String> anyway = hunt.brokenAnyway();
        anyway.stream()
                .limit(TOLD_SEEDS_MAX)
                .forEach(seed -> out.println("failed without any mutant: " + seed));
        if (anyway.size() > TOLD_SEEDS_MAX) {
            out.println("and " + (anyway.size() - TOLD_SEEDS_MAX) + " more");
        }
        return missed == 0 && anyway.isEmpty() ? ExitCode.OK.number() : ExitCode.BROKEN.number();
    }

    /** Keeps what was found, at once: whoever ends the command loses nothing. */
    private interface Keeper {
        void keep(Finding finding) throws IOException;
    }

    private void search(Hunt hunt, List<PlantedBug> wanted, Keeper keeper)
            throws IOException, InterruptedException {
        int threads = jobs.orElse(Runtime.getRuntime().availableProcessors());
        if (threads < 1) {
            throw CommandFailure.usage("--jobs has to be at least 1");
        }
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        ExecutorCompletionService<Finding> searches = new ExecutorCompletionService<>(pool);
        try {
            wanted.forEach(bug -> searches.submit(() -> hunt.search(bug)));
            for (int done = 1; done <= wanted.size(); done++) {
                Finding finding = searches.take().get();
                keeper.keep(finding);
                out.println(done + "/" + wanted.size() + " " + finding.words());
            }
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof IOException told) {
                throw told;
            }
            throw new IllegalStateException(failed.getCause());
        } finally {
            pool.shutdownNow();
            hunt.close();
        }
    }

    private List<PlantedBug> wanted(List<PlantedBug> catalogue) {
        if (names.isEmpty()) {
            return catalogue;
        }
        List<PlantedBug> wanted = new ArrayList<>();
        for (String name : names) {
            List<PlantedBug> named = catalogue.stream()
                    .filter(bug -> bug.name().equals(name) || bug.area().equals(name))
                    .toList();
            if (named.isEmpty()) {
                throw CommandFailure.usage(
                        "there is no mutant '" + name + "'; --list prints the names");
            }
            named.stream().filter(bug -> !wanted.contains(bug)).forEach(wanted::add);
        }
        return wanted;
    }

    private static List<String> misfits(Sources sources, List<PlantedBug> wanted) {
        return wanted.stream()
                .flatMap(bug -> bug.changes().stream()
                        .flatMap(change -> sources.misfit(change).stream())
                        .map(misfit -> bug.name() + ": " + misfit))
                .toList();
    }

    private SeedList seedList() {
        try {
            return SeedList.parse(seeds);
        } catch (IllegalArgumentException wrong) {
            throw CommandFailure.usage("--seeds: " + wrong.getMessage());
        }
    }

    private Hunt.Budget budgets() {
        String remedy = "0, such as 60s";
        return new Hunt.Budget(
                BudgetText.nanos("--budget", budget, remedy),
                isNotShrinking
                        ? OptionalLong.empty()
                        : OptionalLong.of(
                                BudgetText.nanos("--shrink-budget", shrinkBudget, remedy)));
    }

    /** Here, and not in the process that runs it, which would end without a word. */
    private static void check(Path with) throws IOException, InvalidScenario {
        if (!Files.isRegularFile(with)) {
            throw CommandFailure.usage("--with: there is no file " + with);
        }
        ScenarioFile.load(with, Overrides.NONE);
    }
}
