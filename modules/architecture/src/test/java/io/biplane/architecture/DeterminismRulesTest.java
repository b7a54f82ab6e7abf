package io.biplane.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;

import org.junit.jupiter.api.Test;

import java.util.List;

/**
 * Same build, scenario and seed give the same digest: what could break that is banned, with its
 * replacement.
 */
class DeterminismRulesTest {
    /**
     * Outside: the kernel owns time and threads; the command line, the benchmarks and the run
     * folder's name live in wall-clock time; so do real sockets and the file of what they said.
     * Lookup hides its hash map's order.
     */
    private static final List<String> OUTSIDE_THE_SIMULATION = List.of(
            "io.biplane.kernel",
            "io.biplane.base.collect.Lookup",
            "io.biplane.search",
            "io.biplane.cli",
            "io.biplane.junit",
            "io.biplane.spring",
            "io.biplane.jdbc",
            "io.biplane.bench",
            "io.biplane.raft.truth",
            "io.biplane.storage.file.FileDisk",
            "io.biplane.clustered",
            "io.biplane.gateway.secret",
            "io.biplane.gateway.served",
            "io.biplane.gateway.socket",
            "io.biplane.gateway.strike",
            "io.biplane.gateway.tls",
            "io.biplane.gateway.http",
            "io.biplane.gateway.recording",
            "io.biplane.gateway.folder.RealFolder",
            "io.biplane.gateway.live.LiveSession",
            "io.biplane.gateway.demo.Exec",
            "io.biplane.gateway.demo.StruckExec",
            "io.biplane.gateway.demo.Prompt");

    private static final DescribedPredicate<JavaClass> SIMULATED = describe(
            "classes that run inside the simulation",
            type -> OUTSIDE_THE_SIMULATION.stream().noneMatch(type.getName()::startsWith));

    @Test
    void time_comes_from_host_services() {
        ban(
                        "java.lang.System.nanoTime",
                        "java.lang.System.currentTimeMillis",
                        "java.time.Instant.now",
                        "java.time.LocalDateTime.now",
                        "java.time.ZonedDateTime.now",
                        "java.time.Clock.systemUTC",
                        "java.time.Clock.systemDefaultZone",
                        "java.lang.Thread.sleep")
                .check(MainClasses.ALL);
    }

    @Test
    void chance_comes_from_named_streams() {
        ban(
                        "java.lang.Math.random",
                        "java.util.UUID.randomUUID",
                        "java.util.Collections.shuffle",
                        "java.util.concurrent.ThreadLocalRandom.current",
                        "java.lang.System.identityHashCode",
                        "java.util.Random.<init>",
                        "java.security.SecureRandom.<init>")
                .check(MainClasses.ALL);
    }

    @Test
    void nothing_depends_on_the_machine() {
        ban(
                        "java.lang.Runtime.availableProcessors",
                        "java.lang.System.getenv",
                        "java.util.concurrent.Executors.newFixedThreadPool",
                        "java.util.concurrent.CompletableFuture.runAsync",
                        "java.util.concurrent.CompletableFuture.supplyAsync",
                        "java.util.concurrent.CompletableFuture.thenApplyAsync",
                        "java.lang.Thread.<init>",
                        "java.util.Collection.parallelStream")
                .check(MainClasses.ALL);
    }

    /**
     * {@code Map.of} and friends change order between runs: use LinkedHashMap, TreeMap, EnumMap or
     * List; or Lookup, a hash map that cannot be iterated.
     */
    @Test
    void no_collection_without_an_order() {
        ban(
                        "java.util.Map.of",
                        "java.util.Map.ofEntries",
                        "java.util.Map.copyOf",
                        "java.util.Set.of",
                        "java.util.Set.copyOf",
                        "java.util.stream.Collectors.toSet",
                        "java.util.stream.Collectors.toMap",
                        "java.util.stream.Collectors.toUnmodifiableSet",
                        "java.util.stream.Collectors.toUnmodifiableMap",
                        "java.util.stream.Collectors.groupingBy/1",
                        "java.util.stream.Collectors.groupingBy/2",
                        "java.util.HashMap.<init>",
                        "java.util.HashSet.<init>")
                .check(MainClasses.ALL);
    }

    /** StrictMath gives the same bits on every machine. */
    @Test
    void floating_point_is_strict() {
        ban(
                        "java.lang.Math.sin",
                        "java.lang.Math.cos",
                        "java.lang.Math.exp",
                        "java.lang.Math.log",
                        "java.lang.Math.pow")
                .check(MainClasses.ALL);
    }

    private static ArchRule ban(String... targets) {
        List<String> banned = List.of(targets);
        DescribedPredicate<JavaAccess<?>> isBanned = describe(
                "banned " + banned,
                access -> banned.contains(nameOf(access.getTarget()))
                        || banned.contains(withCount(access.getTarget())));
        return noClasses()
                .that(SIMULATED)
                .should()
                .accessTargetWhere(isBanned)
                .allowEmptyShould(true);
    }

    /** For methods of which only those with so many parameters are banned. */
    private static String withCount(AccessTarget target) {
        return target instanceof AccessTarget.CodeUnitAccessTarget code
                ? nameOf(target) + "/" + code.getRawParameterTypes().size()
                : nameOf(target);
    }

    private static String nameOf(AccessTarget target) {
        return target.getOwner().getName() + "." + target.getName();
    }
}
