package io.biplane.scenario.language.schema;

import io.biplane.base.random.SimRandom;
import io.biplane.scenario.source.Note;
import io.biplane.scenario.source.Problem;
import io.biplane.scenario.source.SourcePosition;
import io.biplane.scenario.timeline.Amounts;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Collects the problems of one reading, and hands out its random streams. Not thread-safe; one a
 * reading.
 */
public final class ReadContext {
    private long seed;
    private final List<Problem> problems = new ArrayList<>();
    private final List<Note> notes = new ArrayList<>();
    private final List<Note> passedOver = new ArrayList<>();
    private final List<SourcePosition> leftOut = new ArrayList<>();
    private final List<String> crossingFork = new ArrayList<>();
    private final Map<Problem, Long> horizonsNanos = new LinkedHashMap<>();
    private boolean hasChosen;

    /**
     * Reads that failed, silent ones included; tells whether something below an object is broken.
     */
    private int failures;

    /** A reading that draws from {@code seed}. */
    public ReadContext(long seed) {
        this.seed = seed;
    }

    /** The stream of one place of the file. */
    public SimRandom random(String path) {
        return new SimRandom(seed, "scenario." + path);
    }

    /** One of the choices that a place of the file lists. */
    public <T> T choose(String path, List<T> choices) {
        hasChosen = true;
        return choices.get(random(path).nextInt(choices.size()));
    }

    /** Whether another seed may {@linkplain #choose choose} what this reading has not seen. */
    public boolean hasChosen() {
        return hasChosen;
    }

    /** The seed that draws at present. */
    public long seed() {
        return seed;
    }

    /** What {@code drawing} gives while another seed draws. */
    public <T> T drawnBy(long other, Supplier<T> drawing) {
        long own = seed;
        seed = other;
        try {
            return drawing.get();
        } finally {
            seed = own;
        }
    }

    /** Reports a problem; returns empty for the caller to return. */
    public <T> Optional<T> report(SourcePosition position, Problem.Kind kind, String message) {
        return report(new Problem(position, kind, message, Optional.empty()));
    }

    /** Reports a problem with its remedy. */
    public <T> Optional<T> report(
            SourcePosition position, Problem.Kind kind, String message, String remedy) {
        return report(new Problem(position, kind, message, Optional.of(remedy)));
    }

    /** Reports what is well formed and cannot be meant. */
    public <T> Optional<T> mistake(SourcePosition position, String message) {
        return report(position, Problem.Kind.MEANING, message);
    }

    /** The same, with its remedy. */
    public <T> Optional<T> mistake(SourcePosition position, String message, String remedy) {
        return report(position, Problem.Kind.MEANING, message, remedy);
    }

    /** Reports a problem. */
    public <T> Optional<T> report(Problem problem) {
        problems.add(problem);
        return silently();
    }

    /** Reports a problem that a horizon of that length mends. */
    public void reportShortHorizon(SourcePosition position, String message, long enoughNanos) {
        Problem problem = new Problem(
                position,
                Problem.Kind.MEANING,
                message,
                Optional.of("horizon: " + Amounts.duration(enoughNanos)));
        horizonsNanos.put(problem, enoughNanos);
        report(problem);
    }

    /** Those problems, each with the horizon that would do, in nanoseconds. */
    public Map<Problem, Long> horizonsNanos() {
        return Collections.unmodifiableMap(horizonsNanos);
    }

    /** Notes what is no mistake and may surprise. */
    public void note(SourcePosition position, String text) {
        notes.add(new Note(position, text));
    }

    /** The {@code between} of a step reaches from before the mark of {@code from} to behind it. */
    public void crossFork(String stepId) {
        crossingFork.add(stepId);
    }

    /** The ids of those. */
    public List<String> crossingFork() {
        return List.copyOf(crossingFork);
    }

    /** An expectation is no part of this variant. */
    public void leaveOut(SourcePosition expectation) {
        leftOut.add(expectation);
    }

    /** Where those stand. */
    public List<SourcePosition> leftOut() {
        return List.copyOf(leftOut);
    }

    /** An expectation is for a value of a key of which {@code compare} has one other. */
    public void passOver(SourcePosition expectation, String label) {
        passedOver.add(new Note(
                expectation,
                "this is not checked: " + (label.contains("=") ? "'compare' has" : "there is")
                        + " no variant '" + label + "'"));
    }

    /** A note of each. */
    public List<Note> passedOver() {
        return List.copyOf(passedOver);
    }

    /** All notes so far, in order of noting. */
    public List<Note> notes() {
        return List.copyOf(notes);
    }

    /** A read that failed for a problem reported before. */
    public <T> Optional<T> silently() {
        failures++;
        return Optional.empty();
    }

    /** Grows with every failed read. */
    public int failures() {
        return failures;
    }

    /** Everything reported so far, in order of reporting. */
    public List<Problem> problems() {
        return List.copyOf(problems);
    }
}
