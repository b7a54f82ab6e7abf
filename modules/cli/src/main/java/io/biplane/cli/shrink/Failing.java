package io.biplane.cli.shrink;

import io.biplane.cli.flags.CommandFailure;
import io.biplane.cli.flags.ScenarioFlags;
import io.biplane.cli.process.CliEnvironment;
import io.biplane.cli.process.ExitCode;
import io.biplane.cli.store.ReplayLine;
import io.biplane.cli.store.RunDirectory;
import io.biplane.cli.store.SourceFile;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.runner.api.ShellWord;

import java.io.IOException;
import java.nio.file.Files;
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
            List<String> command = new ArrayList<>(List.of(
                    "biplane",
                    verb,
                    ShellWord.of(line.file()),
                    "--seed",
                    String.valueOf(line.seed())));
            command.addAll(line.overrides());
            throw new CommandFailure(
                    ExitCode.DIVERGED,
                    "the run takes another course than when it was recorded" + builds + verb
                            + " the file: " + String.join(" ", command));
        }
    }

    /**
     * What a command is given: a file with its flags, or the folder of a run.
     *
     * @param verb of that command, for what it tells its user
     */
    public static Failing of(
            Path target, String verb, ScenarioFlags flags, CliEnvironment environment)
            throws InvalidScenario, IOException {
        if (!Files.isDirectory(target)) {
            return new Failing(
                    flags.load(target, environment), Optional.empty(), flags.again(), false);
        }
        flags.refuseFor(target);
        return inFolder(target, verb);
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
    private static Failing inFolder(Path folder, String verb) throws InvalidScenario, IOException {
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

    /**
     * The file that leaves to chance what was drawn for this run. That of a past run is known as
     * long as it is where it was and makes the same run with that run's flags.
     */
    public Optional<ScenarioFile> source(CliEnvironment environment) {
        if (recorded.isEmpty()) {
            return isExpanded ? Optional.empty() : Optional.of(file);
        }
        Recorded past = recorded.get();
        return new SourceFile(new RunDirectory(file, past.line()), past.folder(), environment)
                .find();
    }

    Path defaultOut() {
        return Path.of(file.name() + "-s" + file.seed() + "-shrunk.yaml");
    }

    /** Ends with a word on the builds when a past run does not repeat. */
    void check(int variant, String digest, String buildId) {
        recorded.ifPresent(past -> past.check(variant, digest, buildId));
    }
}
