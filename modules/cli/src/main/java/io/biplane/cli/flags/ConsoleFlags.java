package io.biplane.cli.flags;

import io.biplane.report.console.Style;
import io.biplane.search.process.CliEnvironment;

import picocli.CommandLine.Option;

/** How results are shown. */
public final class ConsoleFlags {
    @Option(
            names = "--color",
            paramLabel = "auto|always|never",
            defaultValue = "auto",
            description = "When to use colours; auto respects NO_COLOR and detects a terminal.")
    private CliEnvironment.Colour colour;

    @Option(
            names = "--annotate",
            paramLabel = "github",
            description = "Also print errors as annotations for this CI service.")
    private Annotation annotation;

    /** Code hosts. */
    public enum Annotation {
        GITHUB
    }

    public Style style(CliEnvironment environment) {
        return environment.style(colour);
    }

    public boolean isAnnotating() {
        return annotation == Annotation.GITHUB;
    }
}
