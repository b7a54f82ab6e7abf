package io.biplane.scenario.language.grammar;

import io.biplane.scenario.language.schema.Drawable;
import io.biplane.scenario.language.schema.ListShape;
import io.biplane.scenario.language.schema.SchemaKey;
import io.biplane.scenario.language.schema.SectionShape;
import io.biplane.scenario.language.types.TargetText;
import io.biplane.scenario.timeline.Target;
import io.biplane.scenario.timeline.VerbFacts;

import java.util.List;

/**
 * How a verb is written.
 *
 * @param facts those of its record
 * @param section its keys and its text
 */
public record VerbShape(VerbFacts facts, SectionShape section) {
    /** The key that most verbs have; here, so that no table of verbs waits for another. */
    static final SchemaKey<List<Target>> NODE = SchemaKey.required(
            "node",
            ListShape.oneOrMore(new Drawable<>(TargetText.TARGET)),
            "The target node or nodes.");

    /** A verb whose keys are all written out. */
    static VerbShape of(VerbFacts facts, String doc, SchemaKey<?>... keys) {
        return new VerbShape(facts, SectionShape.of(facts.word(), doc, keys));
    }

    /** A verb whose first key may stand for the whole: {@code kill: n3}. */
    static VerbShape withShorthand(VerbFacts facts, String doc, SchemaKey<?>... keys) {
        return new VerbShape(facts, SectionShape.withShorthand(facts.word(), doc, keys));
    }

    /** The word in the language. */
    public String word() {
        return facts.word();
    }
}
