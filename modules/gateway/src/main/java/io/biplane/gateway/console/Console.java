package io.biplane.gateway.console;

import io.biplane.gateway.console.ConsoleCommand.Answer;
import io.biplane.gateway.watch.SessionWatch;
import io.biplane.kernel.sim.Simulation;
import io.biplane.runner.LiveRun;
import io.biplane.scenario.language.StepReader;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Carries out the lines a person types beside the clients' sockets: commands that begin with a
 * backslash, and SQL. Each line is a recorded input, each answer leaves as output; so both are the
 * same in a replay. The simulation's thread.
 */
public final class Console {
    /** Name of the inbox's and the egress's channel. */
    public static final String CHANNEL = "console";

    /** Matches {@code \vc in NAME SQL} up to the statement, also if the name was forgotten. */
    public static final Pattern TARGETED =
            Pattern.compile("\\s*\\\\vc\\s+in\\s+(?:(?!(?i:create|alter|set)\\s)\\S+\\s+)?");

    private final Simulation simulation;
    private final Map<String, ConsoleCommand> commands = new LinkedHashMap<>();
    private final Statement statement;
    private final TimeCommand time;
    private long lineCount;
    private Function<String, Optional<String>> refusal = _ -> Optional.empty();

    /**
     * The console of a session.
     *
     * @param home virtual cluster in which statements are carried out at first
     */
    public Console(SessionWatch watch, StepReader steps, Tempo tempo, String home) {
        LiveRun run = watch.run();
        this.simulation = run.simulation();
        this.statement = new Statement(run.clusters(), home);
        this.time = new TimeCommand(run, tempo);
        add(time);
        add(new FaultCommand(run, steps));
        add(new VirtualClusterCommand(statement));
        add(new LoadCommand(watch, statement, new RunningLoads(watch, this::news)));
        add(new StreamCommand(watch));
        add(new DemoCommands(run, steps, statement, new NodeOperations(simulation, this::news)));
        run.streams().serveSession();
        watch.failovers().onMove(move -> {
            if (run.clusters().areSame(statement.fullName(), move.from())) {
                statement.use(run.clusters().of(move.to()), run.clusters().addressOf(move.to()));
                news("statements typed at the terminal go to " + move.to());
            }
        });
        simulation.inbox().onInput(CHANNEL, line -> perform((String) line));
    }

    /** Adds a command, such as that of a lesson. */
    public void add(ConsoleCommand command) {
        commands.put(command.name(), command);
    }

    /** Answers a typed line with an error instead, if the function returns one. */
    public void refuse(Function<String, Optional<String>> why) {
        refusal = why;
    }

    /** Whether a {@code \time run} is not over. */
    public boolean isSkippingAhead() {
        return time.isSkippingAhead();
    }

    /** Has somebody take what the console says; he must return at once. */
    public void onOutput(Consumer<ConsoleOutput> taker) {
        simulation.egress().onOutput(CHANNEL, output -> taker.accept((ConsoleOutput) output));
    }

    /** Tells something nobody asked for. */
    public void news(String text) {
        simulation.egress().send(CHANNEL, new ConsoleOutput(0, text, false, false));
    }

    /** How many lines it has read. */
    public long lineCount() {
        return lineCount;
    }

    /** Lines that give another console the speed of this one, paused or not. */
    public List<String> paceLines() {
        return time.paceLines();
    }

    /** One line for each way to use a command. */
    public static List<String> help() {
        return List.of(
                TimeCommand.HELP,
                FaultCommand.HELP,
                DemoCommands.HELP,
                VirtualClusterCommand.HELP,
                LoadCommand.HELP,
                StreamCommand.HELP);
    }

    private void perform(String line) {
        long number = ++lineCount;
        Answer answer = (text, isError) ->
                simulation.egress().send(CHANNEL, new ConsoleOutput(number, text, true, isError));
        refusal.apply(line).ifPresentOrElse(answer::error, () -> perform(line, answer));
    }

    /** Carries out a line that follows from recorded input, and is not recorded itself. */
    public void perform(String line, Answer answer) {
        String trimmed = line.strip();
        if (!trimmed.startsWith("\\")) {
            statement.perform(trimmed, answer);
            return;
        }
        String[] words = trimmed.substring(1).split("\\s+", 2);
        Optional<ConsoleCommand> command = Optional.ofNullable(commands.get(words[0]));
        if (command.isPresent()) {
            command.get().perform(words.length < 2 ? "" : words[1], answer);
        } else if (words[0].equals("?")) {
            answer.last(String.join("\n", help()));
        } else {
            answer.error("there is no command \\" + words[0] + "; \\? lists them");
        }
    }
}
