package io.biplane.scenario.script;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A point in one execution of a script. It is immutable, so a retry that starts again from the
 * first point gets the same random values, as in pgbench.
 */
public final class Execution {
    /** The variable with the client's number, from 0. */
    public static final String CLIENT_ID = "client_id";

    /** The variable with the number of executions that the client began earlier. */
    public static final String ITERATION = "iteration";

    /** The variable with the client's region. */
    public static final String REGION = "region";

    /** The variable that seeds {@code hash} and {@code permute}. */
    public static final String DEFAULT_SEED = "default_seed";

    /** Keeps virtual time from overflowing. Our choice: longer than any run. */
    private static final long SLEEP_NANOS_MAX = 1L << 55;

    private final Script script;
    private final int next;
    private final SortedMap<String, Object> variables;
    private final long randomState;

    /** What the client does next. */
    public sealed interface Action {}

    /** @param sql the command's text with the values of its variables */
    public record Send(Script.Send command, String sql, Execution then) implements Action {}

    public record Sleep(long nanos, Execution then) implements Action {}

    /** @param error SQLSTATE, message and place */
    public record Fail(String error) implements Action {}

    public record End() implements Action {}

    private Execution(
            Script script, int next, SortedMap<String, Object> variables, long randomState) {
        this.script = script;
        this.next = next;
        this.variables = variables;
        this.randomState = randomState;
    }

    /** @param variables of type {@code Long} or {@code String}; the caller must not change them */
    public static Execution start(Script script, SortedMap<String, Object> variables, long seed) {
        return new Execution(script, 0, variables, seed);
    }

    /** Runs the commands up to the next statement or sleep. */
    public Action advance() {
        Scope scope = new Scope(variables, randomState);
        List<Script.Command> commands = script.commands();
        int at = next;
        while (at < commands.size()) {
            Script.Command command = commands.get(at++);
            try {
                switch (command) {
                    case Script.Assign assign ->
                        scope.set(assign.variable(), assign.value().evaluate(scope));
                    case Script.JumpUnless jump ->
                        at = Values.isTrue(jump.condition().evaluate(scope)) ? at : jump.target();
                    case Script.Sleep sleep -> {
                        long amount = Values.integer(sleep.amount().evaluate(scope));
                        long unit = sleep.unitNanos();
                        return new Sleep(
                                Math.clamp(amount, 0, SLEEP_NANOS_MAX / unit) * unit,
                                at(at, scope));
                    }
                    case Script.Send send -> {
                        return new Send(send, text(send, scope.variables()), at(at, scope));
                    }
                }
            } catch (ScriptError error) {
                return new Fail(
                        error.getMessage() + " (" + script.file().place(command.offset()) + ")");
            }
        }
        return new End();
    }

    /** The same point with a row's values in variables. */
    public Execution storing(String prefix, List<String> columns, List<String> row) {
        Scope scope = new Scope(variables, randomState);
        for (int i = 0; i < columns.size(); i++) {
            scope.set(prefix + columns.get(i), row.get(i));
        }
        return at(next, scope);
    }

    /** The variables that {@code \set} has assigned so far, as a history stores them. */
    public Map<String, Object> assigned() {
        SortedMap<String, Object> values = new TreeMap<>();
        for (Script.Command command : script.commands().subList(0, next)) {
            if (command instanceof Script.Assign assign
                    && variables.get(assign.variable()) instanceof Object value) {
                values.put(assign.variable(), value instanceof Long ? value : Values.text(value));
            }
        }
        return values;
    }

    private Execution at(int index, Scope scope) {
        return new Execution(script, index, scope.variables(), scope.randomState());
    }

    /** As in pgbench, an undefined variable stays in the text. */
    private static String text(Script.Send send, Map<String, Object> variables) {
        List<String> parts = send.parts();
        StringBuilder sql = new StringBuilder(parts.getFirst());
        for (int i = 1; i < parts.size(); i += 2) {
            Object value = variables.get(parts.get(i));
            sql.append(value == null ? ":" + parts.get(i) : Values.text(value))
                    .append(parts.get(i + 1));
        }
        return sql.toString();
    }
}
