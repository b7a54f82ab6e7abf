package io.biplane.cli.swarm;

import io.biplane.cli.flags.CodeHost;
import io.biplane.cli.flags.ConsoleFlags;
import io.biplane.cli.swarm.SwarmCommand.Changes;
import io.biplane.clustered.coordinator.SwarmCoordinator;
import io.biplane.clustered.lease.Leases;
import io.biplane.clustered.message.ToWorker;
import io.biplane.report.console.Annotations;
import io.biplane.report.console.SwarmConsole;
import io.biplane.report.swarm.FailureWords;
import io.biplane.report.swarm.SwarmFiles;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.ScenarioEngine;
import io.biplane.runner.api.ShellWord;
import io.biplane.runner.swarm.Floors;
import io.biplane.runner.swarm.Swarm;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.scenario.language.InvalidScenario;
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
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.ToIntFunction;

/** Runs a swarm: orders the runs, has failures confirmed, prints, and has the files written. */
final class SwarmRunner {
    private final CliEnvironment environment;
    private final SwarmFlags flags;
    private final ConsoleFlags consoleFlags;
    private final Changes changes;

    /** A runner for one command line. */
    SwarmRunner(
            CliEnvironment environment,
            SwarmFlags flags,
            ConsoleFlags consoleFlags,
            Changes changes) {
        this.environment = environment;
        this.flags = flags;
        this.consoleFlags = consoleFlags;
        this.changes = changes;
    }

    /** Runs every file with every seed, as far as the budget goes. */
    ExitCode run(List<ScenarioFile> files, SeedList seeds, long startedAt) {
        int wanted = files.size() * seeds.seeds().size();
        Optional<Floors> floors = flags.floors(wanted);
        int threads = flags.jobs(wanted);
        flags.check();
        long until = startedAt + flags.budgetNanos();
        Path store = flags.store(environment);
        Optional<Path> begun = Optional.empty();
        try (Interruption.Polling polling = environment.interruption().poll()) {
            Corpus corpus = Corpus.of(store);
            Plan plan = plan(files, seeds, corpus);
            flags.bind().ifPresent(bind -> Visitors.check(bind, plan.order()));
            // Before anything runs: a folder that cannot be written would cost all results.
            RunFolder folder = RunFolder.prepare(
                    store,
                    "swarm",
                    seeds.seeds().size() + "seeds",
                    environment.now().get());
            Journal journal = plan.begin(folder.path(), asked(files, seeds));
            begun = Optional.of(folder.path());
            Swarm none = Swarm.before(headers(files, seeds), seeds.text(), wanted);
            SwarmConsole console = flags.console(environment, consoleFlags);
            console.started(none, folder.path().toString());
            Cost cost = new Cost();
            Watch watch =
                    new Watch(confirming(none, plan, folder, until), journal, console, startedAt);
            Leases leases =
                    makeRuns(plan, folder, threads, until - flags.reservedNanos(), cost, watch);
            boolean isCut = environment.nanos().getAsLong() > until - flags.reservedNanos();
            Swarm.Ending ending = watch.ending();
            List<SwarmRun> runs = repeated(plan, watch.runs, folder, until, threads);
            journal.addDiverged(runs);
            Swarm made = none.with(runs, ending);
            Swarm swarm = floors.isPresent() ? made.with(canaries(plan.orders()).of(made)) : made;
            boolean isLate = environment.nanos().getAsLong() > until;
            List<String> missed = new ArrayList<>(unrun(corpus, runs, plan));
            missed.addAll(0, missed(swarm, floors, flags.isGate() ? isLate : isCut, watch));
            // Before the files: what was found is told on a full disk, too.
            console.summary(swarm, missed);
            corpus.update(swarm.runs(), buildId(), changes.ofFiles(), environment::tell);
            SwarmTimings timings = new SwarmTimings(
                    environment.nanos().getAsLong() - startedAt,
                    cost.work(runs.size()),
                    leases.attempts());
            timings.write(folder.path(), plan.orders());
            ExitCode code = end(swarm, files, missed, folder, console, timings.words());
            leave(journal, plan.orders(), swarm, code, isLate, isCut);
            boolean isBadFile = code == ExitCode.INCONCLUSIVE && !watch.impossible.isEmpty();
            return isBadFile ? ExitCode.BAD_SCENARIO : code;
        } catch (UncheckedIOException unwritable) {
            throw Journal.unwritable(store, begun, unwritable.getCause());
        } catch (IOException unwritable) {
            throw Journal.unwritable(store, begun, unwritable);
        } catch (InvalidScenario drawn) {
            throw new IllegalStateException("the files were checked with these seeds", drawn);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("stopped while seeds ran", stopped);
        }
    }

    /** It stays while anything is left to do, be it only what comes behind the last run. */
    private void leave(
            Journal journal,
            Orders orders,
            Swarm swarm,
            ExitCode code,
            boolean isLate,
            boolean isCut)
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

    private Confirming confirming(Swarm asked, Plan plan, RunFolder folder, long until) {
        FreshProcess process = new FreshProcess(() -> environment.interruption().isRequested()
                || environment.nanos().getAsLong() - FreshProcess.SPARE_NANOS > until);
        List<String> arguments = changes.arguments();
        return new Confirming(asked, plan.order(), arguments, folder.path(), process, environment);
    }

    /** @param isLate whether the budget has ended; of a search, the part of it that is for runs */
    private List<String> missed(Swarm swarm, Optional<Floors> floors, boolean isLate, Watch watch) {
        List<String> missed =
                new ArrayList<>(floors.map(some -> some.missed(swarm)).orElse(List.of()));
        missed.addAll(watch.impossible);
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

    private List<String> unrun(Corpus corpus, List<SwarmRun> runs, Plan plan) {
        return flags.isGate()
                ? corpus.missedBy(runs, plan.orders(), changes.ofFiles(), flags.explores())
                : List.of();
    }

    /**
     * What there is to do.
     *
     * @param first by number, the draws of runs that were broken last time: they are begun first
     * @param known runs that an earlier process has made
     * @param earlier the folder of that one
     */
    private record Plan(
            Orders orders,
            ToWorker.Order order,
            Map<Integer, Lineage> first,
            List<SwarmRun> known,
            Optional<Path> earlier) {
        Journal begin(Path folder, String asked) throws IOException {
            Journal journal = Journal.in(folder);
            if (earlier.isPresent()) {
                journal.takeAttemptsOf(earlier.get());
            }
            journal.begin(order.id(), asked, orders.paths(), first, known);
            return journal;
        }

        Leases leases(Journal journal, Consumer<String> tell) throws IOException {
            return journal.leases(orders.count(), first.keySet(), tell);
        }
    }

    private Plan plan(List<ScenarioFile> files, SeedList seeds, Corpus corpus) throws IOException {
        Orders orders = new Orders(files, seeds.seeds());
        ToWorker.Order order = orders.order(
                buildId(), changes.arguments(), flags.seedBudgetNanos(), flags.explores());
        if (flags.resume().isEmpty()) {
            return new Plan(orders, order, first(corpus, orders), List.of(), Optional.empty());
        }
        Path earlier = flags.resume().get();
        Journal journal = Journal.in(earlier);
        List<SwarmRun> known = journal
                .read(
                        paths -> orders.id(buildId(), changes.arguments(), flags.explores(), paths),
                        asked(files, seeds),
                        orders,
                        environment::tell)
                .stream()
                .filter(orders::isWhole)
                .toList();
        // With which run a class budget ends depends on the order.
        Map<Integer, Lineage> first =
                flags.classBudget() == ClassBudget.NONE ? first(corpus, orders) : new TreeMap<>();
        first.putAll(journal.first());
        // A link such as store/current is about to point elsewhere.
        return new Plan(orders, order, first, known, Optional.of(earlier.toRealPath()));
    }

    private String asked(List<ScenarioFile> files, SeedList seeds) {
        return Journal.words(files, seeds, changes.ofFiles(), flags.explores());
    }

    private Map<Integer, Lineage> first(Corpus corpus, Orders orders) throws IOException {
        return corpus.first(
                orders, changes.ofFiles(), flags.explores(), buildId(), environment::tell);
    }

    /** Here, and wherever workers are; the result says who had which. */
    private Leases makeRuns(
            Plan plan, RunFolder folder, int threads, long until, Cost cost, Watch watch)
            throws IOException, InterruptedException {
        Orders orders = plan.orders();
        Leases leases = plan.leases(watch.journal, environment::tell);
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

        AtomicBoolean isBroken = new AtomicBoolean();
        BooleanSupplier isLate = () -> environment.nanos().getAsLong() > until;
        BooleanSupplier isOver = () -> environment.interruption().isRequested()
                || isBroken.get()
                || !watch.impossible.isEmpty()
                || classBudget.spentBy().isPresent()
                || isLate.getAsBoolean();
        IntFunction<Workers.Job> jobs = number ->
                job(orders.file(number), orders.seed(number), generations.drawsOf(number));
        SwarmCoordinator.Work work = new SwarmCoordinator.Work(
                buildId(),
                plan.order(),
                number -> leased(orders, number, jobs.apply(number), watch),
                leases);
        // First: it waits for the thread that warms up, beside which logging cannot be set up.
        ScenarioEngine engine = cost.of(environment.engine().get());
        try (Visitors visitors = new Visitors(
                environment.err(),
                count.andThen(watch::received),
                learn.andThen(classBudget.inTurn(watch::settle)),
                isBroken)) {
            flags.bind().ifPresent(bind -> visitors.invite(bind, work));
            // Not sooner: the link may name what is resumed, or a swarm that has the port.
            folder.makeCurrent();
            new Workers(engine, isOver, environment.nanos(), flags.seedBudgetNanos(), isLate)
                    .run(
                            jobs,
                            leases,
                            threads,
                            note.andThen(classBudget.inTurn(watch::received, watch::ended)));
            leases.awaitAll(isOver);
        } catch (Workers.ImpossibleDraw drawn) {
            watch.cannotGoOn(drawn);
        }
        classBudget.tellRest();
        classBudget
                .spentBy()
                .filter(failure -> watch.runs.size() < orders.count())
                .ifPresent(failure -> tellSpent(FailureWords.of(failure, List.of())));
        return leases;
    }

    private static ToWorker.Job leased(Orders orders, int number, Workers.Job job, Watch watch) {
        // Its worker would end over it, and so would each that came next.
        Workers.impossible(job).ifPresent(watch::cannotGoOn);
        return orders.job(number, job.drawsOf());
    }

    private void tellSpent(String failure) {
        environment.tell("--class-budget " + flags.classBudget()
                + " is used up, and no more runs are made: " + failure);
    }

    /** What the files say, with all steps; without what no seed is judged by. */
    private List<Swarm.File> headers(List<ScenarioFile> files, SeedList seeds)
            throws InvalidScenario {
        List<Swarm.File> headers = new ArrayList<>();
        for (ScenarioFile file : files) {
            headers.add(new Swarm.File(
                    header(file, file.withoutAsWritten(), seeds.seeds().get(0))));
        }
        return headers;
    }

    private RunHeader header(ScenarioFile named, ScenarioFile drawn, long seed)
            throws InvalidScenario {
        return new RunHeader(drawn.scenarios(seed), named.file(), buildId(), changes.typed());
    }

    private static String buildId() {
        return BuildId.running();
    }

    private Workers.Job job(ScenarioFile file, long seed, Lineage drawsOf) {
        return new Workers.Job(
                file.file(), seed, drawsOf, () -> header(file, file.swarming(drawsOf), seed));
    }

    /** A share of them is made again, unless all is over. */
    private List<SwarmRun> repeated(
            Plan plan, List<SwarmRun> runs, RunFolder folder, long until, int threads)
            throws IOException {
        BooleanSupplier isOver = () ->
                environment.interruption().isRequested() || environment.nanos().getAsLong() > until;
        if (flags.repeatEvery() == 0 || isOver.getAsBoolean()) {
            return runs;
        }
        return new Repetition(
                        plan.order(),
                        plan.orders(),
                        flags.repeatEvery(),
                        flags.repeatLimit(),
                        new FreshProcess(isOver))
                .of(runs, folder.path().resolve("repeated"), threads, environment.err());
    }

    /** Made when all else is over, and whether or not the budget is. */
    private Canaries canaries(Orders orders) {
        Workers workers = new Workers(
                environment.engine().get(),
                environment.interruption()::isRequested,
                environment.nanos(),
                flags.seedBudgetNanos());
        return new Canaries(workers, run -> job(orders.fileOf(run), run.seed(), run.drawsOf()));
    }

    private ExitCode end(
            Swarm swarm,
            List<ScenarioFile> files,
            List<String> missed,
            RunFolder folder,
            SwarmConsole console,
            String speed)
            throws IOException {
        ExitCode code =
                SwarmCommand.code(swarm, missed, environment.interruption().isRequested());
        String verdict = SwarmCommand.word(code);
        SwarmFiles.write(swarm, files, verdict, missed, folder.path());
        folder.log(environment.now().get(), verdict + ", " + speed);
        folder.complete(environment.now().get());
        Path page = folder.told(SwarmFiles.PAGE, true);
        console.end(verdict, swarm, Optional.of(page.toString()), speed);
        if (consoleFlags.isAnnotating()) {
            CodeHost.tell(Annotations.of(swarm, missed), environment, console::line);
        }
        return code;
    }

    /** Keeps, writes down and prints each run that is over. */
    private final class Watch {
        private final Confirming confirming;
        private final Journal journal;
        private final SwarmConsole console;
        private final long startedAtNanos;
        private final List<SwarmRun> runs = new ArrayList<>();
        /** The draw that has ended the swarm, if one has. */
        private final List<String> impossible = new CopyOnWriteArrayList<>();

        Watch(Confirming confirming, Journal journal, SwarmConsole console, long startedAtNanos) {
            this.confirming = confirming;
            this.journal = journal;
            this.console = console;
            this.startedAtNanos = startedAtNanos;
        }

        /** Takes a run of an earlier process, which the journal has already. */
        void resume(SwarmRun run, Path earlier) {
            try {
                boolean isPutOff = Confirming.isOwed(run) && isOver();
                SwarmRun now = isPutOff ? run : confirming.of(run, earlier);
                keep(now, now.confirmation() != run.confirmation());
            } catch (IOException unwritable) {
                throw new UncheckedIOException(unwritable);
            }
        }

        /** Whether no more processes are started to confirm what has waited. */
        private boolean isOver() {
            return environment.interruption().isRequested()
                    || environment.nanos().getAsLong() - startedAtNanos > flags.budgetNanos();
        }

        /** Asked when no more runs are made. */
        Swarm.Ending ending() {
            if (runs.size() == confirming.asked().wanted()) {
                return Swarm.Ending.COMPLETE;
            }
            boolean isBudget =
                    impossible.isEmpty() && !environment.interruption().isRequested();
            return isBudget ? Swarm.Ending.BUDGET : Swarm.Ending.INTERRUPTED;
        }

        void cannotGoOn(Workers.ImpossibleDraw drawn) {
            if (impossible.isEmpty()) {
                impossible.add("draws: " + drawn.getMessage());
            }
        }

        void ended(SwarmRun run) {
            keep(confirming.of(run), true);
        }

        /** One that may have to wait behind others, or their confirmations. */
        void received(SwarmRun run) {
            try {
                journal.add(Confirming.putOff(run));
            } catch (IOException unwritable) {
                throw new UncheckedIOException(unwritable);
            }
        }

        /** Its turn has come. Workers may find more than can be confirmed within the budget. */
        void settle(SwarmRun run) {
            boolean isConfirmed = run.verdict() == SwarmRun.Verdict.BROKEN && !isOver();
            keep(isConfirmed ? confirming.of(run) : Confirming.putOff(run), isConfirmed);
        }

        /** By one thread at a time, whoever made the run. */
        private synchronized void keep(SwarmRun run, boolean isNew) {
            Swarm asked = confirming.asked();
            runs.add(run);
            console.ended(asked, run);
            try {
                if (isNew) {
                    journal.add(run);
                }
                SwarmFiles.add(asked.file(run), run, confirming.folder());
            } catch (IOException unwritable) {
                throw new UncheckedIOException(unwritable);
            }
            console.progress(
                    runs.size(),
                    asked.wanted(),
                    (int) runs.stream()
                            .filter(one -> one.verdict() == SwarmRun.Verdict.BROKEN)
                            .count(),
                    environment.nanos().getAsLong() - startedAtNanos);
        }
    }
}
