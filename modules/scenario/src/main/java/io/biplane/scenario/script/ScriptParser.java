package io.biplane.scenario.script;

import io.biplane.scenario.script.Script.Command;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses one script. */
public final class ScriptParser {
    /** A variable's name. */
    public static final String NAME = "[A-Za-z_\\P{ASCII}][\\w\\P{ASCII}]*";

    /** As in pgbench, variables are also replaced inside quotes, and a cast is left alone. */
    private static final Pattern VARIABLE = Pattern.compile("(?<!:):(" + NAME + ")");

    private static final String END = "\\s*(?:--.*\\s*)?";
    private static final Pattern WORD = Pattern.compile("\\\\(\\w+|\\S?)");
    private static final Pattern ASSIGNED = Pattern.compile("\\s+(" + NAME + ")(?=\\s|$)");
    private static final Pattern PREFIX = Pattern.compile("(?:\\s+(" + NAME + "))?" + END);
    private static final Pattern NOTHING = Pattern.compile(END);
    private static final Pattern SLEEP =
            Pattern.compile("\\s+([0-9]{1,9}|:" + NAME + ")\\s*(?i:(us|ms|s))?" + END);
    private static final Expression NEVER = new Expression.Constant(false);

    private final SqlFile file;
    private final Collection<String> given;
    private final List<Command> commands = new ArrayList<>();
    private final Deque<Conditional> open = new ArrayDeque<>();
    private final Set<String> assigned = new TreeSet<>();

    /** Whether a {@code \gset} has been read, whose variables only its result names. */
    private boolean hasStore;

    /** An {@code \if} whose {@code \endif} is still to be read. */
    private static final class Conditional {
        final int offset;
        /** Indexes of the jumps from the ends of its branches. */
        final List<Integer> exits = new ArrayList<>();
        /** Index of the jump over the current branch; -1 in {@code \else}. */
        int test;

        Conditional(int offset, int test) {
            this.offset = offset;
            this.test = test;
        }
    }

    private ScriptParser(SqlFile file, Collection<String> given) {
        this.file = file;
        this.given = given;
    }

    /** @param given names of the variables that every execution starts with */
    public static Script parse(SqlFile file, Collection<String> given) throws BadScript {
        return new ScriptParser(file, given).script();
    }

    private Script script() throws BadScript {
        SqlScanner scanner = new SqlScanner(file);
        boolean followsStatement = false;
        while (scanner.hasNext()) {
            boolean isCommand = scanner.isAtCommand();
            if (isCommand) {
                command(scanner.offset(), scanner.skipCommand(), followsStatement);
            } else {
                commands.add(send(scanner.statement()));
            }
            followsStatement = !isCommand;
        }
        if (!open.isEmpty()) {
            throw new BadScript(file, open.element().offset, "\\if has no \\endif", "");
        }
        Script script = new Script(file, commands);
        if (script.sends().findAny().isEmpty()) {
            throw new BadScript(file, 0, "the script has no SQL statement", "");
        }
        return script;
    }

    private static Script.Send send(SqlStatement statement) {
        List<String> parts = new ArrayList<>();
        Matcher variable = VARIABLE.matcher(statement.text());
        int from = 0;
        while (variable.find()) {
            parts.add(statement.text().substring(from, variable.start()));
            parts.add(variable.group(1));
            from = variable.end();
        }
        parts.add(statement.text().substring(from));
        return new Script.Send(statement, List.copyOf(parts), Optional.empty());
    }

    private void command(int start, int end, boolean followsStatement) throws BadScript {
        Matcher word = region(WORD, start, end);
        String name = word.lookingAt() ? word.group(1).toLowerCase(Locale.ROOT) : "";
        int rest = word.end();
        switch (name) {
            case "set" -> assign(start, rest, end);
            case "sleep" -> sleep(start, rest, end);
            case "gset", "aset" -> {
                Matcher prefix = region(PREFIX, rest, end);
                if (!followsStatement || !prefix.matches()) {
                    throw new BadScript(
                            file,
                            start,
                            "\\" + name + " follows a SQL statement, and takes at most a prefix",
                            "write it like: SELECT id FROM t LIMIT 1 \\" + name);
                }
                store(new Script.Store(
                        Optional.ofNullable(prefix.group(1)).orElse(""), name.equals("gset")));
            }
            case "if" -> open.push(new Conditional(start, jump(start, expression(rest, end))));
            case "elif" -> nextBranch(start, name).test = jump(start, expression(rest, end));
            case "else", "endif" -> {
                if (!region(NOTHING, rest, end).matches()) {
                    throw new BadScript(file, rest, "\\" + name + " takes no argument", "");
                }
                if (name.equals("else")) {
                    nextBranch(start, name).test = -1;
                } else {
                    endIf(start);
                }
            }
            case ";" ->
                throw new BadScript(
                        file,
                        start,
                        "statements cannot be joined by \\;",
                        "end each with a semicolon, and put them between BEGIN and COMMIT");
            default ->
                throw new BadScript(
                        file,
                        start,
                        "the command \\" + name + " is not supported",
                        "supported: \\set, \\gset, \\aset, \\sleep, \\if, \\elif, \\else, \\endif");
        }
    }

    private void assign(int start, int rest, int end) throws BadScript {
        Matcher name = region(ASSIGNED, rest, end);
        if (!name.lookingAt()) {
            throw new BadScript(
                    file,
                    start,
                    "\\set needs a variable and an expression",
                    "write it like: \\set id random(1, 100)");
        }
        String variable = name.group(1);
        Expression value = expression(name.end(), end);
        // In pgbench this would accumulate over a client's executions.
        if (given.contains(variable)
                && !assigned.contains(variable)
                && send(new SqlStatement(file, start, file.text().substring(name.end(), end)))
                        .parts()
                        .contains(variable)) {
            throw new BadScript(
                    file,
                    name.start(1),
                    "variables are not kept between executions, so :" + variable
                            + " would always start at its first value",
                    "assign to another variable; :iteration counts the client's executions");
        }
        assigned.add(variable);
        commands.add(new Script.Assign(start, variable, value));
    }

    private void sleep(int start, int rest, int end) throws BadScript {
        Matcher sleep = region(SLEEP, rest, end);
        if (!sleep.matches()) {
            throw new BadScript(
                    file,
                    start,
                    "\\sleep takes a whole number or a variable, and us, ms or s",
                    "write it like: \\sleep 20 ms");
        }
        long unitNanos =
                switch (Optional.ofNullable(sleep.group(2)).orElse("s").toLowerCase(Locale.ROOT)) {
                    case "us" -> 1_000L;
                    case "ms" -> 1_000_000L;
                    default -> 1_000_000_000L;
                };
        commands.add(new Script.Sleep(start, expression(sleep.start(1), sleep.end(1)), unitNanos));
    }

    private void store(Script.Store store) {
        Script.Send last = (Script.Send) commands.removeLast();
        commands.add(new Script.Send(last.statement(), last.parts(), Optional.of(store)));
        hasStore = true;
    }

    private Conditional nextBranch(int start, String name) throws BadScript {
        if (open.isEmpty() || open.element().test < 0) {
            throw new BadScript(file, start, "\\" + name + " must follow \\if or \\elif", "");
        }
        Conditional conditional = open.element();
        conditional.exits.add(jump(start, NEVER));
        land(conditional.test);
        return conditional;
    }

    private void endIf(int start) throws BadScript {
        if (open.isEmpty()) {
            throw new BadScript(file, start, "\\endif has no \\if", "");
        }
        Conditional conditional = open.pop();
        conditional.exits.forEach(this::land);
        if (conditional.test >= 0) {
            land(conditional.test);
        }
    }

    /** Adds a jump whose target {@link #land} sets later, and returns its index. */
    private int jump(int offset, Expression unless) {
        commands.add(new Script.JumpUnless(offset, unless, -1));
        return commands.size() - 1;
    }

    private void land(int index) {
        Script.JumpUnless jump = (Script.JumpUnless) commands.get(index);
        commands.set(
                index, new Script.JumpUnless(jump.offset(), jump.condition(), commands.size()));
    }

    private Expression expression(int start, int end) throws BadScript {
        return new ExpressionParser(
                        file,
                        start,
                        end,
                        name -> hasStore || given.contains(name) || assigned.contains(name))
                .parse();
    }

    private Matcher region(Pattern pattern, int start, int end) {
        return pattern.matcher(file.text()).region(start, end);
    }
}
