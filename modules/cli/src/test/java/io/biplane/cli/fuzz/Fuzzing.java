package io.biplane.cli.fuzz;

import io.biplane.base.random.SimRandom;
import io.biplane.scenario.expect.Check;
import io.biplane.scenario.expect.Coverage;
import io.biplane.scenario.expect.LoadMetric;
import io.biplane.scenario.language.grammar.VerbKeys;
import io.biplane.scenario.model.WorkloadSpec;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The well-formed scenarios, by number: each shall have one word of the language, so that all come
 * up in turn.
 */
final class Fuzzing {
    private static final int TRIES_MAX = 1_000;

    /**
     * A drawn scenario has one cluster. scenarios/replication/random-faults.yaml varies streams.
     */
    private static final List<String> OF_TWO_CLUSTERS =
            List.of("failover", "failback", "pause_stream", "resume_stream", "standby_equal");

    private Fuzzing() {}

    /** Parts of a run that expectations may be about, and measures that belong to no load. */
    static final List<String> SCOPES =
            List.of("during", "within", "before", "after", "overall", "duration", "count");

    /**
     * Every scope, verb, workload, check, thing that may happen, and measure; scopes first, as few
     * runs shall judge by each of them.
     */
    static List<String> words() {
        List<String> words = new ArrayList<>(SCOPES);
        words.addAll(VerbKeys.words());
        Stream.of(
                        WorkloadSpec.Kind.values(),
                        Check.Kind.values(),
                        Coverage.Word.values(),
                        LoadMetric.values())
                .flatMap(Stream::of)
                // Classes of the user's have no word.
                .filter(word -> word != WorkloadSpec.Kind.OWN && word != Check.Kind.OWN)
                // Theirs is a verb already.
                .filter(word -> word != WorkloadSpec.Kind.SQL && word != Check.Kind.SQL)
                .map(word -> ((Enum<?>) word).name().toLowerCase(Locale.ROOT))
                .forEach(words::add);
        words.removeAll(OF_TWO_CLUSTERS);
        // A history does not show them, so the oracle cannot count them.
        words.remove(LoadMetric.RETRIES.word());
        // The oracle has no second reading of it.
        words.remove(LoadMetric.TIME_TO_RECOVER.word());
        return words;
    }

    /** The scenario of that number. */
    static String scenario(int number) {
        String wanted = words().get(number % words().size());
        for (int i = 0; i < TRIES_MAX; i++) {
            SimRandom random = new SimRandom(number, "fuzz." + i);
            String drawn = ScenarioDraw.draw(random, wanted);
            Optional<String> rest = has(drawn, wanted) ? Repaired.of(drawn) : Optional.empty();
            if (rest.isPresent() && has(rest.get(), wanted)) {
                return rest.get();
            }
        }
        throw new IllegalStateException("nothing well-formed with '" + wanted + "' was drawn");
    }

    private static boolean has(String text, String word) {
        return List.of(text.split("[^a-z_0-9]+")).contains(word);
    }
}
