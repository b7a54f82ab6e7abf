package io.biplane.cli.command;

import io.biplane.cli.flags.HelpFlag;
import io.biplane.search.process.CliEnvironment;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import java.util.concurrent.Callable;

/** {@code biplane version}: version and exact build. */
@Command(name = "version", description = "Show version and build.")
final class VersionCommand implements Callable<Integer> {
    private final CliEnvironment environment;

    @Mixin
    private HelpFlag help;

    VersionCommand(CliEnvironment environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() {
        environment.out().print(BiplaneCommand.versionText() + "\n");
        return 0;
    }
}
