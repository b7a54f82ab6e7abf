package io.biplane.scenario.language.grammar;

import io.biplane.scenario.expect.Check;
import io.biplane.scenario.expect.Coverage;
import io.biplane.scenario.expect.Metric;
import io.biplane.scenario.expect.Scope;
import io.biplane.scenario.language.schema.ListShape;
import io.biplane.scenario.language.schema.MapShape;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.schema.SchemaKey;
import io.biplane.scenario.language.schema.SectionShape;
import io.biplane.scenario.language.schema.Shape;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.types.BoundText;
import io.biplane.scenario.language.types.Measures;
import io.biplane.scenario.language.types.Scopes;
import io.biplane.scenario.source.Problem;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shape of {@code expect}: three known keys, and scopes with metrics under them. */
public final class ExpectShape implements Shape<ExpectShape.Expected> {
    public static final SchemaKey<List<Check>> ALWAYS = SchemaKey.optional(
            "always",
            ListShape.oneOrMore(new CheckShape()),
            "Checks that must pass at all times. With 'not' before it, a check must fail;"
                    + " with 'maybe not', it may fail. With 'with <key>=<value>' after it, it"
                    + " applies only to that variant.");
    public static final SchemaKey<List<Coverage>> SOMETIMES = SchemaKey.optional(
            "sometimes",
            ListShape.oneOrMore(Measures.COVERED),
            "Events that must each happen at least once; a run without one of them fails"
                    + " as vacuous. With 'with <key>=<value>' after it, an event applies only to"
                    + " that variant.");

    /** Scopes and what is under them. */
    public static final MapShape<Scope, List<MapShape.Named<Metric, BoundText>>> SCOPES =
            new MapShape<>(Scopes.SCOPE, new MapShape<>(Measures.METRIC, Measures.BOUND, 1), 0);

    /** What holds of the file as it is written, and need not of what a swarm makes of it. */
    public static final SchemaKey<Expected> AS_WRITTEN = SchemaKey.optional(
            "as_written",
            new ExpectShape(List.of(ALWAYS)),
            "Checks and bounds that need all steps of the timeline, or the default values"
                    + " of conditions that the file leaves open. A swarm varies both, so it skips"
                    + " them.");

    /** All of {@code expect}. */
    public static final ExpectShape EXPECT =
            new ExpectShape(List.of(ALWAYS, SOMETIMES, AS_WRITTEN));

    private final List<SchemaKey<?>> keys;

    private ExpectShape(List<SchemaKey<?>> keys) {
        this.keys = keys;
    }

    /** What was read. */
    public record Expected(
            List<Check> always,
            List<Coverage> sometimes,
            List<MapShape.Named<Scope, List<MapShape.Named<Metric, BoundText>>>> scopes) {
        private Expected and(Expected more) {
            return new Expected(
                    Stream.concat(always.stream(), more.always.stream()).toList(),
                    sometimes,
                    Stream.concat(scopes.stream(), more.scopes.stream()).toList());
        }
    }

    @Override
    public Optional<Expected> read(Tree tree, ReadContext context) {
        if (tree instanceof Tree.Broken) {
            return context.silently();
        }
        if (tree instanceof Tree.Scalar scalar && scalar.isEmpty()) {
            return Optional.of(sample());
        }
        if (!(tree instanceof Tree.Mapping mapping)) {
            return context.report(
                    tree.position(),
                    Problem.Kind.SHAPE,
                    "expected " + describe() + ", found " + tree.kindWord());
        }
        List<Check> always = known(ALWAYS, mapping, context).orElse(List.of());
        List<Coverage> sometimes = known(SOMETIMES, mapping, context).orElse(List.of());
        Expected asWritten = known(AS_WRITTEN, mapping, context).orElse(sample());
        List<Tree.Entry> rest = mapping.entries().stream()
                .filter(entry -> EXPECT.keys.stream()
                        .noneMatch(key -> key.name().equals(entry.key().text())))
                .toList();
        return SCOPES.read(new Tree.Mapping(rest, tree.position()), context)
                .map(scopes -> new Expected(always, sometimes, scopes).and(asWritten));
    }

    private <T> Optional<T> known(SchemaKey<T> key, Tree.Mapping mapping, ReadContext context) {
        return mapping.get(key.name())
                .flatMap(value -> keys.contains(key)
                        ? key.shape().read(value, context)
                        : context.report(
                                value.position(),
                                Problem.Kind.SHAPE,
                                "'" + key.name() + "' cannot stand under '" + AS_WRITTEN.name()
                                        + "'",
                                "write it under 'expect' itself"));
    }

    @Override
    public Expected sample() {
        return new Expected(List.of(), List.of(), List.of());
    }

    @Override
    public String describe() {
        return "a mapping with "
                + keys.stream().map(SchemaKey::name).collect(Collectors.joining(", "))
                + ", and scopes such as 'during drain'";
    }

    @Override
    public Map<String, Object> schema(Map<String, Object> definitions) {
        Map<String, Object> properties = SectionShape.properties(keys, definitions);
        Map<String, Object> schema = SCOPES.schema(definitions);
        schema.put("properties", properties);
        schema.put("type", List.of("object", "null"));
        return schema;
    }
}
