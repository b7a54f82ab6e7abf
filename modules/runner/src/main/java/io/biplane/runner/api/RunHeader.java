package io.biplane.runner.api;

import io.biplane.scenario.model.Scenario;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What is known before a run begins.
 *
 * @param scenarios one for each variant of {@code compare}, in file order; at least one
 * @param file path as the user gave it; part of the replay command
 * @param buildId version and, where known, commit of the code
 * @param overrides flags that changed the scenario, as they have to be repeated to replay it:
 *     {@code --nodes 7}
 * @param driver what to type to get the run again, when code leads it and not the file alone
 */
public record RunHeader(
        List<Scenario> scenarios,
        String file,
        String buildId,
        List<String> overrides,
        Optional<String> driver) {
    /** Of a run that the file alone describes. */
    public RunHeader(
            List<Scenario> scenarios, String file, String buildId, List<String> overrides) {
        this(scenarios, file, buildId, overrides, Optional.empty());
    }

    public RunHeader {
        scenarios = List.copyOf(scenarios);
        overrides = List.copyOf(overrides);
    }

    /** The first variant, whose name, title and seed are those of all. */
    public Scenario first() {
        return scenarios.get(0);
    }

    /** What to type to get this run again. */
    public String replayCommand() {
        return driver.orElseGet(() -> command("replay", first().seed()));
    }

    /** What to type to do something with this file, changed as it was, and a seed. */
    public String command(String verb, long seed) {
        return ShellWord.biplane(verb, file, "--seed", seed) + flags();
    }

    /** The {@link #overrides} as they end a command, each behind a space. */
    public String flags() {
        return overrides.stream().map(flag -> " " + flag).collect(Collectors.joining());
    }

    /** The same run, whose commands name a copy of its file. */
    public RunHeader copiedTo(String copy) {
        return new RunHeader(scenarios, copy, buildId, overrides, driver);
    }

    /** The same run with one of its variants alone. */
    public RunHeader only(Scenario variant) {
        return new RunHeader(List.of(variant), file, buildId, overrides, driver);
    }
}
