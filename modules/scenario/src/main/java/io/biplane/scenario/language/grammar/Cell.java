package io.biplane.scenario.language.grammar;

import static io.biplane.scenario.language.schema.Shape.object;

import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.schema.Shape;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.types.Names;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A value under {@code rows}, as a text in which SQL's NULL differs from every string. */
@NullMarked
public final class Cell implements Shape<String> {
    public static final String NULL = "NULL";

    /** A string that would read as NULL, or as the result of this method, gets quotes. */
    public static String of(String value) {
        return value.matches("'*NULL'*") ? "'" + value + "'" : value;
    }

    @Override
    public Optional<String> read(Tree tree, ReadContext context) {
        return tree instanceof Tree.Scalar scalar
                        && scalar.plain()
                        && List.of(NULL, "null", "~").contains(scalar.text())
                ? Optional.of(NULL)
                : Names.TEXT.read(tree, context).map(Cell::of);
    }

    @Override
    public String sample() {
        return Names.TEXT.sample();
    }

    @Override
    public String describe() {
        return Names.TEXT.describe();
    }

    @Override
    public Map<String, Object> schema(Map<String, Object> definitions) {
        return object("type", List.of("string", "number", "boolean", "null"));
    }
}
