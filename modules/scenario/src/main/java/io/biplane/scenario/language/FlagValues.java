package io.biplane.scenario.language;

import io.biplane.scenario.language.grammar.KeyPath;
import io.biplane.scenario.language.grammar.ScenarioKeys;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.syntax.Overlay;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.syntax.TreeReader;
import io.biplane.scenario.source.Problem;
import io.biplane.scenario.source.SourcePosition;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Puts values from the command line into a file's tree. */
final class FlagValues {
    private FlagValues() {}

    /** The tree with all values set; what cannot be set is reported. */
    static Tree set(Tree tree, Overrides overrides, ReadContext context) {
        Tree changed = tree;
        Optional<Tree.Scalar> selection = Optional.empty();
        List<Tree.Scalar> paths = new ArrayList<>();
        for (Overrides.Setting setting : overrides.settings()) {
            SourcePosition position = new SourcePosition(setting.place(), 1, 1, setting.flag());
            Tree value = value(setting.value(), position, context);
            KeyPath path = KeyPath.parse(setting.path());
            if (value instanceof Tree.Scalar name
                    && path.keys().equals(List.of(ScenarioKeys.VARIANTS.name()))) {
                selection = Optional.of(name);
                continue;
            }
            paths.add(new Tree.Scalar(setting.path(), true, position));
            Optional<Tree> next = path.set(changed, value);
            if (next.isEmpty()) {
                context.mistake(position, path.missing(changed));
                continue;
            }
            checkCompared(changed, path, value, position, context);
            changed = narrowed(next.get(), path, value);
        }
        Tree selected = selection.isPresent()
                ? NamedVariants.select(changed, selection.get(), context)
                : changed;
        paths.forEach(path -> NamedVariants.checkUnset(selected, path, context));
        return selected;
    }

    /**
     * As it would be in the file: lists, mappings and text in quotes are YAML, all else stands as
     * it is.
     */
    private static Tree value(String text, SourcePosition position, ReadContext context) {
        if (!isYaml(text)) {
            return new Tree.Scalar(text, true, position);
        }
        List<Problem> syntax = new ArrayList<>();
        Optional<Tree> read = TreeReader.read(position.file(), text, syntax);
        syntax.forEach(context::report);
        return read.orElse(new Tree.Broken(position));
    }

    static boolean isYaml(String value) {
        return value.matches("(?s)[\\[{\"'].*");
    }

    /**
     * Reports a value that a compared one would replace, or that would spread by a compared path.
     */
    private static void checkCompared(
            Tree tree, KeyPath path, Tree value, SourcePosition position, ReadContext context) {
        for (String key : tree.at(ScenarioKeys.COMPARE.name()).map(Tree::keys).orElse(List.of())) {
            KeyPath compared = KeyPath.parse(key);
            boolean isLost = compared.meets(path)
                    ? !(value instanceof Tree.Scalar && path.covers(compared, tree))
                    : reaches(path, value, compared);
            if (isLost && !(value instanceof Tree.Broken)) {
                context.mistake(
                        position,
                        "'" + key + "' is compared",
                        "give it one plain value, by that path");
            }
        }
    }

    /** Whether a mapping that is set at {@code path} says something at a place below it. */
    private static boolean reaches(KeyPath path, Tree value, KeyPath below) {
        int depth = path.keys().size();
        if (below.keys().size() <= depth
                || !new KeyPath(below.keys().subList(0, depth)).meets(path)) {
            return false;
        }
        List<Tree> places = List.of(value);
        for (String key : below.keys().subList(depth, below.keys().size())) {
            places = places.stream()
                    .flatMap(place -> (key.equals("*") ? place.keys() : List.of(key))
                            .stream().flatMap(name -> place.at(name).stream()))
                    .toList();
        }
        return !places.isEmpty();
    }

    /**
     * A key that is set is not compared any more: of its values under {@code compare} this one is
     * left.
     */
    private static Tree narrowed(Tree tree, KeyPath path, Tree value) {
        String compare = ScenarioKeys.COMPARE.name();
        Optional<Tree> written = tree.at(compare);
        if (!(value instanceof Tree.Scalar)
                || written.isEmpty()
                || !(written.get() instanceof Tree.Mapping compared)) {
            return tree;
        }
        List<Tree.Entry> entries = compared.entries().stream()
                .map(entry -> KeyPath.parse(entry.key().text()).meets(path)
                        ? new Tree.Entry(
                                entry.key(), new Tree.Sequence(List.of(value), value.position()))
                        : entry)
                .toList();
        return Overlay.set(tree, compare, new Tree.Mapping(entries, compared.position()))
                .orElse(tree);
    }
}
