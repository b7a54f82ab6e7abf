package io.biplane.scenario.language.schema;

import static io.biplane.scenario.language.schema.Shape.object;

import io.biplane.base.random.SimRandom;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.source.Problem;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A scalar that may also be drawn from the seed: {@code one_of: [a, b]}, {@code { usually: a,
 * rarely: b }}, or {@code from..to} where the type has an order.
 *
 * <p>{@link #draw} replaces a random value by a plain one and checks every alternative, chosen or
 * not; {@link #read} sees plain values only.
 */
public record Drawable<T>(ScalarType<T> type) implements Shape<T> {
    private static final String ONE_OF = "one_of";
    private static final String USUALLY = "usually";
    private static final String RARELY = "rarely";
    private static final String RANGE = "..";

    /** One seed in this many takes the rare values. Our choice. */
    private static final int SEEDS_PER_RARE = 10;

    /** The values between which a seed chooses; empty if the tree is no choice. */
    public static List<Tree> choices(Tree tree) {
        return tree.at(ONE_OF).orElse(tree) instanceof Tree.Sequence list
                ? list.items()
                : Stream.of(USUALLY, RARELY)
                        .flatMap(key -> tree.at(key).stream())
                        .toList();
    }

    /** Whether the tree is meant as a choice, even if it is malformed. */
    static boolean isChoice(Tree tree) {
        return Stream.of(ONE_OF, USUALLY, RARELY).anyMatch(tree.keys()::contains);
    }

    @Override
    public Optional<T> read(Tree tree, ReadContext context) {
        return type.read(tree, context);
    }

    @Override
    public Tree draw(Tree tree, String path, ReadContext context) {
        if (tree instanceof Tree.Mapping mapping && mapping.get(ONE_OF).isPresent()) {
            return drawChoice(mapping, path, context);
        }
        if (isChoice(tree)) {
            return drawRare(tree, context);
        }
        boolean isRange = tree instanceof Tree.Scalar scalar
                && type.drawer().isPresent()
                && scalar.text().contains(RANGE);
        return isRange ? drawRange((Tree.Scalar) tree, path, context) : tree;
    }

    private Tree drawChoice(Tree.Mapping mapping, String path, ReadContext context) {
        Tree.Broken broken = new Tree.Broken(mapping.position());
        boolean single = mapping.entries().size() == 1;
        Tree choices = mapping.get(ONE_OF).orElseThrow();
        if (!single
                || !(choices instanceof Tree.Sequence sequence)
                || sequence.items().isEmpty()) {
            context.report(
                    mapping.position(),
                    Problem.Kind.SHAPE,
                    "'one_of' stands alone and takes a list: { one_of: [a, b] }");
            return broken;
        }
        int failuresBefore = context.failures();
        sequence.items().forEach(item -> type.read(item, context));
        return context.failures() > failuresBefore
                ? broken
                : context.choose(path, sequence.items());
    }

    /** All rare values share one random stream, so a seed takes all of them or none. */
    private Tree drawRare(Tree tree, ReadContext context) {
        int failuresBefore = context.failures();
        List<Tree> values = choices(tree);
        if (tree.keys().size() != 2 || values.size() != 2) {
            context.report(
                    tree.position(),
                    Problem.Kind.SHAPE,
                    "'usually' and 'rarely' go together: { usually: a, rarely: b }");
        }
        values.forEach(value -> type.read(value, context));
        if (context.failures() > failuresBefore) {
            return new Tree.Broken(tree.position());
        }
        List<Tree> weighted =
                new ArrayList<>(Collections.nCopies(SEEDS_PER_RARE - 1, values.getFirst()));
        weighted.add(values.getLast());
        return context.choose(RARELY, weighted);
    }

    private Tree drawRange(Tree.Scalar scalar, String path, ReadContext context) {
        int at = scalar.text().indexOf(RANGE);
        Tree from = part(scalar, 0, at);
        Tree to = part(scalar, at + RANGE.length(), scalar.text().length());
        Optional<T> low = type.read(from, context);
        Optional<T> high = type.read(to, context);
        if (low.isEmpty() || high.isEmpty()) {
            return new Tree.Broken(scalar.position());
        }
        SimRandom random = context.random(path);
        try {
            String drawn = type.drawer().orElseThrow().draw(low.get(), high.get(), random);
            return new Tree.Scalar(drawn, true, scalar.position());
        } catch (BadValue bad) {
            context.report(
                    new Problem(scalar.position(), bad.kind(), bad.getMessage(), bad.remedy()));
            return new Tree.Broken(scalar.position());
        }
    }

    private static Tree part(Tree.Scalar scalar, int from, int to) {
        return new Tree.Scalar(scalar.text().substring(from, to).strip(), true, scalar.position());
    }

    @Override
    public T sample() {
        return type.sample();
    }

    @Override
    public String describe() {
        return type.describe();
    }

    @Override
    public Map<String, Object> schema(Map<String, Object> definitions) {
        List<Object> forms = new ArrayList<>();
        forms.add(type.schema(definitions));
        if (type.drawer().isPresent()) {
            Map<String, Object> range = object(
                    "type",
                    "string",
                    "pattern",
                    "^(" + type.pattern() + ") *\\.\\. *(" + type.pattern() + ")$");
            forms.add(range);
        }
        forms.add(choiceSchema(definitions));
        forms.add(rareSchema(definitions));
        return object("anyOf", forms);
    }

    private Map<String, Object> choiceSchema(Map<String, Object> definitions) {
        Map<String, Object> list =
                object("type", "array", "minItems", 1, "items", type.schema(definitions));
        return objectSchema(object(ONE_OF, list));
    }

    private Map<String, Object> rareSchema(Map<String, Object> definitions) {
        Map<String, Object> properties =
                object(USUALLY, type.schema(definitions), RARELY, type.schema(definitions));
        return objectSchema(properties);
    }

    private static Map<String, Object> objectSchema(Map<String, Object> properties) {
        return object(
                "type",
                "object",
                "properties",
                properties,
                "required",
                List.copyOf(properties.keySet()),
                "additionalProperties",
                false);
    }
}
