package io.biplane.report.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.report.export.CsvReport;
import io.biplane.report.swarm.SwarmFiles;
import io.biplane.runner.api.RunResult;
import io.biplane.runner.swarm.Reach;
import io.biplane.runner.swarm.Swarm;
import io.biplane.runner.swarm.SwarmRun;
import io.biplane.runner.sweep.FailureClass;
import io.biplane.runner.sweep.SeedRun;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.model.Lineage;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.w3c.dom.Document;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathFactory;

/** What spreadsheets and CI servers read of a failed run and of a swarm that has it. */
class ExportsForToolsTest {
    private static final String FILE = "=1+1.yaml";
    private static final String SCENARIO = """
            scenario: fails
            clusters: { e: { nodes: 3, storage: heap, virtual_clusters: { main: { ranges: 1 } } } }
            load: { kv: { workload: kv, clients: 2, rate: 20/s } }
            horizon: 2s
            expect: { overall: { kv.max: 1us } }
            """;

    /** Below the working directory, like the default store. */
    static final class InWorkspace implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension)
                throws IOException {
            return Files.createTempDirectory(Path.of("target").toAbsolutePath(), "run");
        }
    }

    @TempDir(factory = InWorkspace.class)
    private static Path folder;

    @TempDir
    private static Path swarmFolder;

    private static RunResult result;

    @BeforeAll
    static void run() throws Exception {
        result = Runs.of(FILE, SCENARIO, folder);
        new CsvReport().write(result, folder);
        new JunitReport().write(result, folder);
        new HtmlReport().write(result, folder);

        SeedRun seed = new SeedRun(
                1,
                SeedRun.Ending.FAILED,
                List.of(new SeedRun.Variant(
                        "@a=1", SeedRun.Ending.FAILED, "", 0, List.of(), List.of(), List.of())),
                "",
                List.of("\"=2\""),
                List.of(new FailureClass(FailureClass.Kind.EXCEPTION, "boom", "")));
        SwarmRun run = new SwarmRun(
                FILE,
                1,
                SwarmRun.Verdict.BROKEN,
                Optional.of(seed),
                Reach.NONE,
                SwarmRun.Confirmation.SAME,
                Lineage.NONE);
        Swarm swarm = new Swarm(
                List.of(new Swarm.File(result.header())),
                "1",
                1,
                List.of(run),
                List.of(),
                Swarm.Ending.COMPLETE);
        SwarmFiles.write(
                swarm,
                List.of(ScenarioFile.parse(FILE, SCENARIO, Overrides.NONE)),
                "FAILED",
                List.of("faults: none took effect"),
                swarmFolder);
    }

    private static String select(Path run, String path) throws Exception {
        Document xml = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(run.resolve("junit.xml").toFile());
        return XPathFactory.newInstance().newXPath().evaluate(path, xml);
    }

    @Test
    void a_failure_has_message_and_replay_command_as_its_content() throws Exception {
        assertThat(select(folder, "//failure"))
                .startsWith("measured ")
                .contains(FILE + ":5", result.header().replayCommand())
                .doesNotContain("ATTACHMENT");
    }

    @Test
    void the_report_is_attached_by_its_path_from_the_working_directory() throws Exception {
        Path report = Path.of("target", folder.getFileName().toString(), "report.html");

        assertThat(report).exists();
        assertThat(select(folder, "//testcase[failure]/system-out").lines())
                .containsExactly("[[ATTACHMENT|" + report + "]]");
    }

    @Test
    void the_failures_of_a_swarm_have_content() throws Exception {
        assertThat(select(swarmFolder, "//testcase[@name='seed 1']/failure"))
                .contains("boom", "biplane replay ", "--seed 1");
        assertThat(select(swarmFolder, "//testcase[@name='faults']/failure"))
                .contains("none took effect");
    }

    @Test
    void no_text_in_results_csv_starts_a_formula() throws Exception {
        assertThat(Files.readAllLines(folder.resolve("results.csv")).stream().skip(1))
                .isNotEmpty()
                .allMatch(line -> line.startsWith("'=1+1,1,"));
    }

    @Test
    void no_text_in_seeds_tsv_starts_a_formula() throws Exception {
        assertThat(swarmFolder.resolve("seeds.tsv")).content().contains("\n'=1+1.yaml\t1\tbroken");
        assertThat(swarmFolder.resolve("1-=1+1/seeds.tsv"))
                .content()
                .contains("\n1\t'@a=1\t", "\n1\t'\"=2\"\t");
    }
}
