package io.biplane.search.diff;

import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.model.Scenario;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.ExitCode;
import io.biplane.search.store.ReplayLine;
import io.biplane.search.store.RunDirectory;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * One of two runs that are told apart.
 *
 * @param name as the user would call it
 * @param recorded what is known of a past run
 */
public record Side(String name, ScenarioFile file, Optional<ReplayLine> recorded) {
    /** Of a file, with the flags that change it. */
    public static Side ofFile(ScenarioFile file, List<String> flags) {
        String name = file.file() + " --seed " + file.seed();
        return new Side(
                flags.isEmpty() ? name : name + " " + String.join(" ", flags),
                file,
                Optional.empty());
    }

    /**
     * Of a past run's folder.
     *
     * @throws CommandFailure when another build ran it: what it did cannot be seen again
     */
    public static Side ofRun(Path folder, String buildId) throws InvalidScenario {
        RunDirectory past = RunDirectory.read(folder);
        ReplayLine line = past.line();
        if (!line.buildId().equals(buildId)) {
            throw new CommandFailure(
                    ExitCode.DIVERGED,
                    folder + " was recorded by build " + line.buildId() + ", and this is " + buildId
                            + ", which may diverge; use that build, or run it again: "
                            + line.command().replaceFirst("replay", "run"));
        }
        return new Side(folder.toString(), past.file(), Optional.of(line));
    }

    public List<Scenario> scenarios() throws InvalidScenario {
        return file.scenarios(file.seed());
    }

    /** Its scenario in full. */
    public List<String> text() {
        return file.expanded(file.seed()).lines().toList();
    }

    /** Ends when a past run that was made again has another digest than then. */
    void check(int variant, String digest) {
        recorded.map(ReplayLine::wholeDigests)
                .filter(digests ->
                        digests.size() > variant && !digests.get(variant).equals(digest))
                .ifPresent(digests -> {
                    throw new CommandFailure(
                            ExitCode.DIVERGED,
                            name + " diverges from its recording: trace " + digest + ", recorded "
                                    + digests.get(variant));
                });
    }
}
