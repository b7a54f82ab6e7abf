package io.biplane.junit;

import io.biplane.junit.bytecode.WrittenElements;
import io.biplane.junit.instance.Extensions;
import io.biplane.junit.instance.Framework;
import io.biplane.junit.instance.TestElements;
import io.biplane.junit.instance.TestName;
import io.biplane.junit.seeds.Corpus;
import io.biplane.junit.seeds.Folders;
import io.biplane.junit.seeds.OrphanedSeeds;
import io.biplane.junit.seeds.Setting;
import io.biplane.junit.shrink.Part;
import io.biplane.junit.shrink.PartText;
import io.biplane.junit.sim.CommitCount;
import io.biplane.junit.sim.Injected;
import io.biplane.junit.sim.MigratedCopy;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.types.DurationText;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

import javax.sql.DataSource;

/**
 * What a test's annotations and the configuration ask for.
 *
 * @param test the class that runs, which may have inherited the method
 * @param scenario what is simulated
 * @param range which seeds run
 * @param folders where files go
 * @param knownBug which one its seeds are there to show; empty when they have to hold
 * @param commits of a test with random faults; a run counts them when they are first needed
 * @param copy from which the runs of a framework's application start
 */
record TestPlan(
        TestName test,
        TestScenario scenario,
        SeedRange range,
        Folders folders,
        Optional<ExpectedToFail> knownBug,
        CommitCount commits,
        MigratedCopy copy) {
    /**
     * Which seeds run.
     *
     * @param first the lowest
     * @param count how many
     * @param only what runs alone
     * @param budgetNanos real time after which no further seed begins; {@link Long#MAX_VALUE} for
     *     none
     * @param isPinned whether the test itself names its only seed, so that no other shows anything
     */
    record SeedRange(
            long first, int count, Optional<Wanted> only, long budgetNanos, boolean isPinned) {}

    /** One seed, or some of its run. */
    record Wanted(long seed, Part part) {}

    /** Annotations that make other tests of a method. */
    private static final List<String> OTHER_KINDS = List.of(
            "org.junit.jupiter.api.Test",
            "org.junit.jupiter.api.RepeatedTest",
            "org.junit.jupiter.api.TestFactory",
            "org.junit.jupiter.params.ParameterizedTest");

    private static final List<String> CLASS_TEMPLATES = List.of(
            "org.junit.jupiter.api.ClassTemplate", "org.junit.jupiter.params.ParameterizedClass");

    private static final String SPRING =
            "org.springframework.test.context.junit.jupiter.SpringExtension";

    private static final List<Class<? extends Annotation>> OF_CLUSTERS =
            List.of(Scenario.class, Clients.class, Nodes.class, Compare.class, Swarm.class);

    /** Our choice: a few seconds for a small test. */
    static final int SEEDS_DEFAULT = 10;

    /** Our choice: what a machine runs in a week. */
    private static final int SEEDS_MAX = 1_000_000;

    /** @throws ExtensionConfigurationException when they make no sense, or contradict */
    static TestPlan of(ExtensionContext context) {
        Method method = context.getRequiredTestMethod();
        TestElements elements = TestElements.of(context);
        List<Framework> frameworks = Framework.of(context);
        TestName name = new TestName(
                elements.classes(),
                method.getName(),
                takes(elements, Injected::isWithoutClusters),
                !frameworks.isEmpty() || takes(elements, Injected::isOfApplication));
        refuseFrameworks(name, frameworks, context);
        refuseOtherKinds(name, method);
        refuseConcurrent(name, context);
        for (Class<?> type : name.classes()) {
            if (frameworks.isEmpty()) {
                refuseSharedInstance(name, type);
            }
            refuseTemplate(name, type);
        }
        BiplaneTest test = elements.nearest(BiplaneTest.class).orElseThrow().annotation();
        Optional<Seed> seed = AnnotationSupport.findAnnotation(method, Seed.class);
        Setting.Range range = Setting.range(context, "biplane.seeds", SEEDS_MAX)
                .orElse(new Setting.Range(1, test.seeds()));
        int seeds = range.count();
        if (seeds < 1) {
            throw refused(
                    name, "@BiplaneTest(seeds = " + seeds + "): at least one seed has to run");
        }
        seed.ifPresent(one -> refuseBeside(name, method, one));
        boolean isOverruled = Setting.givesWay(context, "biplane.seed", "biplane.seeds");
        OptionalLong only = isOverruled
                ? OptionalLong.empty()
                : Setting.number(context, "biplane.seed", 0, Long.MAX_VALUE);
        String part = isOverruled && Setting.givesWay(context, "biplane.only", "biplane.seeds")
                ? ""
                : context.getConfigurationParameter("biplane.only").orElse("");
        return new TestPlan(
                name,
                scenario(elements, name),
                new SeedRange(
                        range.first(),
                        seeds,
                        only(
                                name,
                                only.isPresent()
                                        ? Optional.of(only.getAsLong())
                                        : seed.map(Seed::value),
                                part),
                        budget(name, test.budget()),
                        seed.isPresent() && only.isEmpty() && part.isBlank()),
                Folders.of(context),
                AnnotationSupport.findAnnotation(method, ExpectedToFail.class),
                new CommitCount(),
                frameworks.isEmpty() ? new MigratedCopy(false) : copy(elements, context));
    }

    /**
     * The tests of a class share one for each number of nodes. A test has none if a scenario, a
     * load or its constructor could act on the cluster before the migrations.
     */
    private static MigratedCopy copy(TestElements elements, ExtensionContext context) {
        if (OF_CLUSTERS.stream()
                        .anyMatch(of -> of != Nodes.class && !elements.all(of).isEmpty())
                || takes(elements, Injected::isOfLoad)
                || elements.classes().stream()
                        .flatMap(type -> Arrays.stream(type.getDeclaredConstructors()))
                        .flatMap(constructor -> Arrays.stream(constructor.getParameterTypes()))
                        // The statements of a data source are seen like the application's.
                        .anyMatch(type -> Injected.isKnown(type) && type != DataSource.class)) {
            return new MigratedCopy(false);
        }
        ExtensionContext.Store store = context.getParent()
                .orElseThrow()
                .getStore(ExtensionContext.Namespace.create(MigratedCopy.class));
        // A nested class inherits the store of its enclosing class.
        Object key = List.of(
                elements.classes(),
                elements.nearest(Nodes.class).map(nodes -> nodes.annotation().value()));
        if (store.get(key) == null) {
            store.put(key, new MigratedCopy(true));
        }
        return store.get(key, MigratedCopy.class);
    }

    /**
     * An annotation that is made of {@link BiplaneTest} says what is usual, and a seed goes first.
     */
    private static void refuseBeside(TestName name, Method method, Seed seed) {
        String own = "@Seed(" + seed.value() + ")";
        if (seed.value() < 0) {
            throw refused(name, own + ": use a whole number of 0 or more");
        }
        BiplaneTest test = method.getAnnotation(BiplaneTest.class);
        if (test == null) {
            return;
        }
        boolean namesSeeds = test.seeds() != SEEDS_DEFAULT
                || WrittenElements.of(method, BiplaneTest.class).contains("seeds");
        if (namesSeeds || !test.budget().isEmpty()) {
            throw refused(
                    name,
                    own + " and @BiplaneTest("
                            + (test.budget().isEmpty()
                                    ? "seeds = " + test.seeds()
                                    : "budget = \"" + test.budget() + "\"")
                            + ") conflict: remove one of the two, or run the seed with -Dbiplane.seed="
                            + seed.value());
        }
    }

    private static void refuseFrameworks(
            TestName name, List<Framework> frameworks, ExtensionContext context) {
        if (frameworks.isEmpty()
                && Extensions.of(context).stream()
                        .anyMatch(one -> one.getClass().getName().equals(SPRING))) {
            throw refused(
                    name,
                    "a chaos test with a Spring context needs the test dependency"
                            + " io.biplane:biplane-spring:" + FailureText.build());
        }
        for (Framework framework : frameworks) {
            if (name.isWithoutClusters()) {
                throw refused(
                        name,
                        "a test that is given a Simulation has no cluster for its application: move"
                                + " it to a class without "
                                + framework.extension().getSimpleName());
            }
            framework.problem(name.type()).ifPresent(problem -> {
                throw refused(name, problem);
            });
        }
    }

    /** JUnit would ask for the failures before the search has found any. */
    private static void refuseConcurrent(TestName name, ExtensionContext context) {
        if (context.getExecutionMode() == ExecutionMode.CONCURRENT) {
            throw refused(
                    name,
                    "@BiplaneTest and @Execution(CONCURRENT) conflict: remove @Execution from the"
                            + " method; -Dbiplane.jobs sets the number of parallel seeds");
        }
    }

    /** JUnit allows such a method where it has one instance for a class. */
    private static void refuseSharedInstance(TestName name, Class<?> type) {
        ofInstance(type, BeforeAll.class).ifPresent(once -> {
            throw refused(
                    name,
                    "@BeforeAll " + once.getName()
                            + "() prepares an instance that no seed uses, because each seed has its own:"
                            + " make it static, or use @BeforeEach");
        });
        ofInstance(type, AfterAll.class).ifPresent(once -> {
            throw refused(
                    name,
                    "@AfterAll " + once.getName()
                            + "() reads an instance that no seed uses, because each seed has its own: make"
                            + " it and its fields static, or use @AfterEach");
        });
    }

    private static Optional<Method> ofInstance(Class<?> type, Class<? extends Annotation> kind) {
        return AnnotationSupport.findAnnotatedMethods(type, kind, HierarchyTraversalMode.TOP_DOWN)
                .stream()
                .filter(method -> !Modifier.isStatic(method.getModifiers()))
                .findFirst();
    }

    /** By name: JUnit has such classes from 5.13 on. */
    private static void refuseTemplate(TestName name, Class<?> type) {
        Arrays.stream(type.getAnnotations())
                .map(Annotation::annotationType)
                .filter(written -> CLASS_TEMPLATES.contains(written.getName()))
                .findFirst()
                .ifPresent(written -> {
                    throw refused(
                            name,
                            "@BiplaneTest and @" + written.getSimpleName()
                                    + " conflict, because all cases would save their seeds in one file: write a"
                                    + " subclass for each, or vary the scenario with @Compare");
                });
    }

    private static boolean takes(TestElements elements, Predicate<Class<?>> isParameter) {
        return elements.called()
                .flatMap(called -> Arrays.stream(called.getParameterTypes()))
                .anyMatch(isParameter);
    }

    private static TestScenario scenario(TestElements elements, TestName name) {
        if (name.isWithoutClusters()) {
            refuseClusters(elements.method(), name);
        }
        TestScenario.Builder scenario = new TestScenario.Builder(name);
        scenario.file(elements.all(Scenario.class));
        elements.nearest(Nodes.class).ifPresent(scenario::nodes);
        scenario.compare(elements.all(Compare.class));
        elements.nearest(Swarm.class).ifPresent(swarm -> scenario.swarming());
        if (name.isApplication() && !takes(elements, Injected::isOfLoad)) {
            scenario.withoutDefaultLoad();
        }
        return scenario.build(
                elements.nearest(Clients.class).map(TestElements.Written::annotation));
    }

    /** Those of a class may be meant for its other tests. */
    private static void refuseClusters(Method method, TestName name) {
        for (Class<? extends Annotation> of : OF_CLUSTERS) {
            if (AnnotationSupport.isAnnotated(method, of)) {
                throw refused(
                        name,
                        "@" + of.getSimpleName() + " is about a cluster, and a test that is given a"
                                + " Simulation has none: remove one of the two");
            }
        }
        for (Class<?> type : method.getParameterTypes()) {
            if (Injected.isOfClusters(type)) {
                throw refused(
                        name,
                        "a @BiplaneTest that is given a Simulation has no cluster, and so no "
                                + type.getSimpleName() + ": remove one of the two");
            }
        }
    }

    private static void refuseOtherKinds(TestName name, Method method) {
        Arrays.stream(method.getAnnotations())
                .map(annotation -> annotation.annotationType().getName())
                .filter(OTHER_KINDS::contains)
                .findFirst()
                .ifPresent(other -> {
                    throw refused(
                            name,
                            "@BiplaneTest and @"
                                    + other.substring(other.lastIndexOf('.') + 1)
                                    + " conflict: remove the second, because seeds already repeat the test");
                });
        long namesakes = AnnotationSupport.findAnnotatedMethods(
                        name.type(), BiplaneTest.class, HierarchyTraversalMode.TOP_DOWN)
                .stream()
                // Some file systems do not tell upper case from lower.
                .filter(other -> other.getName().equalsIgnoreCase(method.getName()))
                .count();
        if (namesakes > 1) {
            throw refused(
                    name,
                    "two tests with @BiplaneTest have this name and would save their seeds in one"
                            + " file: rename one");
        }
    }

    private static Optional<Wanted> only(TestName name, Optional<Long> seed, String part) {
        if (seed.isEmpty() && !part.isBlank()) {
            throw refused(
                    name,
                    "biplane.only selects a part of one seed's run: name the seed, such as -Dbiplane.seed=1");
        }
        try {
            return seed.map(one -> new Wanted(one, PartText.parse(part)));
        } catch (IllegalArgumentException bad) {
            throw refused(name, "biplane.only: " + bad.getMessage());
        }
    }

    private static long budget(TestName name, String text) {
        try {
            return text.isEmpty() ? Long.MAX_VALUE : DurationText.parse(text);
        } catch (BadValue bad) {
            throw refused(
                    name,
                    "@BiplaneTest(budget = \"" + text + "\"): " + bad.getMessage()
                            + ", write it like 30s or 5m");
        }
    }

    /** A complaint about a test that cannot run. */
    static ExtensionConfigurationException refused(TestName name, String why) {
        return new ExtensionConfigurationException(name + ": " + why);
    }

    int seeds() {
        return range.count();
    }

    long firstSeed() {
        return range.first();
    }

    long lastSeed() {
        return range.first() + range.count() - 1;
    }

    /** What runs alone. */
    Optional<Wanted> only() {
        return range.only();
    }

    long budgetNanos() {
        return range.budgetNanos();
    }

    /** Whether a failure is the bug that the test is there to show. */
    boolean isKnownBug(TrialResult failed) {
        return knownBug.filter(failed::shows).isPresent();
    }

    /** Whether the seed of a failure is worth running from now on. */
    boolean keeps(TrialResult failed) {
        return !isKnownBug(failed) && !failed.isOfTestMistake();
    }

    /** Reports a run's digest if {@code biplane.digests} is set. */
    void publishDigest(TrialResult result, ExtensionContext context) {
        if (wantsDigests(context)) {
            context.publishReportEntry(
                    "biplane.digest",
                    test + " seed " + result.seed() + ": " + String.join(" ", result.digests()));
        }
    }

    static boolean wantsDigests(ExtensionContext context) {
        return context.getConfigurationParameter("biplane.digests", Boolean::valueOf)
                .orElse(false);
    }

    /** Seeds that failed once. */
    Corpus corpus() {
        return new Corpus(folders.corpus().resolve(test.ofPackage() + OrphanedSeeds.SUFFIX));
    }

    /** The file that is run. */
    ScenarioFile file() {
        return scenario.file();
    }
}
