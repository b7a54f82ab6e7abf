package io.biplane.junit.suite;

import io.biplane.gateway.served.ServedCluster;
import io.biplane.gateway.strike.Campaign;
import io.biplane.junit.seeds.Folders;
import io.biplane.junit.seeds.SharedBudget;
import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.model.Scenario;
import io.biplane.testbed.strike.StrikeRules;

import org.junit.platform.commons.JUnitException;
import org.junit.platform.engine.ConfigurationParameters;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/**
 * The properties of a suite.
 *
 * @param rules present if every commit is struck
 * @param point the only one to strike; empty for all
 * @param isOptional whether a JVM passes whose tests use no database, or commit nothing
 */
record SuiteSettings(
        Scenario scenario,
        Optional<StrikeRules> rules,
        String point,
        long budgetNanos,
        Path reports,
        boolean replacesInMemory,
        boolean isOptional) {
    private static final String MODE = "biplane";
    private static final String SCENARIO = "biplane.scenario";
    private static final String PARALLEL = "junit.jupiter.execution.parallel.enabled";

    /** @throws JUnitException if the property has an unknown value */
    static boolean isOn(ConfigurationParameters parameters) {
        return !choice(parameters, MODE, "off", "on", "every-commit").equals("off");
    }

    static boolean isParallel(ConfigurationParameters parameters) {
        return parameters.getBoolean(PARALLEL).orElse(false);
    }

    /** @throws JUnitException with the cause and the fix */
    static SuiteSettings of(ConfigurationParameters parameters) {
        Function<String, Optional<String>> text = key -> text(parameters, key);
        boolean strikes =
                choice(parameters, MODE, "off", "on", "every-commit").equals("every-commit");
        if (strikes && isParallel(parameters)) {
            throw new JUnitException("biplane=every-commit cannot tell which test has sent a commit"
                    + " while tests run in parallel: add -D" + PARALLEL + "=false");
        }
        Scenario scenario = scenario(text.apply(SCENARIO));
        Campaign.conflict(scenario).filter(_ -> strikes).ifPresent(why -> {
            throw new JUnitException("biplane=every-commit " + why);
        });
        try {
            return new SuiteSettings(
                    scenario,
                    strikes
                            ? Optional.of(StrikeRules.read(
                                    Folders.corpus(text).resolve(StrikeRules.FILE)))
                            : Optional.empty(),
                    text.apply("biplane.point").orElse(""),
                    SharedBudget.limitNanos(text),
                    Folders.reports(text),
                    choice(parameters, "biplane.in-memory", "keep", "replace").equals("replace"),
                    choice(parameters, "biplane.optional", "false", "true").equals("true"));
        } catch (IllegalArgumentException bad) {
            throw new JUnitException(bad.getMessage());
        }
    }

    private static Optional<String> text(ConfigurationParameters parameters, String key) {
        return parameters.get(key).map(String::strip).filter(value -> !value.isEmpty());
    }

    /** @param values the default first */
    private static String choice(ConfigurationParameters parameters, String key, String... values) {
        String value = text(parameters, key).orElse(values[0]);
        if (!List.of(values).contains(value.toLowerCase(Locale.ROOT))) {
            throw new JUnitException(key + "=" + value + " is unknown: set one of "
                    + String.join(", ", values) + ", such as -D" + key + "=" + values[1]);
        }
        return value.toLowerCase(Locale.ROOT);
    }

    private static Scenario scenario(Optional<String> path) {
        try {
            ScenarioFile file = ServedCluster.load(path.map(Path::of), Overrides.NONE);
            return file.scenarios(file.seed()).getFirst();
        } catch (InvalidScenario invalid) {
            throw new JUnitException(SCENARIO + " has mistakes\n" + invalid.getMessage());
        } catch (IOException unreadable) {
            throw new JUnitException(
                    SCENARIO + "=" + path.orElseThrow() + " cannot be read: give the path of a"
                            + " scenario file from " + Path.of("").toAbsolutePath());
        }
    }
}
