package io.biplane.cli.command;

import io.biplane.cli.flags.ScenarioFlags;
import io.biplane.cli.store.SourceFile;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.shrink.Failing;
import io.biplane.search.store.RunDirectory;

import org.jspecify.annotations.NullMarked;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Finds the failing run that the arguments of {@code shrink} or {@code blame} name. */
@NullMarked
final class FailingRuns {
    private FailingRuns() {}

    /**
     * Reads a scenario file with its flags, or a run folder.
     *
     * @param verb the command's name, for error messages
     */
    static Failing of(Path target, String verb, ScenarioFlags flags, CliEnvironment environment)
            throws InvalidScenario, IOException {
        if (!Files.isDirectory(target)) {
            return new Failing(
                    flags.load(target, environment), Optional.empty(), flags.again(), false);
        }
        flags.refuseFor(target);
        return Failing.inFolder(target, verb);
    }

    /**
     * The run's scenario before its random values were chosen. For a past run it is found only if
     * the file has not moved and still gives the same run with that run's flags.
     */
    static Optional<ScenarioFile> source(Failing failing, CliEnvironment environment) {
        if (failing.recorded().isEmpty()) {
            return failing.isExpanded() ? Optional.empty() : Optional.of(failing.file());
        }
        Failing.Recorded past = failing.recorded().get();
        return new SourceFile(
                        new RunDirectory(failing.file(), past.line()), past.folder(), environment)
                .find();
    }
}
