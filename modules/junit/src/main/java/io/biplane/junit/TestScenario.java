package io.biplane.junit;

import io.biplane.junit.instance.TestElements.Written;
import io.biplane.junit.instance.TestName;
import io.biplane.runner.own.OwnClass;
import io.biplane.scenario.expect.Coverage;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.language.grammar.KeyPath;
import io.biplane.scenario.timeline.TimelineStep;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What is simulated for a test.
 *
 * @param file its text, with what annotations change
 * @param ownClasses its workloads and checkers that are the test's own
 * @param hasStory whether it goes on to a horizon of its own
 * @param sometimes what has to happen with one seed at least, by variant; the file has it no more
 * @param swarmed the file's variants as they are written, if each seed draws from them; else none
 */
record TestScenario(
        ScenarioFile file,
        List<Class<?>> ownClasses,
        boolean hasStory,
        Map<String, List<Coverage>> sometimes,
        List<io.biplane.scenario.model.Scenario> swarmed) {
    /** What a test without a file has. */
    private static final String DEFAULT = """
            scenario: %s
            clusters:
              sim:
                nodes: 3
                virtual_clusters: { main: { ranges: 1 } }
            %s
            horizon: 1h
            strict: true
            expect:
              always: [raft_safety, single_leaseholder, tenant_isolation%s]
            """;

    /** A load that notices what is lost or out of order. */
    private static final Load KV = new Load(
            "kv: { workload: kv, clients: 8, rate: 50/s, read_percent: 50, keys: 50",
            ", no_lost_writes(kv), linearizable(kv)");

    /**
     * Parts of a file.
     *
     * @param begin of its entry under {@code load}
     * @param checks of it, each behind a comma
     */
    private record Load(String begin, String checks) {
        static Load of(Clients clients) {
            String name = clients.value()
                    .getSimpleName()
                    .replaceAll("(?<=[a-z0-9])(?=[A-Z])", "-")
                    .replaceAll("[^A-Za-z0-9-]", "")
                    .toLowerCase(Locale.ROOT);
            return new Load(
                    name + ": { workload: " + clients.value().getName() + ", clients: "
                            + clients.count()
                            + (clients.rate().isEmpty()
                                    ? ", model: closed"
                                    : ", rate: " + clients.rate()),
                    Arrays.stream(clients.checkers())
                            .map(checker -> ", " + checker.getName() + "(" + name + ")")
                            .collect(Collectors.joining()));
        }
    }

    List<Coverage> sometimes(String variant) {
        return sometimes.getOrDefault(variant, List.of());
    }

    /** A claim for each that it was judged; a seed of a swarm leaves one out with its step. */
    List<String> bounds() {
        return swarmed.stream()
                .flatMap(one ->
                        one.thresholds().stream().map(bound -> Trial.judged(bound, one.variant())))
                .toList();
    }

    /** The steps that seeds of a swarm draw from. */
    Stream<TimelineStep> swarmedSteps() {
        return swarmed.stream().flatMap(one -> one.timeline().stream());
    }

    /** Whether steps are left out by the seeds of a swarm, and by nobody else. */
    boolean onlySwarmOmits() {
        return !swarmed.isEmpty() && swarmed.get(0).omitted().steps().isEmpty();
    }

    /** Puts annotations together. */
    static final class Builder {
        /**
         * Versions lie on the heap: the run is the same, event by event, and needs none of the
         * flags that Chronicle Map asks of a JVM.
         */
        private static final Overrides ON_HEAP =
                Overrides.NONE.with("storage", "heap", "@BiplaneTest");

        /** Both names of the setting that lets tables share a range. */
        private static final Pattern COALESCING =
                Pattern.compile("range_coalescing\\.application|tenant_coalesce_adjacent");

        private final TestName test;
        private final List<Change> changes = new ArrayList<>();
        private String path = "";
        private boolean isSwarming;
        private boolean hasDefaultLoad = true;

        /**
         * What an annotation sets.
         *
         * @param key that it is about, which a comparison does not have as its path
         */
        private record Change(Written<?> by, String key, Overrides.Setting setting) {}

        Builder(TestName test) {
            this.test = test;
        }

        /**
         * @param written the nearest first; those without a file change the nearest that has one
         */
        void file(List<Written<Scenario>> written) {
            int distance = Integer.MAX_VALUE;
            for (Written<Scenario> scenario : written) {
                String named = scenario.annotation().value();
                if (scenario.distance() > distance && !named.isEmpty()) {
                    continue;
                }
                Arrays.stream(scenario.annotation().set())
                        .forEach(setting -> set(scenario, setting));
                if (named.isEmpty() || named.equals(path)) {
                    continue;
                }
                if (!path.isEmpty()) {
                    throw TestPlan.refused(
                            test,
                            "@Scenario(\"" + path + "\") and @Scenario(\"" + named
                                    + "\") conflict: name the file on the test itself");
                }
                path = named;
                distance = scenario.distance();
            }
        }

        private void set(Written<Scenario> by, String setting) {
            String annotation = "@Scenario(set = \"" + setting + "\")";
            int equals = setting.indexOf('=');
            if (equals < 1) {
                throw TestPlan.refused(
                        test, annotation + ": write KEY=VALUE, such as clusters.*.version=24.3");
            }
            String key = setting.substring(0, equals);
            if (key.strip().equals("seed")) {
                throw TestPlan.refused(
                        test, annotation + ": each run has its own seed; name one by @Seed");
            }
            add(
                    by,
                    key.replaceFirst("^compare\\.\"?([^\"]+)\"?$", "$1"),
                    new Overrides.Setting(key, setting.substring(equals + 1), annotation));
        }

        void nodes(Written<Nodes> by) {
            String count = String.valueOf(by.annotation().value());
            String key = "clusters.*.nodes";
            add(by, key, new Overrides.Setting(key, count, "@Nodes(" + count + ")"));
        }

        /** @param written the nearest first; of those of one key the nearest counts */
        void compare(List<Written<Compare>> written) {
            for (Written<Compare> by : written) {
                KeyPath key = KeyPath.parse(by.annotation().key());
                if (written.stream()
                        .filter(other -> other.distance() < by.distance())
                        .noneMatch(
                                other -> KeyPath.parse(other.annotation().key()).meets(key))) {
                    compare(by);
                }
            }
        }

        private void compare(Written<Compare> by) {
            Compare compare = by.annotation();
            String annotation = "@Compare(key = \"" + compare.key() + "\")";
            if (compare.values().length < 2) {
                throw TestPlan.refused(
                        test,
                        annotation + ": name at least two values, or set one by @Scenario(set = \""
                                + compare.key() + "=…\")");
            }
            add(
                    by,
                    compare.key(),
                    new Overrides.Setting(
                            "compare.\"" + compare.key() + "\"",
                            quoted(compare.values()).toString(),
                            annotation));
        }

        /** Of two annotations side by side neither is nearer. */
        private void add(Written<?> by, String key, Overrides.Setting setting) {
            for (Change other : changes) {
                if (other.by().distance() == by.distance()
                        && !other.by().equals(by)
                        && KeyPath.parse(other.key()).meets(KeyPath.parse(key))) {
                    throw TestPlan.refused(
                            test,
                            setting.flag() + " and " + other.setting().flag()
                                    + " conflict: remove one of the two");
                }
            }
            changes.add(new Change(by, key, setting));
        }

        /** The nearest last. */
        private Overrides overrides(String text) {
            return new Overrides(
                    OptionalLong.empty(),
                    Stream.concat(
                                    defaults(text).settings().stream(),
                                    changes.stream()
                                            .sorted(Comparator.comparingInt(
                                                    one -> -one.by().distance()))
                                            .map(Change::setting))
                            .toList());
        }

        /** An application's tables get their own ranges, unless the scenario has that setting. */
        private Overrides defaults(String text) {
            boolean isSet = Stream.concat(
                            Stream.of(text),
                            changes.stream().map(change -> change.setting().toString()))
                    .anyMatch(COALESCING.asPredicate());
            return test.isApplication() && !isSet
                    ? ON_HEAP.with(
                            "clusters.*.settings.\"spanconfig.range_coalescing.application.enabled\"",
                            "false",
                            "@BiplaneTest")
                    : ON_HEAP;
        }

        private static List<String> quoted(String... values) {
            return java.util.Arrays.stream(values)
                    .map(value -> value.matches("[0-9]+|true|false") ? value : '"' + value + '"')
                    .toList();
        }

        /** An application is its own load. */
        void withoutDefaultLoad() {
            hasDefaultLoad = false;
        }

        void swarming() {
            isSwarming = true;
        }

        /** @param clients empty: they read and write */
        TestScenario build(Optional<Clients> clients) {
            Load load = clients.map(Load::of).orElse(KV);
            boolean hasLoad = clients.isPresent() || hasDefaultLoad;
            if (isSwarming && path.isEmpty()) {
                throw TestPlan.refused(
                        test,
                        "@Swarm chooses among the faults of a scenario file: name the file with @Scenario");
            }
            if (clients.isPresent() && !path.isEmpty()) {
                throw TestPlan.refused(
                        test,
                        "@Clients and @Scenario(\"" + path
                                + "\") conflict: name the class in the file, with 'workload: "
                                + load.begin().replaceAll(".*workload: |,.*", "") + "'");
            }
            try {
                ScenarioFile file = path.isEmpty()
                        ? ScenarioFile.parseAt(
                                Path.of("default"),
                                test.toString(),
                                hasLoad
                                        ? DEFAULT.formatted(
                                                test,
                                                "load:\n  " + load.begin() + ", timeout: 20s }",
                                                load.checks())
                                        : DEFAULT.formatted(test, "", ""),
                                overrides(""))
                        : ScenarioFile.parseAt(location(), path, text(), overrides(text()));
                List<Class<?>> own = OwnClass.require(file);
                clients.ifPresent(named -> requireAll(named, own));
                Map<String, List<Coverage>> sometimes = new TreeMap<>();
                if (!path.isEmpty()) {
                    file.scenarios(file.seed())
                            .forEach(one -> sometimes.put(
                                    one.variant().label(), one.expectations().sometimes()));
                    file = file.withoutSometimes();
                }
                return new TestScenario(
                        isSwarming ? file.swarming() : file,
                        own,
                        !path.isEmpty(),
                        sometimes,
                        isSwarming ? file.withoutAsWritten().scenarios(file.seed()) : List.of());
            } catch (InvalidScenario invalid) {
                throw TestPlan.refused(
                        test,
                        (clients.isEmpty() ? "" : "with what @Clients says ")
                                + (path.isEmpty() ? "its scenario" : "@Scenario(\"" + path + "\")")
                                + " has mistakes\n" + invalid.getMessage());
            }
        }

        /** What {@code set} puts in the place of a load or of all checks takes those with it. */
        private void requireAll(Clients clients, List<Class<?>> used) {
            Stream.<Class<?>>concat(Stream.of(clients.value()), Arrays.stream(clients.checkers()))
                    .filter(named -> !used.contains(named))
                    .findFirst()
                    .ifPresent(unused -> {
                        throw TestPlan.refused(
                                test,
                                "@Clients names " + unused.getSimpleName()
                                        + ", but another annotation overrides it: name it there too, or remove it");
                    });
        }

        /** Where the file is, for the SQL files beside it: its path, or that of its resource. */
        private Path location() {
            URL resource = test.type().getClassLoader().getResource(path);
            return Files.isRegularFile(Path.of(path))
                            || resource == null
                            || !resource.getProtocol().equals("file")
                    ? Path.of(path)
                    : Path.of(URI.create(resource.toString()));
        }

        private String text() {
            try {
                if (Files.isRegularFile(Path.of(path))) {
                    return Files.readString(Path.of(path), StandardCharsets.UTF_8);
                }
                try (InputStream in = test.type().getClassLoader().getResourceAsStream(path)) {
                    if (in != null) {
                        return new String(in.readAllBytes(), StandardCharsets.UTF_8);
                    }
                }
            } catch (IOException unreadable) {
                throw TestPlan.refused(test, "@Scenario(\"" + path + "\"): " + unreadable);
            }
            throw TestPlan.refused(
                    test,
                    "@Scenario(\"" + path + "\"): there is no such file in "
                            + Path.of("").toAbsolutePath()
                            + ", and no such resource; put it into src/test/resources, or give its path from the project's folder");
        }
    }
}
