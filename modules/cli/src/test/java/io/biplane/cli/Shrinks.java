package io.biplane.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.search.process.BuildId;
import io.biplane.search.process.ExitCode;
import io.biplane.search.shrink.Failing;
import io.biplane.search.shrink.FreshRun;
import io.biplane.search.shrink.Judge;
import io.biplane.search.shrink.Result;
import io.biplane.search.shrink.Shrinking;
import io.biplane.testkit.ChildJvm;

import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Shrinks files as {@code biplane shrink} does, but confirms all results of a test class in one new
 * process at its end. Starting a JVM costs more than most shrinks.
 */
final class Shrinks implements AfterAllCallback {
    /** With a second job, candidates are tried ahead and then discarded; the result is the same. */
    private static final Shrinking.Means MEANS = new Shrinking.Means(Long.MAX_VALUE, 1);

    /** The text of each result, and the line that its run has to print. */
    private final Map<String, String> marks = new ConcurrentSkipListMap<>();

    /** Returns what was printed on standard output. */
    String shrink(Path file, long seed, Path out) throws Exception {
        Session session = new Session();
        var environment = session.environment();
        Failing failing = Failing.ofFile(ScenarioFile.load(file, Overrides.NONE.withSeed(seed)));
        Judge judge = new Judge(environment.engine().get(), file.toString(), BuildId.running());

        ExitCode code = new Shrinking(environment, judge, new Result(out), (result, mark) -> {
                    marks.put(Files.readString(result), "mark " + mark);
                    return ExitCode.OK;
                })
                .run(failing, Optional.empty(), MEANS);

        assertThat(code).as(session.out() + session.err()).isEqualTo(ExitCode.OK);
        return session.out();
    }

    @Override
    public void afterAll(ExtensionContext context) throws Exception {
        if (marks.isEmpty()) {
            return;
        }
        Path folder = Files.createDirectories(
                Path.of("target", "shrunk", context.getRequiredTestClass().getSimpleName()));
        List<String> arguments = new ArrayList<>(List.of(BuildId.running()));
        for (String text : marks.keySet()) {
            arguments.add(Files.writeString(folder.resolve(arguments.size() + ".yaml"), text)
                    .toString());
        }
        Process process = ChildJvm.of(FreshRun.class, List.of("-XX:TieredStopAtLevel=1"), arguments)
                .redirectErrorStream(true)
                .start();
        String printed =
                new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(printed).isZero();
        assertThat(printed.lines().filter(line -> line.startsWith("mark ")))
                .as("runs of the files in %s, in a new process", folder)
                .containsExactlyElementsOf(marks.values());
    }
}
