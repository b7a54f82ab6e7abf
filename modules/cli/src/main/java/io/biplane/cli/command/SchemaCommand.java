package io.biplane.cli.command;

import io.biplane.cli.flags.HelpFlag;
import io.biplane.scenario.language.reference.JsonSchema;
import io.biplane.search.process.CliEnvironment;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;

/** {@code biplane schema}: prints the JSON Schema of scenario files, or their reference. */
@Command(name = "schema", description = "Print the JSON Schema of scenario files.")
final class SchemaCommand implements Callable<Integer> {
    private final CliEnvironment environment;

    @Option(names = "--reference", description = "Print the reference page (Markdown) instead.")
    private boolean reference;

    @Mixin
    private HelpFlag help;

    SchemaCommand(CliEnvironment environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() throws IOException {
        environment.out().print(reference ? referencePage() : JsonSchema.print());
        return 0;
    }

    /** The build copies it from the docs. */
    private static String referencePage() throws IOException {
        try (InputStream page = SchemaCommand.class.getResourceAsStream("scenario-reference.md")) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
