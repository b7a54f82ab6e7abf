package io.biplane.bench.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.testkit.ChildJvm;
import io.biplane.testkit.Slice;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/**
 * A scenario that cannot fail proves nothing: breaks the mechanism each delivered one is about, and
 * has it notice. A warm process takes one mutant after another. A mutant that changes a class's
 * shape or its initializer needs a new process, so each miss is run again in one. A build runs
 * those of its {@link Slice}, and this command runs all:
 *
 * <pre>
 * mvn test -Pnightly -pl modules/bench -am -Dtest=ScenarioMutantsTest \
 *     -Dsurefire.failIfNoSpecifiedTests=false
 * </pre>
 *
 * <p>{@code -Dbiplane.mutants=REGULAR-EXPRESSION} runs those only in whose scenario and description
 * it is found. The table at the end stands in {@code target/scenario-mutants.txt} too.
 */
class ScenarioMutantsTest {
    private static final Path REPORT = Path.of("target", "scenario-mutants.txt");

    @TempDir
    private Path folder;

    private final AtomicInteger done = new AtomicInteger();
    private final Sources sources = ScenarioMutant.sources();
    private final Queue<SeedProcess> idle = new ConcurrentLinkedQueue<>();

    /** What a run printed, and what of it was missed. */
    private record Judged(
            ScenarioMutant mutant, List<String> missed, List<String> printed, double seconds) {
        boolean isNoticed() {
            return missed.isEmpty();
        }
    }

    @AfterEach
    void endProcesses() {
        idle.forEach(SeedProcess::close);
    }

    /** Each runs with the seed that the list names, so a miss means that its entry is untrue. */
    @Test
    @Tag("slow")
    @ExtendWith(Slice.class)
    void the_scenarios_of_the_slice_notice_their_mutants() throws Exception {
        assertNoticed(Slice.sample(ScenarioMutant.all(), 5), 1);
    }

    @Test
    @Tag("nightly")
    void each_delivered_scenario_notices_what_it_is_about() throws Exception {
        Pattern only = Pattern.compile(System.getProperty("biplane.mutants", ""));
        assertNoticed(
                ScenarioMutant.all().stream()
                        .filter(mutant -> only.matcher(mutant.toString()).find())
                        .toList(),
                2);
    }

    private void assertNoticed(List<ScenarioMutant> mutants, int atOnce) throws Exception {
        List<Callable<Judged>> runs = new ArrayList<>();
        for (ScenarioMutant mutant : mutants) {
            Path own = Files.createDirectories(folder.resolve(String.valueOf(runs.size())));
            runs.add(() -> judge(mutant, own, mutants.size()));
        }
        List<Judged> judged = new ArrayList<>();
        ExecutorService threads = Executors.newFixedThreadPool(atOnce);
        try {
            for (Future<Judged> run : threads.invokeAll(runs)) {
                judged.add(run.get());
            }
        } finally {
            threads.shutdownNow();
        }
        String table = table(judged);
        Files.writeString(REPORT, table);
        System.out.print("\n" + table);
        assertThat(judged).filteredOn(one -> !one.isNoticed()).isEmpty();
    }

    private Judged judge(ScenarioMutant mutant, Path own, int count) throws Exception {
        long begun = System.nanoTime();
        List<String> printed = run(mutant, own);
        List<String> missed = missed(mutant, printed);
        Judged judged = new Judged(mutant, missed, printed, (System.nanoTime() - begun) / 1e9);
        System.out.printf(
                Locale.ROOT,
                "%2d/%d %s %5.0fs %s%n",
                done.incrementAndGet(),
                count,
                missed.isEmpty() ? "noticed" : "MISSED ",
                judged.seconds(),
                mutant);
        return judged;
    }

    private static List<String> missed(ScenarioMutant mutant, List<String> printed) {
        return mutant.fails().stream()
                .filter(pattern ->
                        printed.stream().noneMatch(line -> pattern.matcher(line).find()))
                .map(Object::toString)
                .toList();
    }

    private List<String> run(ScenarioMutant mutant, Path own) throws Exception {
        String classPath = ChildJvm.classPath();
        List<String> errors = Sources.compile(sources.changed(mutant.changes()), own, classPath);
        if (!errors.isEmpty()) {
            return errors;
        }
        List<String> printed = runWarm(job(mutant, own, "warm"), own);
        if (missed(mutant, printed).isEmpty()) {
            return printed;
        }
        System.out.println("in a new process: " + mutant);
        Path log = own.resolve("cold.txt");
        try (SeedProcess cold = new SeedProcess(
                MutantRun.class,
                List.of("-Xmx3g", "-XX:TieredStopAtLevel=1"),
                own.resolve("classes") + File.pathSeparator + classPath,
                log)) {
            return cold.run(job(mutant, own, "cold")).orElseThrow();
        } catch (IOException ended) {
            return Files.readAllLines(log);
        }
    }

    /** What the run printed; nothing if the mutant does not fit, or has ended the process. */
    private List<String> runWarm(String job, Path own) throws IOException {
        SeedProcess warm = idle.poll();
        if (warm == null) {
            warm = new SeedProcess(
                    MutantRun.class,
                    List.of("-Xmx3g", "-javaagent:" + Redefinition.agent(folder)),
                    ChildJvm.classPath(),
                    own.resolve("warm.txt"));
        }
        try {
            List<String> printed = warm.run(job).orElse(List.of());
            idle.add(warm);
            return printed;
        } catch (IOException ended) {
            warm.close();
            return List.of();
        }
    }

    private static String job(ScenarioMutant mutant, Path own, String name) throws IOException {
        return String.join(
                "\t",
                ScenarioMutant.ROOT + "/scenarios/" + mutant.scenario() + ".yaml",
                String.valueOf(mutant.seed()),
                mutant.variant(),
                Files.createDirectories(own.resolve(name)).toString(),
                own.resolve("classes").toString());
    }

    private static String table(List<Judged> judged) {
        StringBuilder text = new StringBuilder();
        for (Judged one : judged) {
            text.append(one.isNoticed() ? "noticed  " : "MISSED   ")
                    .append(one.mutant())
                    .append('\n');
            one.missed()
                    .forEach(
                            missed -> text.append("    missed  ").append(missed).append('\n'));
            one.printed().forEach(line -> text.append("    ").append(line).append('\n'));
        }
        long noticed = judged.stream().filter(Judged::isNoticed).count();
        return text + String.format(Locale.ROOT, "%d of %d noticed%n", noticed, judged.size());
    }
}
