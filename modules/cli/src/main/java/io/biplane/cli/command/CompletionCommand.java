package io.biplane.cli.command;

import io.biplane.cli.flags.HelpFlag;
import io.biplane.search.process.CliEnvironment;

import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import java.util.concurrent.Callable;

/** {@code biplane completion}: a script that completes commands and flags in a shell. */
@Command(
        name = "completion",
        description = "Print a completion script: source <(biplane completion bash).")
final class CompletionCommand implements Callable<Integer> {
    private final CliEnvironment environment;

    @Parameters(paramLabel = "bash|zsh", description = "The shell.")
    private Shell shell;

    @Mixin
    private HelpFlag help;

    /** Shells; the script is the same, because zsh reads bash's completions. */
    enum Shell {
        BASH,
        ZSH
    }

    CompletionCommand(CliEnvironment environment) {
        this.environment = environment;
    }

    @Override
    public Integer call() {
        CommandLine commandLine = BiplaneCommand.commandLine(environment);
        String prefix = shell == Shell.ZSH ? "autoload -U +X bashcompinit && bashcompinit\n" : "";
        environment.out().print(prefix + AutoComplete.bash("biplane", commandLine) + "\n");
        return 0;
    }
}
