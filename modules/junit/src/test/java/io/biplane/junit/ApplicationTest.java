package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import shop.Features;
import shop.Mapped;
import shop.Mistakes;
import shop.Shop;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tests of an application's own JDBC code. They are in package {@code shop}, for the agent. */
class ApplicationTest {
    private static final Pattern DIGEST = Pattern.compile("\"digest\"\\s*:\\s*\"(\\w+)\"");

    @TempDir
    Path folder;

    /** Runs seeds of {@link Shop} in a JVM of their own: the folder, then each seed. */
    public static void main(String[] arguments) throws IOException {
        for (int i = 1; i < arguments.length; i++) {
            System.out.println("digest " + digest(Shop.class, Path.of(arguments[0]), arguments[i]));
        }
    }

    private static String digest(Class<?> test, Path folder, String seed) throws IOException {
        Path own = Files.createTempDirectory(folder, "seed");
        assertThat(Launched.run(test, own, "biplane.seed", seed).messages()).isEmpty();
        try (Stream<Path> files = Files.walk(own.resolve("out"))) {
            Path results = files.filter(file -> file.endsWith("results.json"))
                    .findFirst()
                    .orElseThrow();
            return DIGEST.matcher(Files.readString(results))
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group(1);
        }
    }

    private String failure(String test, String... settings) {
        List<String> messages = Launched.run(
                        Launched.method(Mistakes.class, test), folder, settings)
                .messages();
        assertThat(messages).isNotEmpty();
        return String.join("\n", messages);
    }

    @Test
    @Tag("slow")
    void a_seed_after_another_is_the_same_as_alone_in_another_jvm_and_time_zone() throws Exception {
        String first = digest(Shop.class, folder, "1");
        String second = digest(Shop.class, folder, "2");
        assertThat(second).isNotEqualTo(first);
        ProcessBuilder other = Launched.process(ApplicationTest.class, folder.toString(), "2");
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(argument -> argument.startsWith("-javaagent:"))
                .forEach(agent -> other.command().add(1, agent));
        other.command().add(1, "-Duser.timezone=Asia/Tokyo");
        Process process = other.redirectErrorStream(true).start();
        assertThat(process.inputReader().lines()).contains("digest " + second);
        assertThat(process.waitFor()).isZero();
    }

    @Test
    @Tag("slow")
    void hibernate_runs_and_repeats() throws IOException {
        assertThat(digest(Mapped.class, folder, "1")).isEqualTo(digest(Mapped.class, folder, "1"));
    }

    @Test
    void connections_and_threads_work_with_the_other_parameters() {
        Launched launched = Launched.run(Features.class, folder);
        assertThat(launched.messages()).isEmpty();
        assertThat(launched.lines()).hasSize(5);
    }

    @Test
    void a_failure_is_shrunk_and_replayed() {
        String failure = failure("needs_one_of_two_faults");
        assertThat(failure).contains("1 of 2 steps are enough", "the failure repeated exactly");
        MatchResult only = Pattern.compile("-Dbiplane.only='(.*)'")
                .matcher(failure)
                .results()
                .findFirst()
                .orElseThrow();
        assertThat(failure(
                        "needs_one_of_two_faults",
                        "biplane.seed",
                        "1",
                        "biplane.only",
                        only.group(1)))
                .contains("PSQLException at Mistakes.java");
    }

    @Test
    void a_failure_that_does_not_repeat_says_so() {
        assertThat(failure("depends_on_static_state", "biplane.seed", "1"))
                .contains("The seed ran twice, and did not repeat");
    }

    @Test
    void a_connection_of_another_seed_is_refused() {
        assertThat(failure("keeps_a_connection"))
                .contains(
                        "belongs to a test or seed that has ended",
                        "do not keep them in static fields");
    }

    @Test
    void a_thread_left_running_is_named() {
        assertThat(failure("leaves_a_thread", "biplane.seed", "1"))
                .contains(
                        "the test leaves threads running",
                        "\"test-1\" waits for",
                        "at shop.Mistakes.lambda$leaves_a_thread");
    }

    @Test
    void an_assertion_in_a_dropped_future_fails_the_test() {
        assertThat(failure("drops_a_future", "biplane.seed", "1"))
                .contains("\"dropped\"", "AssertionError at Mistakes.java")
                .doesNotContain("retrieved");
        assertThat(failure("drops_an_asynchronous_task"))
                .contains("a future that is never checked");
    }

    @Test
    void a_deadlock_fails_with_the_stacks() {
        assertThat(failure("deadlocks", "biplane.seed", "1"))
                .contains(
                        "deadlock",
                        "waits for a future",
                        "\"test-1\" waits for a latch",
                        "at shop.Mistakes.deadlocks");
    }

    @Test
    void only_what_the_agent_does_not_cover_is_refused() {
        assertThat(failure("uses_what_is_not_covered"))
                .contains("RandomGenerator.getDefault")
                .doesNotContain("Thread.sleep");
    }
}
