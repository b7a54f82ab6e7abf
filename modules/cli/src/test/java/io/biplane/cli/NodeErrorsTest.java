package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.testkit.ChildJvm;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Where the last words of a simulated node go. */
@Tag("slow")
class NodeErrorsTest {
    /** Two hundred seeds of a rotten log printed 80,000 lines of stack traces. */
    @Test
    void a_node_that_fails_as_it_should_says_so_in_its_log_alone(@TempDir Path folder)
            throws Exception {
        Path file = Files.writeString(folder.resolve("fails.yaml"), """
                scenario: a sync fails
                horizon: 2s
                clusters: { e: { nodes: 1, storage: heap } }
                load: { kv: { workload: kv, clients: 1, rate: 20/s, read_percent: 0 } }
                timeline: [{ at: 1s, sync_error: n1, for: 500ms }]
                """);
        List<String> arguments = List.of("run", file.toString(), "--out", folder.toString());
        Process child = ChildJvm.of(Main.class, List.of("-XX:TieredStopAtLevel=1"), arguments)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        String errors = new String(child.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(child.waitFor()).as(errors).isZero();
        assertThat(errors).doesNotContain("ERROR");
        assertThat(folder.resolve("latest/nodes/n1.log")).content().contains("the log failed");
    }
}
