package io.biplane.cli.command;

import io.biplane.checker.history.Visible;
import io.biplane.cli.node.NodeCommand;
import io.biplane.cli.swarm.SwarmCommand;
import io.biplane.cli.swarm.WorkerCommand;
import io.biplane.cli.sweep.SweepCommand;
import io.biplane.cli.workload.WorkloadCommand;
import io.biplane.kernel.trace.ReplayDiverged;
import io.biplane.scenario.language.schema.Suggestion;
import io.biplane.search.process.BuildId;
import io.biplane.search.process.CliEnvironment;
import io.biplane.search.process.CommandFailure;
import io.biplane.search.process.ExitCode;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The command itself: holds the sub-commands, and turns every failure into a message and an exit
 * code.
 */
@Command(
        name = "biplane",
        description = {
            "Simulates a virtualized, distributed SQL cluster. Describe an outage in a"
                    + " short file, and get the same run every time.",
            ""
        },
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "",
            "Exit codes: 0 passed; 1 a check or threshold failed, or a load had no"
                    + " operation acknowledged; 2 usage error;",
            "3 inconclusive, such as when no operation was due; 4 invalid scenario file;"
                    + " 5 a replay diverged; 70 internal error; 130 interrupted.",
            "Environment: BIPLANE_SEED, BIPLANE_OUT, BIPLANE_JAVA_OPTS,"
                    + " BIPLANE_DEMO_PASSWORD, NO_COLOR, CI. Flags override the environment, which"
                    + " overrides the scenario file.",
            "Biplane is a simulator. It is not a CockroachDB product."
        })
public final class BiplaneCommand implements Runnable {
    private static final List<String> VERSION = List.of("--version", "-V", "version");

    /** A sub-command: its class, annotated with what it is, and how one is made. */
    private record Entry(Class<?> type, Function<CliEnvironment, Object> create) {
        Command command() {
            return type.getAnnotation(Command.class);
        }

        /** Whether one of the words is what it is called. */
        boolean isIn(Collection<String> words) {
            return words.contains(command().name())
                    || Arrays.stream(command().aliases()).anyMatch(words::contains);
        }
    }

    /** By name, in the order of the help. */
    private static final Map<String, Entry> COMMANDS = commands();

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    private boolean help;

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Show version and build.")
    private boolean version;

    @Option(
            names = "--timings",
            scope = CommandLine.ScopeType.INHERIT,
            description = "Print the time spent in each phase to standard error.")
    private boolean timings;

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec;

    private BiplaneCommand() {}

    /** Runs a command line and gives the exit code; prints everything there is to say. */
    public static int execute(CliEnvironment environment, String... arguments) {
        if (arguments.length == 1 && VERSION.contains(arguments[0])) {
            // Asked for by scripts, and over before the command line's reader would have been
            // loaded.
            environment.out().print(versionText() + "\n");
            return ExitCode.OK.number();
        }
        CommandLine commandLine = commandLine(environment, List.of(arguments));
        int code;
        try {
            code = commandLine.execute(arguments);
        } catch (Error failure) {
            // The virtual machine would end with 1, which says that something was found.
            code = onFailure(failure, environment);
        }
        if (((BiplaneCommand) commandLine.getCommand()).timings) {
            environment.timings().lines().forEach(line -> environment.err().print(line + "\n"));
            environment.err().flush();
        }
        return code;
    }

    /** The command with all sub-commands, each in full. */
    static CommandLine commandLine(CliEnvironment environment) {
        return commandLine(environment, COMMANDS.keySet());
    }

    /**
     * The command; of sub-commands that {@code words} do not name no more than name and
     * description.
     */
    private static CommandLine commandLine(CliEnvironment environment, Collection<String> words) {
        CommandLine commandLine = new CommandLine(new BiplaneCommand());
        COMMANDS.forEach((name, command) -> commandLine.addSubcommand(
                name,
                command.isIn(words) ? command.create().apply(environment) : outline(command)));
        commandLine.getCommandSpec().versionProvider(() -> new String[] {versionText()});
        commandLine.setOut(new PrintWriter(environment.out(), true, StandardCharsets.UTF_8));
        commandLine.setErr(new PrintWriter(environment.err(), true, StandardCharsets.UTF_8));
        // The arguments of exec's command must reach it as they are.
        commandLine.setExpandAtFiles(!words.contains("exec") || !words.contains("--"));
        commandLine.setCaseInsensitiveEnumValuesAllowed(true);
        commandLine.setUsageHelpAutoWidth(false);
        commandLine.setUsageHelpWidth(100);
        commandLine.setColorScheme(CommandLine.Help.defaultColorScheme(
                environment.style(CliEnvironment.Colour.AUTO).colour()
                        ? CommandLine.Help.Ansi.ON
                        : CommandLine.Help.Ansi.OFF));
        commandLine.setParameterExceptionHandler(
                (wrong, given) -> onWrongUsage(wrong, environment));
        commandLine.setExecutionExceptionHandler(
                (failure, command, parsed) -> onFailure(failure, environment));
        return commandLine;
    }

    private static Map<String, Entry> commands() {
        Map<String, Entry> commands = new LinkedHashMap<>();
        commands.put("init", new Entry(InitCommand.class, InitCommand::new));
        commands.put("run", new Entry(RunCommand.class, RunCommand::new));
        commands.put("demo", new Entry(DemoCommand.class, DemoCommand::new));
        commands.put("lesson", new Entry(LessonCommand.class, LessonCommand::new));
        commands.put("lint", new Entry(LintCommand.class, LintCommand::new));
        commands.put("exec", new Entry(ExecCommand.class, ExecCommand::new));
        commands.put("workload", new Entry(WorkloadCommand.class, WorkloadCommand::new));
        commands.put("node", new Entry(NodeCommand.class, NodeCommand::new));
        commands.put("replay", new Entry(ReplayCommand.class, ReplayCommand::new));
        commands.put("sweep", new Entry(SweepCommand.class, SweepCommand::new));
        commands.put("swarm", new Entry(SwarmCommand.class, SwarmCommand::new));
        commands.put("worker", new Entry(WorkerCommand.class, WorkerCommand::new));
        commands.put("compare", new Entry(CompareCommand.class, CompareCommand::new));
        commands.put("diff", new Entry(DiffCommand.class, DiffCommand::new));
        commands.put("check", new Entry(CheckCommand.class, CheckCommand::new));
        commands.put("explain", new Entry(ExplainCommand.class, ExplainCommand::new));
        commands.put("shrink", new Entry(ShrinkCommand.class, ShrinkCommand::new));
        commands.put("blame", new Entry(BlameCommand.class, BlameCommand::new));
        commands.put("report", new Entry(ReportCommand.class, ReportCommand::new));
        commands.put("schema", new Entry(SchemaCommand.class, SchemaCommand::new));
        commands.put("list", new Entry(ListCommand.class, ListCommand::new));
        commands.put("truth", new Entry(TruthCommand.class, TruthCommand::new));
        commands.put("failover", new Entry(FailoverCommand.class, FailoverCommand::new));
        commands.put("completion", new Entry(CompletionCommand.class, CompletionCommand::new));
        commands.put("version", new Entry(VersionCommand.class, VersionCommand::new));
        return commands;
    }

    /**
     * What the help of the whole command says of a sub-command. Its flags take long to read, so
     * only the one that is meant has them.
     */
    private static CommandLine outline(Entry command) {
        CommandLine.Model.CommandSpec outline = CommandLine.Model.CommandSpec.create();
        outline.aliases(command.command().aliases());
        outline.usageMessage().description(command.command().description());
        return new CommandLine(outline);
    }

    static String versionText() {
        return "biplane " + BuildId.running();
    }

    @Override
    public void run() {
        throw new CommandLine.ParameterException(spec.commandLine(), "a command is missing");
    }

    private static int onWrongUsage(
            CommandLine.ParameterException wrong, CliEnvironment environment) {
        CommandLine command = wrong.getCommandLine();
        StringWriter suggestions = new StringWriter();
        // The message about a command has a suggestion of its own, which picocli's may contradict.
        if (!isUnknownCommand(wrong)) {
            CommandLine.UnmatchedArgumentException.printSuggestions(
                    wrong, new PrintWriter(suggestions));
        }
        environment.err().print("biplane: " + Visible.lines(words(wrong)) + "\n");
        suggestions
                .toString()
                .lines()
                .forEach(line -> environment.err().print(Visible.line(line) + "\n"));
        environment.err().print("Try '" + command.getCommandSpec().qualifiedName() + " --help'.\n");
        environment.err().flush();
        return ExitCode.USAGE.number();
    }

    private static boolean isUnknownCommand(CommandLine.ParameterException wrong) {
        CommandLine command = wrong.getCommandLine();
        List<String> unmatched = command.getUnmatchedArguments();
        return wrong instanceof CommandLine.UnmatchedArgumentException
                && command.getParent() == null
                && !unmatched.isEmpty()
                && !unmatched.get(0).startsWith("-");
    }

    /** The message in words a user knows: choices as they are typed, commands and not arguments. */
    private static String words(CommandLine.ParameterException wrong) {
        CommandLine command = wrong.getCommandLine();
        List<String> unmatched = command.getUnmatchedArguments();
        if (isUnknownCommand(wrong)) {
            return "there is no command '" + unmatched.get(0) + "'"
                    + Suggestion.hint(unmatched.get(0), command.getSubcommands().keySet())
                    + "; commands: "
                    + String.join(", ", command.getSubcommands().keySet());
        }
        return Pattern.compile("expected one of \\[([A-Z_, ]+)\\] \\(case-insensitive\\)")
                .matcher(wrong.getMessage())
                .replaceAll(found ->
                        "expected " + found.group(1).toLowerCase(Locale.ROOT).replace(", ", " or "))
                .replaceAll("is not an? (long|int)$", "is not a whole number");
    }

    private static int onFailure(Throwable failure, CliEnvironment environment) {
        environment.out().flush();
        if (failure instanceof InvalidPathException name
                && !StandardCharsets.US_ASCII.newEncoder().canEncode(name.getInput())) {
            return onFailure(
                    CommandFailure.usage("Java has no name for the file " + name.getInput()
                            + " in this locale; set LC_ALL=C.UTF-8"),
                    environment);
        }
        if (failure instanceof CommandFailure known) {
            environment.err().print("biplane: " + Visible.lines(known.getMessage()) + "\n");
            environment.err().flush();
            return known.code().number();
        }
        Optional<ReplayDiverged> diverged = ReplayDiverged.in(failure);
        if (diverged.isPresent()) {
            environment
                    .err()
                    .print("biplane: the replay diverged: " + diverged.get().getMessage() + "\n");
            environment.err().flush();
            return ExitCode.DIVERGED.number();
        }
        Optional<String> remedy = CommandFailure.remedyIfOutOfMemory(failure);
        if (remedy.isPresent()) {
            return onFailure(
                    new CommandFailure(ExitCode.INTERNAL, "out of memory: " + remedy.get()),
                    environment);
        }
        StringWriter trace = new StringWriter();
        failure.printStackTrace(new PrintWriter(trace));
        environment
                .err()
                .print(Visible.lines("biplane: internal error: " + failure + "\n"
                        + trace.toString().replace("\t", "    ")));
        environment.err().print("build   " + versionText() + "\n");
        environment.err().flush();
        return ExitCode.INTERNAL.number();
    }
}
