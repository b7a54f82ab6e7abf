package io.biplane.scenario.language.grammar;

import static io.biplane.scenario.language.schema.Shape.object;

import io.biplane.scenario.expect.Check;
import io.biplane.scenario.expect.SqlInvariant;
import io.biplane.scenario.language.schema.Fields;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.schema.Shape;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.types.Measures;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An item of {@code always}: the name of a check, or a mapping with a query. */
@NullMarked
final class CheckShape implements Shape<Check> {
    /** Our choice: more frequent queries would be a load, and take most of a run's time. */
    private static final long EVERY_NANOS_MIN = 10_000_000L;

    @Override
    public Optional<Check> read(Tree tree, ReadContext context) {
        return tree instanceof Tree.Mapping
                ? SqlKeys.INVARIANT
                        .read(tree, context)
                        .filter(fields -> !fields.isBroken())
                        .flatMap(fields -> invariant(fields, context))
                : Measures.CHECK.read(tree, context);
    }

    private static Optional<Check> invariant(Fields fields, ReadContext context) {
        if (fields.optional(SqlKeys.EVERY).orElse(EVERY_NANOS_MIN) < EVERY_NANOS_MIN) {
            return context.mistake(
                    fields.position(SqlKeys.EVERY),
                    "'every' must be at least 10ms",
                    "write it like every: 1s");
        }
        return Optional.of(Check.of(
                new SqlInvariant(
                        fields.value(SqlKeys.QUERY),
                        fields.optional(SqlKeys.NAME),
                        fields.optional(VerbKeys.ROWS),
                        fields.optional(SqlKeys.EVERY),
                        fields.optional(SqlKeys.VIRTUAL_CLUSTER),
                        fields.optional(SqlKeys.QUERY_DATABASE)),
                fields.position(SqlKeys.QUERY)));
    }

    @Override
    public Check sample() {
        return Measures.CHECK.sample();
    }

    @Override
    public String describe() {
        return Measures.CHECK.describe() + ", or sql: <query>";
    }

    @Override
    public Map<String, Object> schema(Map<String, Object> definitions) {
        return object(
                "anyOf",
                List.of(Measures.CHECK.schema(definitions), SqlKeys.INVARIANT.schema(definitions)));
    }
}
