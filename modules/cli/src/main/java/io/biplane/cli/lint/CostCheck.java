package io.biplane.cli.lint;

import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.types.Sizes;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.source.Note;
import io.biplane.scenario.source.Problem;
import io.biplane.scenario.source.SourcePosition;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** What {@code lint} says about the {@link RunCost} of a file's variants. */
public final class CostCheck {
    private static final double WARNING_SECONDS = 600;

    /** Between the heap and this multiple of it, the estimate is too rough to refuse a file. */
    private static final double REFUSAL_FACTOR = 2;

    private final Scenario first;
    private final RunCost cost;

    /** @param variants at least one */
    public CostCheck(List<Scenario> variants) {
        this.first = variants.getFirst();
        this.cost = variants.stream().map(RunCost::of).reduce(RunCost::then).orElseThrow();
    }

    public RunCost cost() {
        return cost;
    }

    /** Such as {@code about 12 CPU s and 150 MB of heap}. */
    public String text() {
        return "about " + time() + " and " + Sizes.print(cost.heapBytes()) + " of heap";
    }

    private String time() {
        return cost.cpuSeconds() < 120
                ? String.format(Locale.ROOT, "%.0f CPU s", Math.max(1, cost.cpuSeconds()))
                : String.format(Locale.ROOT, "%.0f CPU minutes", cost.cpuSeconds() / 60);
    }

    /** @throws InvalidScenario if a variant cannot fit the heap */
    public void check(long heapBytes) throws InvalidScenario {
        if (cost.heapBytes() > REFUSAL_FACTOR * heapBytes) {
            throw new InvalidScenario(List.of(new Problem(
                    position(),
                    Problem.Kind.MEANING,
                    heapText(heapBytes),
                    Optional.of(heapFix()))));
        }
    }

    /** Warnings for a run that is long, or that may not fit the heap. */
    public List<Note> notes(long heapBytes) {
        List<Note> notes = new ArrayList<>();
        if (cost.cpuSeconds() > WARNING_SECONDS) {
            notes.add(new Note(position(), "the run takes about " + time() + ": " + timeFix()));
        }
        if (cost.heapBytes() > heapBytes) {
            notes.add(new Note(position(), heapText(heapBytes) + ": " + heapFix()));
        }
        return notes;
    }

    private SourcePosition position() {
        return first.loads().isEmpty()
                        || cost.loadSeconds() < cost.idleSeconds() + cost.dataSeconds()
                                && cost.valueBytes() < cost.otherBytes()
                ? first.clusters().getFirst().position()
                : first.loads().getFirst().position();
    }

    private String heapText(long heapBytes) {
        return "the run needs about " + Sizes.print(cost.heapBytes())
                + " of heap, and the Java heap has " + Sizes.print(heapBytes);
    }

    private String heapFix() {
        String fix = cost.valueBytes() > cost.otherBytes()
                ? "add 'declared: true' to the load, or preload a size with 'data'"
                : "lower 'rate' and model the rest with 'background: { cpu: 60% }', or shorten 'horizon'";
        return fix + "; or raise the heap: BIPLANE_JAVA_OPTS=-Xmx"
                + (long) Math.ceil(1.5 * cost.heapBytes() / (1 << 30)) + "g";
    }

    private String timeFix() {
        if (cost.loadSeconds() > cost.idleSeconds() + cost.dataSeconds()) {
            return "lower 'rate', and model the rest with 'background: { cpu: 60% }', a larger 'value_size' with 'declared: true', or 'data'";
        }
        return cost.dataSeconds() > cost.idleSeconds()
                ? "lower 'data', or skip copies of it with 'full_backup' and 'starts_complete'"
                : "shorten 'horizon', or lower 'nodes' or 'ranges'";
    }
}
