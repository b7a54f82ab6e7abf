package io.biplane.scenario.language.types;

import static io.biplane.scenario.language.schema.Shape.object;

import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.schema.ScalarType;
import io.biplane.scenario.language.schema.Suggestion;
import io.biplane.scenario.model.WorkloadSpec;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Classes of the user's, whose names stand where a word of the language may. */
public final class OwnClasses {
    /** With its packages, if any; its own name begins with a capital, which no word does. */
    static final String NAME = "([A-Za-z_][A-Za-z0-9_]*\\.)*[A-Z][A-Za-z0-9_$]*";

    /** {@code kv}, or {@code shop.TicketSales}. */
    public static final ScalarType<Workload> WORKLOAD = workload();

    /**
     * Which workload a file asks for.
     *
     * @param word as the file has it: {@code kv}, or the name of a class
     */
    public record Workload(WorkloadSpec.Kind kind, String word) {}

    private OwnClasses() {}

    private static ScalarType<Workload> workload() {
        Map<String, Workload> words = new LinkedHashMap<>();
        Names.wordsOf(WorkloadSpec.Kind.values()).forEach((word, kind) -> {
            if (kind != WorkloadSpec.Kind.OWN) {
                words.put(word, new Workload(kind, word));
            }
        });
        Map<String, Object> schema = object(
                "anyOf", List.of(object("enum", new ArrayList<>(words.keySet())), pattern(NAME)));
        return ScalarType.text(
                        "workload",
                        String.join(" or ", words.keySet()) + ", or the name of a class",
                        "kv",
                        "",
                        (text, position) -> {
                            if (words.containsKey(text)) {
                                return words.get(text);
                            }
                            boolean isClassName = text.matches(NAME);
                            if (isClassName && !words.containsKey(text.toLowerCase(Locale.ROOT))) {
                                return new Workload(WorkloadSpec.Kind.OWN, text);
                            }
                            String message = "unknown workload '" + text + "'"
                                    + Suggestion.hint(text, words.keySet());
                            String fix = "known: " + String.join(", ", words.keySet())
                                    + "; or a class of your own, with its package";
                            // The JSON Schema accepts any class name, KV too.
                            throw isClassName
                                    ? BadValue.meaning(message, fix)
                                    : BadValue.shape(message, fix);
                        })
                .withSchema(schema);
    }

    static Map<String, Object> pattern(String pattern) {
        return object("type", "string", "pattern", "^(" + pattern + ")$");
    }
}
