package io.biplane.scenario.language.schema;

import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.source.SourcePosition;

import org.jspecify.annotations.NullMarked;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** A value of any form. It is checked at the place in the file that it is meant for. */
@NullMarked
public enum AnyShape implements Shape<Tree> {
    INSTANCE;

    @Override
    public Optional<Tree> read(Tree tree, ReadContext context) {
        return tree instanceof Tree.Broken ? context.silently() : Optional.of(tree);
    }

    @Override
    public Tree sample() {
        return new Tree.Broken(new SourcePosition("", 1, 1, ""));
    }

    @Override
    public String describe() {
        return "a value for that key";
    }

    @Override
    public Map<String, Object> schema(Map<String, Object> definitions) {
        return new LinkedHashMap<>();
    }
}
