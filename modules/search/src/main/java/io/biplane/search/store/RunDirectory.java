package io.biplane.search.store;

import io.biplane.report.past.PastRun;
import io.biplane.report.past.TestFolder;
import io.biplane.runner.api.ShellWord;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.model.Scenario;
import io.biplane.search.process.CommandFailure;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A past run, read back from its folder.
 *
 * @param file its expanded scenario, under the original file's path
 * @param line what identifies it
 */
public record RunDirectory(ScenarioFile file, ReplayLine line) {
    /** The file of a folder that has its run's scenario, expanded. */
    public static final String SCENARIO = "scenario.yaml";

    /** Reads the folder of a run that is to be made again. */
    public static RunDirectory read(Path folder) throws InvalidScenario {
        if (!Files.isDirectory(folder)) {
            throw CommandFailure.usage("there is no folder " + folder);
        }
        try {
            refuseTest(folder);
            ReplayLine line = ReplayLine.read(folder)
                    .orElseThrow(() -> CommandFailure.usage(whyNone(folder)));
            String text = Files.readString(folder.resolve(SCENARIO), StandardCharsets.UTF_8);
            return new RunDirectory(
                    ScenarioFile.parse(
                            line.file(), SCENARIO, text, Overrides.NONE.withSeed(line.seed())),
                    line);
        } catch (IOException unreadable) {
            throw CommandFailure.of("cannot read the run in " + folder, unreadable);
        }
    }

    /** The scenario of a run that the simulator did not finish, which has left nothing else. */
    public static Optional<ScenarioFile> ofCrash(Path folder) throws InvalidScenario, IOException {
        refuseTest(folder);
        return ReplayLine.read(folder).isEmpty() && Files.isRegularFile(folder.resolve(SCENARIO))
                ? Optional.of(ScenarioFile.load(folder.resolve(SCENARIO), Overrides.NONE))
                : Optional.empty();
    }

    /** The variants whose files a folder has, of a run or of a JUnit test. */
    public static List<Scenario> variants(Path folder) throws InvalidScenario {
        try {
            if (TestFolder.command(folder).isPresent()) {
                return variantsOfTest(folder);
            }
        } catch (IOException unreadable) {
            throw CommandFailure.of("cannot read the run in " + folder, unreadable);
        }
        RunDirectory past = read(folder);
        List<Scenario> all = past.file().scenarios(past.line().seed());
        // Those behind an interruption have not begun.
        return past.line().isInterrupted()
                ? all.stream().limit(past.line().untilNanos().size()).toList()
                : all;
    }

    /** A test ends with the first variant in which it throws. */
    private static List<Scenario> variantsOfTest(Path folder) throws InvalidScenario, IOException {
        if (!Files.isRegularFile(folder.resolve(SCENARIO))) {
            throw CommandFailure.usage(folder + " has no history: its test has actors of its own"
                    + " and no cluster; what they said is in messages.txt");
        }
        if (!PastRun.isIn(folder)) {
            throw CommandFailure.usage("the run of " + folder + " crashed and has no results; the"
                    + " test's failure says why: "
                    + TestFolder.command(folder).orElseThrow());
        }
        ScenarioFile file = ScenarioFile.load(folder.resolve(SCENARIO), Overrides.NONE);
        return file.scenarios(file.seed()).stream()
                .filter(scenario -> Files.isDirectory(filesOf(folder, scenario)))
                .toList();
    }

    /** Where a variant has its files in a run's folder. */
    public static Path filesOf(Path folder, Scenario scenario) {
        if (scenario.variant().label().isEmpty()) {
            return folder;
        }
        Path asWritten = folder.resolve(scenario.variant().writtenFileName());
        return Files.isDirectory(asWritten)
                ? asWritten
                : folder.resolve(scenario.variant().fileName());
    }

    /** Its scenario alone would run, and be another run: one without what the test did. */
    private static void refuseTest(Path folder) throws IOException {
        Optional<String> command = TestFolder.command(folder);
        if (command.isEmpty()) {
            return;
        }
        String refusal = folder + " is the folder of a JUnit test, and only the test can make its"
                + " run again, with its reports: " + command.get();
        throw CommandFailure.usage(
                Files.isRegularFile(folder.resolve(SCENARIO))
                        ? refusal + "; -Dbiplane.shrink=60 makes a failure smaller. For this"
                                + " command, copy " + SCENARIO + " out of that folder, which each"
                                + " run empties, write the test's steps and a horizon into the"
                                + " copy, and 'biplane run' that"
                        : refusal);
    }

    /** Why a folder holds no run that could be repeated. */
    private static String whyNone(Path folder) {
        if (Files.exists(folder.resolve("seeds.tsv"))) {
            return folder
                    + " is no run's folder: it holds statistics over seeds; replay one of them"
                    + " by the scenario's file and --seed";
        }
        Path last = folder.resolve("latest");
        if (Files.exists(last.resolve(SCENARIO))) {
            return folder + " is no run's folder, but holds such: name " + last;
        }
        if (PastRun.isIn(folder) && Files.exists(folder.resolve(SCENARIO))) {
            return "the run of " + folder
                    + " has results, but its replay.txt is missing or damaged; make the run again: "
                    + ShellWord.biplane("run", folder.resolve(SCENARIO));
        }
        return Files.exists(folder.resolve(SCENARIO))
                ? "the run of " + folder + " crashed and has no results; to see what went before: "
                        + ShellWord.biplane("explain", folder)
                : folder + " is no run's folder: it has no replay.txt";
    }
}
