package io.biplane.cli.inspect;

import io.biplane.kernel.trace.TraceEvent;
import io.biplane.report.console.Style;
import io.biplane.report.console.TraceLine;
import io.biplane.search.process.CliEnvironment;
import io.biplane.testbed.result.Inspection;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Prints the events of a trace. On a terminal it waits before each one: Enter shows the next, a
 * number that many, {@code b} goes back, {@code c} shows all that follow, {@code q} ends the
 * replay. The simulation stands still meanwhile, as its time is not ours.
 *
 * <p>One instance reads one run. The way back is to end it, and to make it again in silence.
 */
public final class Stepping implements Inspection.Reader {
    private static final Pattern BACK = Pattern.compile("b *([1-9][0-9]{0,8})?");

    private final CliEnvironment environment;
    private final Style style;
    private final BufferedReader typed;
    private final boolean waits;

    /** The first event that is shown, from 1; 0 in the first run, of which all is shown. */
    private final long first;

    /** Events of this run so far. */
    private long count;
    /** The event behind which the user is asked next; in the next run, on the way back. */
    private long askAt;

    private Wish wish = Wish.ON;

    private enum Wish {
        ON,
        BACK,
        QUIT
    }

    private Stepping(CliEnvironment environment, Style style, BufferedReader typed, long first) {
        this.environment = environment;
        this.style = style;
        this.typed = typed;
        this.waits = environment.isTerminal(0) && environment.isTerminal(1);
        this.first = first;
    }

    /**
     * Has a run made, and again each time the user goes back.
     *
     * @param run makes the same run at each call; it prints to {@link #environment()} and ends when
     *     {@link #isOver}
     */
    public static void through(CliEnvironment environment, Style style, Consumer<Stepping> run) {
        BufferedReader typed =
                new BufferedReader(new InputStreamReader(environment.in(), StandardCharsets.UTF_8));
        Stepping stepping = new Stepping(environment, style, typed, 0);
        run.accept(stepping);
        while (stepping.wish == Wish.BACK && !environment.interruption().isRequested()) {
            stepping = new Stepping(environment, style, typed, stepping.askAt);
            run.accept(stepping);
        }
    }

    /** Whether the user wants no more of this run. */
    public boolean isOver() {
        return wish != Wish.ON;
    }

    /** For what else the run prints: silent on the way back. */
    public CliEnvironment environment() {
        return new CliEnvironment(
                environment.in(),
                silenced(environment.out()),
                silenced(environment.err()),
                environment.environment(),
                environment.interruption(),
                environment.now(),
                environment.nanos(),
                environment.engine(),
                environment.timings(),
                environment.children());
    }

    private PrintStream silenced(PrintStream stream) {
        OutputStream shown = new OutputStream() {
            @Override
            public void write(int one) {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int from, int length) {
                if (count >= first && wish != Wish.BACK) {
                    stream.write(bytes, from, length);
                }
            }

            @Override
            public void flush() {
                stream.flush();
            }
        };
        return new PrintStream(shown, false, StandardCharsets.UTF_8);
    }

    @Override
    public void event(long atNanos, long number, TraceEvent event) {
        if (isOver()) {
            return;
        }
        count++;
        if (count < first) {
            return;
        }
        environment.out().print(style.plain(TraceLine.of(atNanos, number, event)) + "\n");
        if (waits && count >= askAt) {
            environment.out().flush();
            ask();
        }
    }

    /** Prints a line that is no event, and at which nobody is asked. */
    void beside(String line) {
        if (!isOver() && count >= first) {
            environment.out().print(style.plain(line) + "\n");
        }
    }

    private void ask() {
        while (true) {
            String answer = read();
            if (answer.isEmpty()) {
                return;
            }
            if (answer.equals("c")) {
                askAt = Long.MAX_VALUE;
                return;
            }
            if (answer.equals("q")) {
                wish = Wish.QUIT;
                return;
            }
            if (answer.matches("[1-9][0-9]{0,8}")) {
                askAt = count + Long.parseLong(answer);
                return;
            }
            Matcher back = BACK.matcher(answer);
            if (back.matches()) {
                long events = back.group(1) == null ? 1 : Long.parseLong(back.group(1));
                askAt = Math.max(1, count - events);
                wish = Wish.BACK;
                say("back by " + (count - askAt) + ": repeating the run up to that event");
                return;
            }
            say("Enter: next event; a number: that many; b [N]: back; c: all; q: end");
        }
    }

    private void say(String text) {
        environment.err().print(text + "\n");
        environment.err().flush();
    }

    /** What the user typed; the end of input means to go on. */
    private String read() {
        try {
            String line = typed.readLine();
            return line == null ? "c" : line.strip();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
