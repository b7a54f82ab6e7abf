package io.biplane.scenario.script;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A parsed script: commands that run in order, with {@code \if} compiled to jumps. */
public record Script(SqlFile file, List<Command> commands) {
    public Script {
        commands = List.copyOf(commands);
    }

    /** One step of a script. */
    public sealed interface Command {
        /** Where it begins in the file. */
        int offset();
    }

    /**
     * Sends a statement.
     *
     * @param parts of its text: literal text at even indexes, and names of variables between them
     */
    public record Send(SqlStatement statement, List<String> parts, Optional<Store> store)
            implements Command {
        @Override
        public int offset() {
            return statement.offset();
        }
    }

    /**
     * Stores the columns of a statement's last row in variables.
     *
     * @param needsOneRow true for {@code \gset}, false for {@code \aset}
     */
    public record Store(String prefix, boolean needsOneRow) {}

    record Assign(int offset, String variable, Expression value) implements Command {}

    record Sleep(int offset, Expression amount, long unitNanos) implements Command {}

    /** Continues at the command with the index {@code target}, unless the condition is true. */
    record JumpUnless(int offset, Expression condition, int target) implements Command {}

    /** The name of its operations: {@code new_order} for {@code sql/New Order.sql}. */
    public String name() {
        return file.name()
                .replaceFirst(".*/", "")
                .replaceFirst("(?<=.)\\.[^.]*$", "")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9_-]", "_");
    }

    public Stream<Send> sends() {
        return commands.stream().filter(Send.class::isInstance).map(Send.class::cast);
    }

    /** Whether the script may give the variable a value. */
    public boolean maySet(String variable) {
        return commands.stream().anyMatch(command -> switch (command) {
            case Assign assign -> assign.variable().equals(variable);
            case Send send ->
                send.store()
                        .filter(store -> variable.startsWith(store.prefix()))
                        .isPresent();
            case Sleep _, JumpUnless _ -> false;
        });
    }

    /** The sum of the sleeps that are written as numbers. */
    public long fixedSleepNanos() {
        return commands.stream()
                .mapToLong(command -> command instanceof Sleep sleep
                                && sleep.amount() instanceof Expression.Constant(Long amount)
                        ? amount * sleep.unitNanos()
                        : 0)
                .sum();
    }
}
