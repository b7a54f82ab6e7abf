package io.biplane.cli.swarm;

import io.biplane.cli.flags.CodeHost;
import io.biplane.cli.flags.ConsoleFlags;
import io.biplane.cli.swarm.SwarmCommand.Changes;
import io.biplane.clustered.lease.Leases;
import io.biplane.clustered.message.ToWorker;
import io.biplane.report.console.Annotations;
import io.biplane.report.console.SwarmConsole;
import io.biplane.report.outline.FailureWords;
import io.biplane.report.swarm.SwarmFiles;
import io.biplane.runner.api.ScenarioEngine;
import io.biplane.runner.api.ShellWord;
import io.biplane.runner.swarm.Floors;
import io.biplane.runner.swarm.Swarm;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.model.Lineage;
import io.biplane.search.process.BuildId;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.ExitCode;
import io.biplane.search.process.Interruption;
import io.biplane.search.seeds.SeedList;
import io.biplane.search.store.RunFolder;
import io.biplane.search.swarm.Canaries;
import io.biplane.search.swarm.ClassBudget;
import io.biplane.search.swarm.Corpus;
import io.biplane.search.swarm.Cost;
import io.biplane.search.swarm.Driver;
import io.biplane.search.swarm.Generations;
import io.biplane.search.swarm.Journal;
import io.biplane.search.swarm.Orders;
import io.biplane.search.swarm.SwarmTimings;
import io.biplane.search.swarm.Visitors;
import io.biplane.search.swarm.Workers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/** Runs a swarm: orders the runs, has failures confirmed, prints, and has the files written. */
final class SwarmRunner {
    private final CliEnvironment environment;
    private final SwarmFlags flags;
    private final ConsoleFlags consoleFlags;
    private final Changes changes;
    private final List<ScenarioFile> files;
    private final SeedList seeds;
    private final SwarmConsole console;
    private final Driver driver;
    private final Orders orders;

    /** The wall-clock time at which the budget ends. */
    private final long until;

    /** A runner for one command line. */
    SwarmRunner(
            CliEnvironment environment,
            SwarmFlags flags,
            ConsoleFlags consoleFlags,
            Changes changes,
            List<ScenarioFile> files,
            SeedList seeds,
            long startedAt) {
        this.environment = environment;
        this.flags = flags;
        this.consoleFlags = consoleFlags;
        this.changes = changes;
        this.files = files;
        this.seeds = seeds;
        this.console = flags.console(environment, consoleFlags);
        this.until = startedAt + flags.budgetNanos();
        this.driver = new Driver(
                files.stream()
                        .map(file -> new Driver.Source(file, List.of(), changes.typed(), true))
                        .toList(),
                seeds,
                new Driver.Means(
                        environment,
                        console,
                        flags.many().threads(),
                        flags.many().bind(),
                        startedAt,
                        flags.budgetNanos()));
        this.orders = driver.orders();
    }

    /** Runs every file with every seed, as far as the budget goes. */
    ExitCode run() {
        Optional<Floors> floors = flags.floors(orders.count());
        flags.check();
        Path store = flags.many().store(environment);
        Optional<Path> begun = Optional.empty();
        try (Interruption.Polling _ = environment.interruption().poll()) {
            Corpus corpus = Corpus.of(store);
            Plan plan = plan(corpus);
            flags.many().bind().ifPresent(bind -> Visitors.check(bind, plan.order()));
            // Before anything runs: a folder that cannot be written would cost all results.
            RunFolder folder = RunFolder.prepare(
                    store,
                    "swarm",
                    seeds.seeds().size() + "seeds",
                    environment.now().get());
            Journal journal = Journal.in(folder.path());
            if (plan.earlier().isPresent()) {
                journal.takeAttemptsOf(plan.earlier().get());
            }
            journal.begin(plan.order().id(), asked(), orders.paths(), plan.first(), plan.known());
            begun = Optional.of(folder.path());
            console.started(driver.asked(), folder.path().toString());
            Cost cost = new Cost();
            Leases leases =
                    makeRuns(plan, folder, cost, new Watch(confirming(plan, folder), journal));
            boolean isCut = isPast(until - flags.reservedNanos());
            Swarm made = driver.results();
            made = made.with(repeated(plan, made.runs(), folder), made.ending());
            journal.addDiverged(made.runs());
            Swarm swarm = floors.filter(Floors::canaries).isPresent()
                    ? made.with(canaries().of(made))
                    : made;
            boolean isLate = isPast(until);
            List<String> missed = missed(swarm, floors, flags.isGate() ? isLate : isCut);
            if (flags.isGate()) {
                missed.addAll(
                        corpus.missedBy(swarm.runs(), orders, changes.ofFiles(), flags.explores()));
            }
            // Before the files: what was found is told on a full disk, too.
            console.summary(swarm, missed);
            corpus.update(swarm.runs(), BuildId.running(), changes.ofFiles(), environment::tell);
            SwarmTimings timings = new SwarmTimings(
                    driver.wallNanos(), cost.work(swarm.runs().size()), leases.attempts());
            timings.write(folder.path(), orders);
            ExitCode code = end(swarm, missed, folder, timings.words());
            leave(journal, swarm, code, isLate, isCut);
            boolean isBadFile =
                    code == ExitCode.INCONCLUSIVE && driver.impossible().isPresent();
            return isBadFile ? ExitCode.BAD_SCENARIO : code;
        } catch (UncheckedIOException unwritable) {
            throw Journal.unwritable(store, begun, unwritable.getCause());
        } catch (IOException unwritable) {
            throw Journal.unwritable(store, begun, unwritable);
        }
    }

    private boolean isPast(long nanos) {
        return environment.nanos().getAsLong() > nanos;
    }

    /** Whether no more processes are started to confirm or repeat runs. */
    private boolean isOver() {
        return environment.interruption().isRequested() || isPast(until);
    }

    /** It stays while anything is left to do, be it only what comes behind the last run. */
    private void leave(Journal journal, Swarm swarm, ExitCode code, boolean isLate, boolean isCut)
            throws IOException {
        boolean isWhole = swarm.runs().size() == swarm.wanted()
                && swarm.runs().stream().allMatch(orders::isWhole)
                && !(isLate && swarm.runs().stream().anyMatch(Confirming::isOwed))
                && !(flags.isGate() && (isLate || Repetition.missing(swarm) > 0));
        String goOn = "continue with --resume " + ShellWord.of(journal.path().getParent());
        if (code == ExitCode.INTERRUPTED) {
            environment.tell(goOn);
        } else if (isWhole) {
            journal.end();
        } else if (isCut) {
            environment.tell("--budget has ended; " + goOn);
        }
    }

    private Confirming confirming(Plan plan, RunFolder folder) {
        FreshProcess process = new FreshProcess(
                environment.children(),
                () -> environment.interruption().isRequested()
                        || environment.nanos().getAsLong() - FreshProcess.SPARE_NANOS > until);
        List<String> arguments = changes.arguments();
        return new Confirming(
                driver.asked(), plan.order(), arguments, folder.path(), process, environment);
    }

    /** @param isLate whether the budget has ended; of a search, the part of it that is for runs */
    private List<String> missed(Swarm swarm, Optional<Floors> floors, boolean isLate) {
        List<String> missed =
                new ArrayList<>(floors.map(some -> some.missed(swarm)).orElse(List.of()));
        driver.impossible().ifPresent(missed::add);
        long unrepeated = Repetition.missing(swarm);
        if (environment.interruption().isRequested()) {
            missed.add("interrupted: after " + swarm.runs().size() + " of " + swarm.wanted()
                    + " runs");
        } else if (flags.isGate() && isLate) {
            missed.add(
                    "budget: it ended before the gate did; give a longer --budget, or fewer --seeds");
        } else if (isLate && missed.stream().anyMatch(floor -> floor.startsWith("runs:"))) {
            missed.add(
                    "budget: it ended before the coverage minimums were reached; give a longer --budget");
        } else if (flags.isGate()
                && swarm.runs().stream().anyMatch(run -> run.run().isEmpty())) {
            missed.add("budget: it ended runs; give a longer --seed-budget, unless they hang");
        } else if (flags.isGate() && unrepeated > 0) {
            missed.add(
                    "repeated: " + unrepeated + " runs could not be repeated in another process");
        }
        if (missed.isEmpty()
                && swarm.share(SwarmRun.Verdict.HELD).count() == 0
                && swarm.share(SwarmRun.Verdict.BROKEN).count() == 0) {
            missed.add("runs: none passed, and none failed");
        }
        return missed;
    }

    /**
     * What there is to do.
     *
     * @param first by number, the draws of runs that were broken last time: they are begun first
     * @param known runs that an earlier process has made
     * @param earlier the folder of that one
     */
    private record Plan(
            ToWorker.Order order,
            Map<Integer, Lineage> first,
            List<SwarmRun> known,
            Optional<Path> earlier) {}

    private Plan plan(Corpus corpus) throws IOException {
        ToWorker.Order order = orders.order(
                BuildId.running(), changes.arguments(), flags.seedBudgetNanos(), flags.explores());
        if (flags.resume().isEmpty()) {
            return new Plan(order, first(corpus), List.of(), Optional.empty());
        }
        Path earlier = flags.resume().get();
        Journal journal = Journal.in(earlier);
        List<SwarmRun> known = journal
                .read(
                        paths -> orders.id(
                                BuildId.running(), changes.arguments(), flags.explores(), paths),
                        asked(),
                        orders,
                        environment::tell)
                .stream()
                .filter(orders::isWhole)
                .toList();
        // With which run a class budget ends depends on the order.
        Map<Integer, Lineage> first =
                flags.classBudget() == ClassBudget.NONE ? first(corpus) : new TreeMap<>();
        first.putAll(journal.first());
        // A link such as store/current is about to point elsewhere.
        return new Plan(order, first, known, Optional.of(earlier.toRealPath()));
    }

    private String asked() {
        return Journal.words(files, seeds, changes.ofFiles(), flags.explores());
    }

    private Map<Integer, Lineage> first(Corpus corpus) throws IOException {
        return corpus.first(
                orders, changes.ofFiles(), flags.explores(), BuildId.running(), environment::tell);
    }

    /** Here, and wherever workers are; the result says who had which. */
    private Leases makeRuns(Plan plan, RunFolder folder, Cost cost, Watch watch)
            throws IOException {
        Leases leases =
                watch.journal.leases(orders.count(), plan.first().keySet(), environment::tell);
        Generations generations = new Generations(orders, leases, plan.first());
        ToIntFunction<SwarmRun> numberOf = orders.numbering();
        ClassBudget classBudget =
                new ClassBudget(flags.classBudget(), numberOf, plan.first().keySet());
        Consumer<SwarmRun> count = classBudget::ended;
        Consumer<SwarmRun> learn = generations.learning(flags.explores(), numberOf);
        Consumer<SwarmRun> note = count.andThen(learn);
        Consumer<SwarmRun> resume =
                classBudget.inTurn(run -> watch.resume(run, plan.earlier().orElseThrow()));
        for (SwarmRun run : plan.known()) {
            leases.end(numberOf.applyAsInt(run));
            note.andThen(resume).accept(run);
        }

        BooleanSupplier isLate = () -> isPast(until - flags.reservedNanos());
        BooleanSupplier isOver = () -> environment.interruption().isRequested()
                || classBudget.spentBy().isPresent()
                || isLate.getAsBoolean();
        // First: it waits for the thread that warms up, beside which logging cannot be set up.
        ScenarioEngine engine = cost.of(environment.engine().get());
        driver.run(
                new Workers(engine, isOver, environment.nanos(), flags.seedBudgetNanos(), isLate),
                plan.order(),
                leases,
                generations::drawsOf,
                new Driver.Listener(
                        // Not sooner: the link may name what is resumed, or a swarm that has the
                        // port.
                        () -> unchecked(folder::makeCurrent),
                        note.andThen(classBudget.inTurn(watch::received, watch::ended)),
                        count.andThen(watch::received),
                        learn.andThen(classBudget.inTurn(watch::settle))));
        classBudget.tellRest();
        classBudget
                .spentBy()
                .filter(_ -> driver.results().ending() != Swarm.Ending.COMPLETE)
                .ifPresent(failure -> environment.tell("--class-budget " + flags.classBudget()
                        + " is used up, and no more runs are made: "
                        + FailureWords.of(failure, List.of())));
        return leases;
    }

    /** A share of them is made again, unless all is over. */
    private List<SwarmRun> repeated(Plan plan, List<SwarmRun> runs, RunFolder folder)
            throws IOException {
        if (flags.repeatEvery() == 0 || isOver()) {
            return runs;
        }
        int threads = Math.min(flags.many().threads(), orders.count());
        return new Repetition(
                        plan.order(),
                        orders,
                        flags.repeatEvery(),
                        flags.repeatLimit(),
                        new FreshProcess(environment.children(), this::isOver))
                .of(runs, folder.path().resolve("repeated"), threads, environment.err());
    }

    /** Made when all else is over, and whether or not the budget is. */
    private Canaries canaries() {
        Workers workers = new Workers(
                environment.engine().get(),
                environment.interruption()::isRequested,
                environment.nanos(),
                flags.seedBudgetNanos());
        ToIntFunction<SwarmRun> numberOf = orders.numbering();
        return new Canaries(workers, run -> driver.job(numberOf.applyAsInt(run), run.drawsOf()));
    }

    private ExitCode end(Swarm swarm, List<String> missed, RunFolder folder, String speed)
            throws IOException {
        ExitCode code =
                SwarmCommand.code(swarm, missed, environment.interruption().isRequested());
        String verdict = SwarmCommand.word(code);
        SwarmFiles.write(swarm, files, verdict, missed, folder.path());
        folder.log(environment.now().get(), verdict + ", " + speed);
        folder.complete(environment.now().get());
        Path page = folder.told(SwarmFiles.PAGE, true);
        console.end(verdict, swarm, page.toString(), speed);
        if (consoleFlags.isAnnotating()) {
            CodeHost.tell(Annotations.of(swarm, missed), environment, console::line);
        }
        return code;
    }

    private interface Writing {
        void run() throws IOException;
    }

    private static void unchecked(Writing writing) {
        try {
            writing.run();
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
    }

    /** Keeps, writes down and prints each run that is over. */
    private final class Watch {
        private final Confirming confirming;
        private final Journal journal;

        Watch(Confirming confirming, Journal journal) {
            this.confirming = confirming;
            this.journal = journal;
        }

        /** Takes a run of an earlier process, which the journal has already. */
        void resume(SwarmRun run, Path earlier) {
            unchecked(() -> {
                boolean isPutOff = Confirming.isOwed(run) && isOver();
                SwarmRun now = isPutOff ? run : confirming.of(run, earlier);
                keep(now, now.confirmation() != run.confirmation());
            });
        }

        void ended(SwarmRun run) {
            keep(confirming.of(run), true);
        }

        /** One that may have to wait behind others, or their confirmations. */
        void received(SwarmRun run) {
            unchecked(() -> journal.add(Confirming.putOff(run)));
        }

        /** Its turn has come. Workers may find more than can be confirmed within the budget. */
        void settle(SwarmRun run) {
            boolean isConfirmed = run.verdict() == SwarmRun.Verdict.BROKEN && !isOver();
            keep(isConfirmed ? confirming.of(run) : Confirming.putOff(run), isConfirmed);
        }

        private void keep(SwarmRun run, boolean isNew) {
            driver.keep(
                    run,
                    _ -> unchecked(() -> {
                        console.ended(driver.asked(), run);
                        if (isNew) {
                            journal.add(run);
                        }
                        SwarmFiles.add(driver.asked().file(run), run, confirming.folder());
                    }));
        }
    }
}
