package io.biplane.gateway.console;

import io.biplane.gateway.console.Tempo.Hurry;
import io.biplane.kernel.sim.Simulation;
import io.biplane.runner.LiveRun;
import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.types.DurationText;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code \time}: how fast virtual time goes. */
final class TimeCommand implements ConsoleCommand {
    static final String HELP =
            "\\time [pause | resume | step [N] | x10 | max | run 60s]    how fast virtual time goes\n"
                    + "\\time rewind 30s | rewind to 1m30s | rewind cancel    go back, and close all client connections";

    private static final Pattern SPEED = Pattern.compile("[x×]?(\\d+(?:\\.\\d+)?)[x×]?");
    private static final Pattern STEP = Pattern.compile("step(?: (\\d{1,6}))?");
    /** Our choice: what a processor may still keep up with, and slow enough to see a message. */
    private static final double SLOWEST = 0.0001;

    private final Simulation simulation;
    private final LiveRun run;
    private final Tempo tempo;
    private Pace pace = new Pace("x1", "x1", Hurry.NEVER);
    private boolean isPaused;

    /** The {@code \time run} that goes on. */
    private Optional<Running> running = Optional.empty();

    /**
     * @param command the word that sets it
     * @param words what {@code \time} alone tells
     */
    private record Pace(String command, String words, Hurry hurry) {}

    private record Running(Simulation.ControlEvent end, Answer answer) {}

    TimeCommand(LiveRun run, Tempo tempo) {
        this.run = run;
        this.simulation = run.simulation();
        this.tempo = tempo;
    }

    @Override
    public String name() {
        return "time";
    }

    @Override
    public void perform(String rest, Answer answer) {
        Matcher speed = SPEED.matcher(rest);
        Matcher step = STEP.matcher(rest);
        if (rest.isEmpty()) {
            answer.last(now());
        } else if (rest.equals("pause")) {
            pause(answer);
        } else if (rest.equals("resume")) {
            isPaused = false;
            tempo.resume();
            answer.last(now());
        } else if (step.matches()) {
            step(step.group(1) == null ? 1 : Integer.parseInt(step.group(1)), answer);
        } else if (rest.equals("max")) {
            endRun();
            pace = new Pace(
                    "max",
                    "as fast as it goes while a client waits, x1 otherwise",
                    Hurry.FOR_CLIENTS);
            tempo.speed(1);
            tempo.hurry(pace.hurry());
            answer.last(now());
        } else if (speed.matches()) {
            speed(Double.parseDouble(speed.group(1)), answer);
        } else if (rest.startsWith("run ")) {
            runFor(rest.substring(4).strip(), answer);
        } else {
            answer.error(HELP);
        }
    }

    /** Lines that give another console this pace, and end its {@code \time run}. */
    List<String> paceLines() {
        return List.of("\\time " + pace.command(), isPaused ? "\\time pause" : "\\time resume");
    }

    boolean isSkippingAhead() {
        return running.isPresent();
    }

    private String now() {
        double seconds = (simulation.nowNanos() - run.zeroNanos()) / 1e9;
        return String.format(Locale.ROOT, "%.6fs, %s", seconds, isPaused ? "paused" : pace.words());
    }

    private void pause(Answer answer) {
        isPaused = true;
        endRun();
        tempo.pause();
        answer.last(now());
    }

    private void step(int count, Answer answer) {
        isPaused = true;
        endRun();
        tempo.pause();
        tempo.step(count);
        answer.last(now());
    }

    private void speed(double factor, Answer answer) {
        if (factor < SLOWEST) {
            answer.error("slower than x" + SLOWEST + " is a pause");
            return;
        }
        endRun();
        pace = new Pace(
                "x"
                        + BigDecimal.valueOf(Math.min(factor, Double.MAX_VALUE))
                                .stripTrailingZeros()
                                .toPlainString(),
                "x" + (factor == Math.rint(factor) ? String.valueOf((long) factor) : factor),
                Hurry.NEVER);
        tempo.hurry(pace.hurry());
        tempo.speed(factor);
        answer.last(now());
    }

    /** So much virtual time at once; then as before. */
    private void runFor(String duration, Answer answer) {
        try {
            long nanos = DurationText.parse(duration);
            endRun();
            tempo.resume();
            tempo.hurry(Hurry.ALWAYS);
            running = Optional.of(new Running(simulation.after(nanos, this::endRun), answer));
        } catch (BadValue wrong) {
            answer.error("'" + duration + "' is no duration such as 60s or 5m");
        }
    }

    /** Its time is over, or another pace is asked for. */
    private void endRun() {
        if (running.isEmpty()) {
            return;
        }
        Running over = running.get();
        running = Optional.empty();
        over.end().cancel();
        tempo.hurry(pace.hurry());
        if (isPaused) {
            tempo.pause();
        }
        over.answer().last(now());
    }
}
