package io.biplane.report.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** How far a swarm is, where there is no terminal. */
class SwarmConsoleTest {
    /** What is logged of 15 runs that take 10 s each; nothing of it is among the results. */
    private static List<String> logged(boolean rows) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        SwarmConsole console = new SwarmConsole(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(log, true, StandardCharsets.UTF_8),
                new LiveConsole.Options(
                        new Style(false, false), rows, false, false, Optional.empty()));
        for (int done = 1; done <= 15; done++) {
            console.progress(
                    done, 15, done / 10, done * 10_000_000_000L, (15 - done) * 10_000_000_000L);
        }
        assertThat(out.size()).isZero();
        return log.toString(StandardCharsets.UTF_8).lines().toList();
    }

    @Test
    void a_builds_log_gets_a_row_each_minute() {
        assertThat(logged(true))
                .containsExactly(
                        "so far   6 of 15 runs, 60 s, about 90 s left",
                        "so far   12 of 15 runs, 1 failed, 120 s, about 30 s left");
    }

    @Test
    void a_quiet_swarm_logs_none() {
        assertThat(logged(false)).isEmpty();
    }
}
