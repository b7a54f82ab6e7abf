package io.biplane.gateway.demo;

import io.biplane.checker.history.Visible;
import io.biplane.gateway.console.Console;
import io.biplane.gateway.console.ConsoleOutput;
import io.biplane.gateway.live.LiveSession;
import io.biplane.gateway.live.RewindLine;
import io.biplane.runner.live.Terminal;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Reads lines from a person and prints what the session's console answers. The caller waits for
 * answers; they come on the simulation's thread.
 */
final class Prompt implements LiveSession.Listener {
    private static final String PROMPT = "biplane> ";

    private static final String RECORD = "\\record FILE    keep this session in a file";
    /** How often a waiting reader looks whether the user wants to end. */
    private static final long POLL_MILLIS = 50;
    /**
     * An answer that needs no virtual time is there by then. Our choice: ten times what it takes on
     * a busy machine.
     */
    private static final long PAUSED_MILLIS = 500;
    /** Who types gets the prompt back by then, to heal what keeps the answer away. */
    private static final long TYPED_MILLIS = 10_000;

    /** The same during a rewind, to cancel it. */
    private static final long REWIND_MILLIS = 2_000;

    private final Terminal terminal;
    private final State state = new State();
    /** What has stopped the simulation. */
    private final AtomicReference<Throwable> stoppedBy = new AtomicReference<>();

    /** Whether any line was answered with an error. */
    private final AtomicBoolean hasErred = new AtomicBoolean();

    /** Shared between threads; guarded by itself. */
    private static final class State {
        /** Number of the line that is waited for. */
        private long line;

        private boolean isAnswered;
        private boolean isOver;
        private boolean hasTrouble;
    }

    Prompt(Terminal terminal) {
        this.terminal = terminal;
    }

    // ------------------------------------------------------------------ the session's threads

    @Override
    public void console(ConsoleOutput output) {
        synchronized (state) {
            if (!output.text().isEmpty()) {
                terminal.out().print(Visible.lines(output.text()) + "\n");
                terminal.out().flush();
            }
            if (output.isError()) {
                hasErred.set(true);
            }
            if (output.isLast() && output.line() == state.line) {
                state.isAnswered = true;
                state.notifyAll();
            }
        }
    }

    @Override
    public void trouble(String text) {
        synchronized (state) {
            state.hasTrouble = true;
            terminal.err().print("biplane: " + text + "\n");
            terminal.err().flush();
        }
    }

    @Override
    public void failed(Throwable failure) {
        stoppedBy.set(failure);
        trouble("the simulation has stopped: " + failure.getMessage());
        synchronized (state) {
            state.isOver = true;
            state.notifyAll();
        }
    }

    // ------------------------------------------------------------------ the person's thread

    /**
     * Throws if the simulation has stopped over a failure: the command must not end as if all were
     * well.
     */
    void rethrow() {
        Throwable failure = stoppedBy.get();
        if (failure != null) {
            throw new IllegalStateException("the simulation has stopped", failure);
        }
    }

    /**
     * Types lines, and waits for each answer, however long that takes, unless time is paused.
     *
     * @return false if one was answered with an error, behind which the rest is left out, or the
     *     last one not at all
     */
    boolean perform(LiveSession session, List<String> lines) {
        for (String line : lines) {
            if (hasErred.get() || line.strip().equals("\\q")) {
                break;
            }
            obey(session, line.strip(), Long.MAX_VALUE);
        }
        synchronized (state) {
            return !hasErred.get() && (state.isAnswered || state.line == 0);
        }
    }

    /** Types a line and waits for its answer, unless something else has to be typed before. */
    private void perform(LiveSession session, String line, long patienceMillis) {
        synchronized (state) {
            type(session, line);
            boolean isAnswered = await(PAUSED_MILLIS);
            boolean isRewind = RewindLine.parse(state.line, line).isPresent();
            // What controls time needs none of it: its answer is only late.
            if (!isAnswered && (!session.isPaused() || needsNoTime(line))) {
                isAnswered = await(
                        isRewind && patienceMillis == TYPED_MILLIS
                                ? REWIND_MILLIS
                                : patienceMillis);
            }
            if (!isAnswered && !isOver() && isRewind) {
                terminal.out()
                        .print("\\time rewind cancel stops it; other lines wait for its end\n");
            } else if (!isAnswered && !isOver()) {
                terminal.out()
                        .print(
                                session.isPaused()
                                        ? "time is paused: the answer comes after \\time resume\n"
                                        : "no answer yet; it comes when there is one\n");
            }
        }
    }

    private static boolean needsNoTime(String line) {
        return line.strip().startsWith("\\time");
    }

    /** Waits until the user wants to end. */
    private void serve() {
        synchronized (state) {
            state.isAnswered = false;
            await(Long.MAX_VALUE);
        }
    }

    /** Its answer cannot be heard before its number is known, as both need the same lock. */
    private void type(LiveSession session, String line) {
        state.isAnswered = false;
        state.line = session.type(line);
    }

    /** Whether the line was answered in time. */
    private boolean await(long millis) {
        long left = millis;
        try {
            while (!state.isAnswered && !isOver() && left > 0) {
                state.wait(POLL_MILLIS);
                left -= POLL_MILLIS;
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            state.isOver = true;
        }
        return state.isAnswered;
    }

    /** Whether something has not worked, such as a port or the recording. */
    boolean hasReportedTrouble() {
        synchronized (state) {
            return state.hasTrouble;
        }
    }

    /** Whether the simulation has stopped, or the user wants to end. */
    boolean isOver() {
        synchronized (state) {
            return state.isOver || terminal.interrupted().getAsBoolean();
        }
    }

    /** Reads lines until there are no more, or the user has enough. */
    void read(LiveSession session) {
        LinkedBlockingQueue<Optional<String>> typed = keyboard();
        ask();
        Optional<String> line = next(typed);
        if (line.isEmpty() && !terminal.isInteractive()) {
            // Started without anybody to type, as a service is.
            serve();
        }
        while (line.isPresent() && !line.get().equals("\\q")) {
            obey(session, line.get(), terminal.isInteractive() ? TYPED_MILLIS : Long.MAX_VALUE);
            ask();
            line = next(typed);
        }
    }

    private void obey(LiveSession session, String line, long patienceMillis) {
        if (line.equals("\\?")) {
            Console.help().forEach(text -> terminal.out().print(text + "\n"));
            terminal.out().print(RECORD + "\n\\q    end\n");
        } else if (line.equals("\\record")) {
            terminal.out().print(RECORD + "\n");
        } else if (line.startsWith("\\record ")) {
            Path file = Path.of(line.substring("\\record ".length()).strip());
            session.recordAt(file);
            terminal.out().print("copying the recording to " + file + ", where it is to go on\n");
        } else if (!line.isEmpty()) {
            perform(session, line, patienceMillis);
        }
    }

    /**
     * Lines as they are typed, and an empty one at their end. Read on a thread of their own:
     * nothing ends a read but what is typed, and the user may want to end without.
     */
    private LinkedBlockingQueue<Optional<String>> keyboard() {
        LinkedBlockingQueue<Optional<String>> typed = new LinkedBlockingQueue<>();
        Thread thread = new Thread(
                () -> {
                    try {
                        BufferedReader lines = new BufferedReader(
                                new InputStreamReader(terminal.in(), StandardCharsets.UTF_8));
                        String line = lines.readLine();
                        while (line != null) {
                            typed.add(Optional.of(line.strip()));
                            line = lines.readLine();
                        }
                    } catch (IOException gone) {
                        trouble("nothing can be typed any more: " + gone.getMessage());
                    }
                    typed.add(Optional.empty());
                },
                "biplane-keyboard");
        thread.setDaemon(true);
        thread.start();
        return typed;
    }

    /** The next line; empty when there is none any more or the user wants to end. */
    private Optional<String> next(LinkedBlockingQueue<Optional<String>> typed) {
        try {
            Optional<String> line = null;
            while (line == null && !isOver()) {
                line = typed.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
            }
            return line == null ? Optional.empty() : line;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private void ask() {
        if (terminal.isInteractive()) {
            terminal.out().print(PROMPT);
        }
        terminal.out().flush();
    }
}
