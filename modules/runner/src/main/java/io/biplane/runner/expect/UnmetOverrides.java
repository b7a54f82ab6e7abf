package io.biplane.runner.expect;

import io.biplane.base.random.Decision;
import io.biplane.base.random.Decisions;
import io.biplane.base.random.DrawOverride;
import io.biplane.scenario.language.schema.Suggestion;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/** The items of a file's {@code decisions} that have not done what they say. */
public final class UnmetOverrides {
    private UnmetOverrides() {}

    /**
     * A sentence for each, at the end of a run. One that is for all draws does no harm to a stream
     * that has none.
     */
    public static List<String> of(List<DrawOverride> overrides, Decisions decisions) {
        if (overrides.isEmpty()) {
            return List.of();
        }
        SortedMap<String, Long> streams = decisions.nextIndexes();
        return overrides.stream()
                .flatMap(override -> why(override, decisions, streams).stream()
                        .map(reason -> subject(override) + reason))
                .toList();
    }

    /** Those of some items of which the notes of a run have such a sentence. */
    public static List<DrawOverride> toldBy(List<String> notes, List<DrawOverride> overrides) {
        return overrides.stream()
                .filter(override ->
                        notes.stream().anyMatch(note -> note.startsWith(subject(override))))
                .toList();
    }

    private static String subject(DrawOverride override) {
        return "decision " + override + " ";
    }

    private static Optional<String> why(
            DrawOverride override, Decisions decisions, SortedMap<String, Long> streams) {
        Optional<Decision> misfit = decisions.misfit(override);
        if (misfit.isPresent()) {
            Decision draw = misfit.get();
            return Optional.of("does not fit: choice " + draw.index() + " of " + draw.stream()
                    + " is one of 0 to " + (draw.bound() - 1) + ", and has kept the seed's value");
        }
        long drawCount = streams.entrySet().stream()
                .filter(stream -> DrawOverride.isNameOf(override.streams(), stream.getKey()))
                .mapToLong(Map.Entry::getValue)
                .max()
                .orElse(-1);
        if (drawCount < 0) {
            return Optional.of("names no stream of this run"
                    + Suggestion.hint(override.streams(), names(streams))
                    + "; 'biplane replay --decisions all' lists them");
        }
        if (decisions.isTaken(override) || override.isOfAll()) {
            return Optional.empty();
        }
        if (override.fromNanos().isPresent()) {
            return Optional.of(
                    "was never used: no such random choice came after that time, or another item overrides it");
        }
        if (drawCount > override.first()) {
            return Optional.of(
                    "was never used: that choice had only one possible value, or a longer name overrides it");
        }
        return Optional.of("was never used: " + override.streams()
                + (drawCount == 0
                        ? " made no random choice"
                        : " ends with choice " + (drawCount - 1)));
    }

    /** All that an override may have: those of streams, and their first words. */
    private static SortedSet<String> names(SortedMap<String, Long> streams) {
        SortedSet<String> names = new TreeSet<>();
        for (String stream : streams.keySet()) {
            for (int end = stream.length(); end > 0; end = stream.lastIndexOf('.', end - 1)) {
                names.add(stream.substring(0, end));
            }
        }
        return names;
    }
}
