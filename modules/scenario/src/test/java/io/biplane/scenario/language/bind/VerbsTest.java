package io.biplane.scenario.language.bind;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.scenario.language.InvalidScenario;
import io.biplane.scenario.language.Overrides;
import io.biplane.scenario.language.ScenarioFile;
import io.biplane.scenario.language.grammar.VerbKeys;
import io.biplane.scenario.language.grammar.VerbShape;
import io.biplane.scenario.language.schema.Drawable;
import io.biplane.scenario.language.schema.ListShape;
import io.biplane.scenario.language.schema.ScalarType;
import io.biplane.scenario.language.schema.SectionShape;
import io.biplane.scenario.language.schema.Shape;
import io.biplane.scenario.source.Problem;
import io.biplane.scenario.timeline.ApplicationFault;
import io.biplane.scenario.timeline.InstanceFault;
import io.biplane.scenario.timeline.Verb;

import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A verb is known wherever it has to be: its record declares it, and its keys fit its components.
 */
class VerbsTest {
    @Test
    void when_aVerbIsPermitted_then_theGrammarWritesIt() {
        assertThat(VerbKeys.VERBS)
                .<Class<?>>extracting(VerbShape::type)
                .containsExactlyInAnyOrderElementsOf(verbs());
        assertThat(VerbKeys.words()).doesNotHaveDuplicates();
    }

    @Test
    void when_aVerbIsWrittenWithEveryKey_then_itsRecordTakesTheValues() {
        for (VerbShape verb : VerbKeys.VERBS) {
            String keys = verb.section().keys().stream()
                    .map(key -> key.name() + ": " + example(key.shape()))
                    .collect(Collectors.joining(", "));
            String text =
                    "scenario: verb\nclusters: { east: { nodes: 3 } }\ntimeline: [{ at: 1s, %s: { %s } }]"
                            .formatted(verb.word(), keys);
            try {
                assertThat(ScenarioFile.parse("verb.yaml", text, Overrides.NONE)
                                .scenarios(1)
                                .getFirst()
                                .timeline()
                                .getFirst()
                                .verb())
                        .isInstanceOf(verb.type());
            } catch (InvalidScenario refused) {
                // Only the binder finds that an example's names lead nowhere.
                assertThat(refused.problems())
                        .as(text)
                        .noneMatch(problem -> problem.kind() == Problem.Kind.SHAPE);
            }
        }
    }

    private static String example(Shape<?> shape) {
        return switch (shape) {
            case ScalarType<?> scalar -> scalar.example();
            case Drawable<?> drawable -> example(drawable.type());
            case ListShape<?> list ->
                "[" + example(list.item()) + ", " + example(list.item()) + "]";
            case SectionShape _ -> "{ dns_ttl: 1s }";
            default -> "1";
        };
    }

    @Test
    void when_somethingCanBeEnded_then_itIsAFault() {
        assertThat(VerbKeys.VERBS)
                .filteredOn(verb -> verb.facts().takesFor())
                .allMatch(verb -> verb.facts().heals());
    }

    private static List<Class<?>> verbs() {
        // Only tests make these.
        return records(Verb.class)
                .filter(verb -> verb != ApplicationFault.class && verb != InstanceFault.class)
                .toList();
    }

    /** The records of a sealed type, however deep. */
    private static Stream<Class<?>> records(Class<?> type) {
        return type.isSealed()
                ? Arrays.stream(type.getPermittedSubclasses()).flatMap(VerbsTest::records)
                : Stream.of(type);
    }
}
