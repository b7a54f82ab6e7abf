package io.biplane.search.shrink;

import io.biplane.runner.api.ShellWord;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.ExitCode;
import io.biplane.search.store.ReplayLine;
import io.biplane.search.store.RunDirectory;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What is known to fail, or thought to.
 *
 * @param file with its seed
 * @param recorded what is known of a past run
 * @param flags that have changed the file, as they are typed
 * @param isExpanded whether it is what a run has left, in which all is drawn
 */
public record Failing(
        ScenarioFile file, Optional<Recorded> recorded, List<String> flags, boolean isExpanded) {
    public Failing {
        flags = List.copyOf(flags);
    }
    /**
     * A past run that a command was given.
     *
     * @param line what identifies it
     * @param verb of that command, such as {@code blame}
     */
    public record Recorded(Path folder, ReplayLine line, String verb) {
        private void check(int variant, String digest, String buildId) {
            List<String> digests = line.wholeDigests();
            if (digests.size() <= variant || digests.get(variant).equals(digest)) {
                return;
            }
            String builds = line.buildId().equals(buildId)
                    ? "; "
                    : ": this is build " + buildId + ", it was recorded by " + line.buildId() + "; "
                            + verb + " it with that one, or ";
            List<String> command = new ArrayList<>(
                    List.of(ShellWord.biplane(verb, line.file(), "--seed", line.seed())));
            command.addAll(line.overrides());
            throw new CommandFailure(
                    ExitCode.DIVERGED,
                    "the run diverges from its recording" + builds + verb + " the file: "
                            + String.join(" ", command));
        }
    }

    /** A file with its seed. */
    public static Failing ofFile(ScenarioFile file) {
        return new Failing(file, Optional.empty(), List.of(), false);
    }

    /**
     * The run of a folder; one that the simulator did not finish has left its scenario only.
     *
     * @param verb of the command that asks, for what it tells its user
     */
    public static Failing inFolder(Path folder, String verb) throws InvalidScenario, IOException {
        Optional<ScenarioFile> crashed = RunDirectory.ofCrash(folder);
        if (crashed.isPresent()) {
            return new Failing(crashed.get(), Optional.empty(), List.of(), true);
        }
        RunDirectory past = RunDirectory.read(folder);
        return new Failing(
                past.file(),
                Optional.of(new Recorded(folder.toRealPath(), past.line(), verb)),
                List.of(),
                true);
    }

    public Path defaultOut() {
        return Path.of(file.name() + "-s" + file.seed() + "-shrunk.yaml");
    }

    /** Ends with a word on the builds when a past run does not repeat. */
    void check(int variant, String digest, String buildId) {
        recorded.ifPresent(past -> past.check(variant, digest, buildId));
    }
}
