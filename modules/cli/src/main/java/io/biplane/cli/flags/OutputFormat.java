package io.biplane.cli.flags;

import picocli.CommandLine.Option;

/** The form of what a command prints to standard output. */
public final class OutputFormat {
    @Option(
            names = "--format",
            paramLabel = "text|json",
            defaultValue = "text",
            description = "Output format.")
    private Form form;

    /** Forms. */
    public enum Form {
        TEXT,
        JSON
    }

    public boolean isJson() {
        return form == Form.JSON;
    }
}
