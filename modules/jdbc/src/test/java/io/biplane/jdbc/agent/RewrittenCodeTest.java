package io.biplane.jdbc.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.base.random.SimRandom;
import io.biplane.jdbc.thread.Turns;
import io.biplane.jdbc.thread.VirtualTime;
import io.biplane.jdbc.thread.Watchdog;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs {@code sample.Programs}, rewritten, in virtual time without a cluster. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RewrittenCodeTest {
    private static final ClassLoader REWRITING = new Rewriting();
    private static final long HOUR_NANOS = 3_600_000_000_000L;

    private record Outcome(Object result, List<Throwable> failures) {}

    private static final class Rewriting extends ClassLoader {
        Rewriting() {
            super(RewrittenCodeTest.class.getClassLoader());
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve)
                throws ClassNotFoundException {
            Class<?> loaded = name.startsWith("sample.")
                    ? findLoadedClass(name)
                    : super.loadClass(name, resolve);
            if (loaded != null) {
                return loaded;
            }
            try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
                byte[] original = in.readAllBytes();
                byte[] rewritten =
                        Objects.requireNonNullElse(ClassRewriter.rewrite(original, this), original);
                return defineClass(name, rewritten, 0, rewritten.length);
            } catch (IOException unreadable) {
                throw new ClassNotFoundException(name, unreadable);
            }
        }
    }

    private static final class Idle implements VirtualTime {
        private long now;

        @Override
        public long nowNanos() {
            return now;
        }

        @Override
        public long epochNanos() {
            return 0;
        }

        @Override
        public void advance(long limitNanos, BooleanSupplier isDone) {
            now = limitNanos;
        }
    }

    private static Object call(String program) {
        return call(REWRITING, program);
    }

    /** @param program a method of {@code Programs}, or {@code Class.method} */
    private static Object call(ClassLoader loader, String program) {
        String[] name = (program.contains(".") ? program : "Programs." + program).split("\\.", 2);
        try {
            Method method = loader.loadClass("sample." + name[0]).getDeclaredMethod(name[1]);
            method.setAccessible(true);
            return method.invoke(null);
        } catch (InvocationTargetException thrown) {
            return thrown.getCause();
        } catch (ReflectiveOperationException missing) {
            throw new IllegalStateException(missing);
        }
    }

    private static Outcome run(String program, long seed, Consumer<Turns> onStart) {
        Turns turns = new Turns(new Idle(), name -> new SimRandom(seed, name), HOUR_NANOS);
        onStart.accept(turns);
        Object result = call(program);
        return new Outcome(result, turns.end());
    }

    private static Outcome run(String program, long seed) {
        return CompletableFuture.supplyAsync(
                        () -> run(program, seed, turns -> {}), RewrittenCodeTest::start)
                .join();
    }

    /** A chaos test runs on a thread that is not a daemon, but JUnit's own threads may be. */
    private static Thread start(Runnable task) {
        Thread thread = new Thread(task);
        thread.setDaemon(false);
        thread.start();
        return thread;
    }

    private static String failure(String program) {
        return run(program, 1).failures().get(0).getMessage();
    }

    static Stream<String> programs() {
        return publicMethodsOf(sample.Programs.class);
    }

    static Stream<String> probes() {
        return publicMethodsOf(sample.Probes.class);
    }

    private static Stream<String> publicMethodsOf(Class<?> type) {
        return Arrays.stream(type.getDeclaredMethods())
                .filter(method -> Modifier.isPublic(method.getModifiers()))
                .map(Method::getName)
                .sorted();
    }

    @ParameterizedTest
    @MethodSource("programs")
    void a_program_passes_and_repeats_with_its_seed(String program) throws Throwable {
        List<Object> results = new ArrayList<>();
        for (long seed = 1; seed <= 10; seed++) {
            Outcome outcome = run(program, seed);
            for (Throwable failure : outcome.failures()) {
                throw failure;
            }
            if (outcome.result() instanceof Throwable thrown) {
                throw thrown;
            }
            assertThat(run(program, seed)).isEqualTo(outcome);
            results.add(outcome.result());
        }
        if (program.startsWith("random_")) {
            assertThat(results.stream().distinct()).hasSizeGreaterThan(2);
        }
    }

    @ParameterizedTest
    @MethodSource("probes")
    void simulated_threads_give_the_answers_of_real_ones(String probe) {
        Object real = call(RewrittenCodeTest.class.getClassLoader(), "Probes." + probe);
        assertThat(real).isInstanceOf(List.class);
        assertThat(call("Probes." + probe)).as("rewritten, outside a run").isEqualTo(real);
        for (long seed = 1; seed <= 5; seed++) {
            assertThat(run("Probes." + probe, seed)).isEqualTo(new Outcome(real, List.of()));
        }
    }

    @Test
    void a_deadlock_shows_what_each_thread_waits_for() {
        assertThat(failure("deadlock"))
                .startsWith("deadlock: all threads wait for each other")
                .contains("waits for a lock held by", "waits for the monitor of a java.lang.Object")
                .contains("at sample.Programs.deadlock(Programs.java:");
        assertThat(failure("deadlock_beside_a_timer"))
                .startsWith("deadlock: only daemon threads have run for 300 s");
    }

    @Test
    void a_test_that_never_ends_fails() {
        assertThat(failure("endless"))
                .contains("does not end within 3600 s", "sample.Programs.endless");
    }

    @Test
    void an_uncaught_exception_fails_the_run() {
        assertThat(failure("uncaught")).contains("threw", "a thread");
    }

    @Test
    void daemons_end_with_the_run() throws InterruptedException {
        Outcome outcome = run("daemons", 1);
        assertThat(outcome.failures()).isEmpty();
        assertThat((List<?>) outcome.result()).hasSize(3);
        for (Object thread : (List<?>) outcome.result()) {
            ((Thread) thread).join();
        }
    }

    @Test
    void a_worker_that_catches_everything_ends_with_the_run() throws InterruptedException {
        Outcome outcome = run("catches_everything", 1);
        assertThat(outcome.failures()).isEmpty();
        assertThat(((Thread) outcome.result()).join(Duration.ofSeconds(30))).isTrue();
    }

    @Test
    void a_wait_that_is_not_simulated_is_reported_and_interrupted() throws Exception {
        CompletableFuture<Turns> started = new CompletableFuture<>();
        Thread test = start(() -> run("not_simulated", 1, started::complete));
        Watchdog watchdog = new Watchdog(started.get());
        while (Arrays.stream(test.getStackTrace())
                .noneMatch(frame -> frame.getMethodName().equals("dowait"))) {
            Thread.sleep(1);
        }
        assertThat(Stream.generate(watchdog::check)
                        .flatMap(Optional::stream)
                        .findFirst()
                        .orElseThrow())
                .contains("is blocked on something that is not simulated", "CyclicBarrier.await");
        test.join();
    }

    @Test
    void outside_a_run_the_code_uses_the_jdk() {
        Instant before = Instant.now();
        assertThat((Instant) call("outside_a_run")).isAfterOrEqualTo(before);
    }

    /** In pgjdbc 42.7.7 its thread would keep the turn, and every test would fail. */
    @Test
    void the_cleaner_of_pgjdbc_is_not_rewritten() throws IOException {
        assertThat(transformed("", "org/postgresql/util/LazyCleaner")).isNull();
        assertThat(transformed("", "org/postgresql/util/SharedTimer")).isNotNull();
    }

    @Test
    void any_jar_is_rewritten_unless_it_is_excluded() throws IOException {
        String library = "org/assertj/core/internal/Futures";
        assertThat(transformed("", library)).isNotNull();
        assertThat(transformed("com.acme,org.assertj", library)).isNotNull();
        assertThat(transformed("exclude=com.acme,org.assertj", library)).isNull();
        assertThat(transformed("exclude=org.assert", library)).isNotNull();
        assertThatThrownBy(() -> new Exclusions("exlude=com.acme"))
                .hasMessageContaining("'exlude=com.acme' is not a package");
    }

    @Test
    void a_class_whose_loader_hides_biplane_is_left_alone() throws IOException {
        ClassLoader own = Agent.class.getClassLoader();
        ClassLoader filter = new ClassLoader(own) {
            @Override
            public URL getResource(String name) {
                return name.startsWith("io/biplane/") ? null : super.getResource(name);
            }
        };
        assertThat(transformed("", "sample/Programs", new ClassLoader(own) {})).isNotNull();
        assertThat(transformed("", "sample/Programs", filter)).isNull();
    }

    private static byte[] transformed(String option, String name) throws IOException {
        return transformed(option, name, Agent.class.getClassLoader());
    }

    private static byte[] transformed(String option, String name, ClassLoader loader)
            throws IOException {
        try (InputStream in = loader.getResourceAsStream(name + ".class")) {
            return new Agent(option).transform(loader, name, null, null, in.readAllBytes());
        }
    }

    @Test
    void without_the_agent_the_message_has_the_arg_line() {
        assertThat(Agent.problem(sample.Programs.class, "1.2").orElseThrow())
                .contains(
                        "<argLine>-javaagent:${settings.localRepository}/io/biplane/biplane-jdbc/1.2/biplane-jdbc-1.2.jar</argLine>");
    }
}
