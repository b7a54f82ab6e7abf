package io.biplane.junit.bytecode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.junit.RealTimeAllowed;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;

/** What a test reaches in a project as a build leaves it: folders for tests and main, and a jar. */
class RealTimeUseTest {
    private static final String TEST = """
            package shop;
            public class ShopTest {
                interface Task { void run(); }
                static class Base { long now() { return System.nanoTime(); } static void draw() { Math.random(); } }
                static class Helper extends Base {}
                static class Fake extends Base { @Override long now() { return 0; } }
                static class Began { static long at = System.nanoTime(); static void touch() {} }
                static class Later extends Began { static void touch() {} }
                interface Timed { default long now() { return System.nanoTime(); } }
                static class Watch implements Timed {}
                static class Unused implements Task { public void run() { System.nanoTime(); } }
                public void main() { shop.main.Till.stamp(); }
                public void anonymous() { Task task = new Task() { public void run() { Math.random(); } }; task.run(); }
                public void calledBack() { java.util.List.of(1).forEach(new java.util.function.Consumer<Integer>() {
                    public void accept(Integer one) { Math.random(); } }); }
                public void inherited() { new Helper().now(); }
                public void inheritedStatic() { Helper.draw(); }
                public void byDefault() { new Watch().now(); }
                public long field() { return Began.at; }
                public void initialised() { Later.touch(); }
                public void madeElsewhere() { ((Base) java.util.List.of().get(0)).now(); }
                public void faked() { Base clock = new Fake(); clock.now(); }
                public void otherImplementation() { Task task = () -> {}; task.run(); }
                public void otherMethod() { new shop.main.Till().sum(); }
                public void biplane() { io.biplane.pace.Wall.now(); }
                public void library() { library.Clock.now(); }
                public void daemon() { new Thread().setDaemon(true); }
                public void daemonTimer() { new java.util.Timer(true); }
                public void daemonPool() { new java.util.concurrent.ForkJoinPool(); }
                public void commonPool() { java.util.concurrent.ForkJoinPool.commonPool(); }
                public void pool() { new java.util.concurrent.ThreadPoolExecutor(1, 1, 0, null, null); }
                public void timedPool() { new java.util.concurrent.ScheduledThreadPoolExecutor(1); }
                public void shuffled() { java.util.Collections.shuffle(java.util.List.of()); }
                public void splittable() { new java.util.SplittableRandom(); }
                public void parked() { java.util.concurrent.locks.LockSupport.parkNanos(1); }
                public void year() { java.time.Year.now(java.time.ZoneOffset.UTC); }
                public void given() { java.time.Instant.now(null); java.util.Collections.shuffle(null, new java.util.Random(1)); }
                public void parallelList() { new java.util.ArrayList<>().parallelStream(); }
                public void parallelRange() { java.util.stream.IntStream.range(0, 9).parallel(); }
            }
            """;

    private static final String MAIN = """
            package shop.main;
            public class Till { public static long stamp() { return System.nanoTime(); } public void sum() {} }
            """;

    private static final String CLOCK =
            "package %s; public class %s { public static long now() { return System.nanoTime(); } }";

    private static URLClassLoader project;

    @BeforeAll
    static void build(@TempDir Path folder) throws IOException {
        Path tests = folder.resolve("test-classes");
        run(
                "javac",
                "-proc:none",
                "-cp",
                folder,
                "-d",
                tests,
                Files.writeString(folder.resolve("ShopTest.java"), TEST),
                Files.writeString(folder.resolve("Till.java"), MAIN),
                Files.writeString(
                        folder.resolve("Wall.java"), CLOCK.formatted("io.biplane.pace", "Wall")),
                Files.writeString(
                        folder.resolve("Clock.java"), CLOCK.formatted("library", "Clock")));
        Path jar = folder.resolve("library.jar");
        run("jar", "cf", jar, "-C", moved(tests, "library", folder.resolve("packed")), ".");
        project = new URLClassLoader(new URL[] {
            tests.toUri().toURL(),
            moved(tests, "shop/main", folder.resolve("classes")).toUri().toURL(),
            moved(tests, "io", folder.resolve("biplane-classes")).toUri().toURL(),
            jar.toUri().toURL()
        });
    }

    @AfterAll
    static void close() throws IOException {
        project.close();
    }

    private static void run(String tool, Object... arguments) {
        String[] words = List.of(arguments).stream().map(Object::toString).toArray(String[]::new);
        if (ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, words) != 0) {
            throw new AssertionError(tool + " failed");
        }
    }

    private static Path moved(Path from, String classes, Path to) throws IOException {
        Files.createDirectories(to.resolve(classes).getParent());
        Files.move(from.resolve(classes), to.resolve(classes));
        return to;
    }

    private static void search(String method) throws ReflectiveOperationException {
        Class<?> test = project.loadClass("shop.ShopTest");
        RealTimeUse.refuse(TestCode.read(
                test.getMethod(method), List.of(test), List.of(), RealTimeAllowed.class));
    }

    @ParameterizedTest
    @CsvSource({
        "main,            Till.java:2 System.nanoTime",
        "anonymous,       ShopTest.java:13 Math.random",
        "calledBack,      ShopTest.java:15 Math.random",
        "inherited,       ShopTest.java:4 System.nanoTime",
        "inheritedStatic, ShopTest.java:4 Math.random",
        "byDefault,       ShopTest.java:9 System.nanoTime",
        "field,           ShopTest.java:7 System.nanoTime",
        "initialised,     ShopTest.java:7 System.nanoTime",
        "madeElsewhere,   ShopTest.java:4 System.nanoTime",
        "daemon,          ShopTest.java:27 Thread",
        "daemonTimer,     ShopTest.java:28 Timer",
        "daemonPool,      ShopTest.java:29 ForkJoinPool",
        "commonPool,      ShopTest.java:30 ForkJoinPool.commonPool",
        "pool,            ShopTest.java:31 ThreadPoolExecutor",
        "timedPool,       ShopTest.java:32 ScheduledThreadPoolExecutor",
        "shuffled,        ShopTest.java:33 Collections.shuffle",
        "splittable,      ShopTest.java:34 SplittableRandom",
        "parked,          ShopTest.java:35 LockSupport.parkNanos",
        "year,            ShopTest.java:36 Year.now",
        "parallelList,    ShopTest.java:38 ArrayList.parallelStream",
        "parallelRange,   ShopTest.java:39 IntStream.parallel"
    })
    void what_is_reached_is_refused_with_its_line(String method, String use) {
        assertThatThrownBy(() -> search(method)).hasMessageContaining(":\n  " + use + "\nUse ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"faked", "otherImplementation", "otherMethod", "biplane", "library", "given"
            })
    void what_is_not_reached_or_not_the_projects_passes(String method) {
        assertThatCode(() -> search(method)).doesNotThrowAnyException();
    }

    /** Libraries that this module does not have on its class path. */
    @ParameterizedTest
    @CsvSource({
        "org/awaitility/Awaitility, await()Lorg/awaitility/core/ConditionFactory;, true",
        "org/mockito/Mockito, after(J)Lorg/mockito/verification/VerificationAfterDelay;, true",
        "org/mockito/Mockito, never()Lorg/mockito/verification/VerificationMode;, false",
    })
    void waits_of_test_libraries_are_real(String owner, String method, boolean isReal) {
        ClassCode.Reference call = new ClassCode.Reference(
                ClassCode.Kind.DIRECT, owner, method, "A.java:1", List.of(), false);

        assertThat(RealTimeUse.isReal(owner, call)).isEqualTo(isReal);
    }
}
