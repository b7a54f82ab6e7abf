package io.biplane.report.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.runner.api.CheckResult;
import io.biplane.runner.api.RunHeader;
import io.biplane.runner.api.ThresholdResult;
import io.biplane.runner.swarm.Reach;
import io.biplane.runner.swarm.Swarm;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.runner.sweep.FailureClass;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.runner.sweep.Sweep;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.model.Lineage;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.testbed.result.Outcome;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/** Few annotations are shown, so the most relevant come first, whenever they were found. */
class AnnotationsTest {
    private static final String TEXT = """
            scenario: a
            clusters: { e: { nodes: 3 } }
            load: { kv: { workload: kv } }
            expect: { overall: { kv.errors: 0 } }
            """;

    private static final CheckResult RARE = check("rare", CheckResult.Kind.ALWAYS);
    private static final CheckResult OFTEN = check("often", CheckResult.Kind.ALWAYS);

    private static Scenario scenario;

    @BeforeAll
    static void read() throws InvalidScenario {
        scenario =
                ScenarioFile.parse("a.yaml", TEXT, Overrides.NONE).scenarios(1).get(0);
    }

    /** The bound is broken first and most often, the crash comes last and once. */
    @Test
    void when_manySeedsFail_then_crashesGoBeforeChecksBeforeBounds_andOfThoseTheFrequent() {
        List<SeedRun> runs =
                List.of(broken(1), broken(2, RARE), broken(3, OFTEN), broken(4, OFTEN), crashed(5));
        assertThat(brief(of(new Sweep(header("a.yaml"), "1..5", 5, runs))))
                .containsExactly(
                        "Safety: two leaders: failed in 1 of 5 runs",
                        "often: failed in 2 of 5 runs",
                        "rare: failed in 1 of 5 runs",
                        "kv.errors = 0: failed in 4 of 4 runs");
    }

    @Test
    void when_aFlagHasSetWhatIsBroken_then_itStandsAtTheHeadOfTheFile() {
        CheckResult set = new CheckResult(
                "set",
                CheckResult.Kind.ALWAYS,
                Outcome.BROKEN,
                "",
                OptionalLong.empty(),
                Optional.empty(),
                "",
                new SourcePosition("command line", 1, 3, ""));
        assertThat(of(new Sweep(header("a.yaml"), "1", 1, List.of(broken(1, set)))))
                .extracting(annotation -> annotation.position().file())
                .containsOnly("a.yaml");
    }

    /** Nine things that did not happen with most seeds must not hide one write that is lost. */
    @Test
    void when_stepsAndWhatDidNotHappenAreMoreFrequent_then_whatAlwaysHasToHoldIsFirst() {
        CheckResult absent = check("snapshot", CheckResult.Kind.SOMETIMES);
        CheckResult step = check("drain", CheckResult.Kind.STEP);
        List<SeedRun> runs = List.of(broken(1, absent, step), broken(2, absent, step, RARE));
        assertThat(brief(of(new Sweep(header("a.yaml"), "1..2", 2, runs))))
                .containsExactly(
                        "rare: failed in 1 of 2 runs",
                        "drain: failed in 2 of 2 runs",
                        "kv.errors = 0: failed in 2 of 2 runs",
                        "snapshot: failed in 2 of 2 runs");
    }

    @Test
    void when_aSwarmHasSeveralFiles_then_theOrderIsOverAllOfThem() {
        Swarm swarm = new Swarm(
                List.of(new Swarm.File(header("a.yaml")), new Swarm.File(header("b.yaml"))),
                "1",
                2,
                List.of(of("a.yaml", broken(1, RARE)), of("b.yaml", crashed(1))),
                List.of());
        assertThat(brief(Annotations.of(swarm, List.of())))
                .containsExactly(
                        "Safety: two leaders: failed in 1 of 1 runs",
                        "rare: failed in 1 of 1 runs",
                        "kv.errors = 0: failed in 1 of 1 runs");
    }

    @Test
    void when_aSwarmMissesFloors_then_theyStandBehindWhatWasBroken_atTheirFiles() {
        Swarm swarm = new Swarm(
                List.of(new Swarm.File(header("a.yaml")), new Swarm.File(header("b.yaml"))),
                "1",
                2,
                List.of(of("b.yaml", crashed(1))),
                List.of());
        List<String> missed =
                List.of("faults: step x fired with no seed of b.yaml", "budget: it ended");
        assertThat(Annotations.of(swarm, missed))
                .extracting(Annotation::toString)
                .hasSize(3)
                .endsWith(
                        "b.yaml:1:1: faults: step x fired with no seed of b.yaml",
                        "a.yaml:1:1: budget: it ended");
    }

    @Test
    void when_aRunBreaksOneThingTwice_then_itCountsOnce_andItsFlagsAreTold() {
        SwarmRun run = of("a.yaml", broken(1, RARE, RARE)).drawnBy(Lineage.of(List.of(3L)));
        Swarm.File file = new Swarm.File(header("a.yaml"));
        Swarm swarm = new Swarm(List.of(file), "1", 1, List.of(run), List.of());
        assertThat(Annotations.of(swarm, List.of()).get(0).message())
                .startsWith("rare: failed in 1 of 1 runs, seed 1 --draws-of 3: ");
        assertThat(swarm.sweep(file).replayCommand(1)).endsWith("--seed 1 --draws-of 3");
    }

    @Test
    void when_flagsHaveChangedTheFile_then_theyStandBehindTheSeed() {
        RunHeader changed = new RunHeader(List.of(scenario), "a.yaml", "dev", List.of("--nodes 7"));
        Swarm swarm = new Swarm(
                List.of(new Swarm.File(changed)),
                "1",
                1,
                List.of(of("a.yaml", broken(1, RARE))),
                List.of());
        assertThat(Annotations.of(swarm, List.of()).get(0).message())
                .startsWith("rare: failed in 1 of 1 runs, seed 1 --nodes 7: ");
    }

    private static List<String> brief(List<Annotation> annotations) {
        return annotations.stream()
                .map(annotation -> annotation.message().replaceAll(", seed .*", ""))
                .toList();
    }

    private static RunHeader header(String file) {
        return new RunHeader(List.of(scenario), file, "dev", List.of());
    }

    private static SwarmRun of(String file, SeedRun run) {
        return new SwarmRun(
                file,
                run.seed(),
                SwarmRun.Verdict.BROKEN,
                Optional.of(run),
                Reach.NONE,
                SwarmRun.Confirmation.SAME,
                Lineage.NONE);
    }

    private static SeedRun crashed(long seed) {
        return new SeedRun(
                seed,
                SeedRun.Ending.CRASHED,
                List.of(),
                "at 1s",
                List.of(),
                List.of(FailureClass.ofInvariant("Safety: two leaders")));
    }

    /** A run that breaks the bound, and these checks. */
    private static SeedRun broken(long seed, CheckResult... checks) {
        ThresholdResult bound = new ThresholdResult(
                scenario.expectations().thresholds().get(0),
                "",
                Outcome.BROKEN,
                "3",
                OptionalDouble.of(3),
                0,
                1,
                OptionalLong.empty(),
                OptionalDouble.empty());
        SeedRun.Variant variant = new SeedRun.Variant(
                "", SeedRun.Ending.FAILED, "", 0, List.of(), List.of(checks), List.of(bound));
        return new SeedRun(seed, SeedRun.Ending.FAILED, List.of(variant), "", List.of(), List.of());
    }

    private static CheckResult check(String name, CheckResult.Kind kind) {
        return new CheckResult(
                name,
                kind,
                Outcome.BROKEN,
                "not so",
                OptionalLong.empty(),
                Optional.empty(),
                "not so",
                new SourcePosition("a.yaml", 9, 1, ""));
    }

    private static List<Annotation> of(Sweep sweep) {
        Annotations.OfFiles annotations = new Annotations.OfFiles();
        annotations.add(sweep);
        return annotations.sorted();
    }
}
