package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.sim.SimClock;
import io.biplane.report.past.PastRun;
import io.biplane.report.past.TestFolder;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;

/** What the command needs of a test's folder. */
class ReportFolderTest {
    @TempDir
    Path folder;

    static class Brief {
        @BiplaneTest
        @Seed(3)
        @Nodes(1)
        void test(SimClock clock) {
            clock.run("10ms");
        }
    }

    @Test
    void it_has_command_scenario_and_history_and_nothing_of_an_earlier_run() throws Exception {
        Path report = folder.resolve("out/" + Brief.class.getName() + ".test/s3");
        Path earlier = Files.createDirectories(report.resolve("smallest"));
        Files.writeString(earlier.resolve("history.jsonl"), "");

        assertThat(Launched.run(Brief.class, folder).lines()).containsExactly("successful seed 3");

        assertThat(TestFolder.command(report).orElseThrow())
                .startsWith("mvn test -Dtest=")
                .endsWith("-Dbiplane.seed=3");
        ScenarioFile file = ScenarioFile.load(report.resolve("scenario.yaml"), Overrides.NONE);
        assertThat(file.seed()).isEqualTo(3);
        assertThat(file.scenarios(3).get(0).expectations().always())
                .anyMatch(check -> check.label().equals("linearizable(kv)"));
        assertThat(report.resolve("history.jsonl")).isNotEmptyFile();
        assertThat(PastRun.isIn(report)).isTrue();
        assertThat(earlier).doesNotExist();
    }
}
