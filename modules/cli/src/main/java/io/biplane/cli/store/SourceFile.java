package io.biplane.cli.store;

import io.biplane.cli.flags.ScenarioFlags;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.store.RunDirectory;

import picocli.CommandLine;

import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the file of a past run as its author wrote it, as long as it is where it was and makes the
 * same run with that run's flags.
 *
 * @param folder the run's, as an absolute path
 */
public record SourceFile(RunDirectory past, Path folder, CliEnvironment environment) {
    /**
     * Its path is taken from here, and from each folder above the run's, of which one is where that
     * was begun.
     */
    public Optional<ScenarioFile> find() {
        return Stream.concat(
                        Stream.of(Path.of("")),
                        Stream.iterate(folder, Objects::nonNull, Path::getParent))
                .flatMap(from -> at(from.resolve(past.file().file())).stream())
                .findFirst();
    }

    /** The run with the positions that it had in that file; as it is if there is none. */
    public RunDirectory withItsPositions() throws InvalidScenario {
        Optional<ScenarioFile> source = find();
        if (source.isEmpty()) {
            return past;
        }
        return new RunDirectory(
                flags().parse(past.line().file(), source.get().text(), environment), past.line());
    }

    private Optional<ScenarioFile> at(Path path) {
        long seed = past.file().seed();
        try {
            return Optional.of(flags().load(path, environment))
                    .filter(same -> same.expanded(seed).equals(past.file().expanded(seed)));
        } catch (CommandFailure | CommandLine.ParameterException | InvalidScenario goneOrChanged) {
            return Optional.empty();
        }
    }

    private ScenarioFlags flags() {
        ScenarioFlags had = ScenarioFlags.of(past.line().arguments());
        had.readWith(past.file().seed());
        return had;
    }
}
