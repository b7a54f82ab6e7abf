package io.biplane.scenario.language;

import io.biplane.scenario.language.draw.StepIds;
import io.biplane.scenario.language.grammar.KeyPath;
import io.biplane.scenario.language.grammar.ScenarioKeys;
import io.biplane.scenario.language.grammar.StepKeys;
import io.biplane.scenario.language.schema.MapShape;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.schema.Suggestion;
import io.biplane.scenario.language.syntax.Overlay;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.model.Variant;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/** The {@code variants} block of a file: names, each with values that replace the file's own. */
@NullMarked
public final class NamedVariants {
    private static final String KEY = ScenarioKeys.VARIANTS.name();

    private NamedVariants() {}

    /**
     * One variant per name, or the file alone if it has no valid block.
     *
     * @param rest the file without {@code variants} and {@code compare}
     */
    static List<Variants.Of> of(Tree file, Tree rest, ReadContext context) {
        var named = file.at(KEY)
                .flatMap(block -> ScenarioKeys.VARIANTS.shape().read(block, context))
                .orElse(List.of());
        if (named.size() > ScenarioKeys.VARIANTS_MAX) {
            context.mistake(
                    named.get(ScenarioKeys.VARIANTS_MAX).position(),
                    "the file has " + named.size() + " variants",
                    "at most " + ScenarioKeys.VARIANTS_MAX + "; 'biplane sweep' takes more values");
        }
        if (file.at(ScenarioKeys.COMPARE.name()).orElse(null) instanceof Tree.Mapping compare) {
            compare.entries().forEach(entry -> checkUnset(file, entry.key(), context));
        }
        return named.isEmpty()
                ? List.of(new Variants.Of(Variant.ONLY, rest))
                : named.stream()
                        .limit(ScenarioKeys.VARIANTS_MAX)
                        .map(one -> new Variants.Of(
                                new Variant(List.of(Variant.Choice.named(one.key()))),
                                changed(rest, one.value(), context)))
                        .toList();
    }

    private static Tree changed(
            Tree file, List<MapShape.Named<String, Tree>> values, ReadContext context) {
        Tree changed = file;
        for (MapShape.Named<String, Tree> entry : values) {
            KeyPath path = KeyPath.parse(entry.key());
            Optional<Tree> next = path.set(changed, withStepId(path, entry.value()));
            if (isShared(path)) {
                context.mistake(
                        entry.position(),
                        "a variant cannot set '" + entry.key() + "': all variants share it",
                        path.keys().contains(ScenarioKeys.EXPECT.name())
                                ? "end an expectation in 'with <variant>'"
                                : "set it in the file itself");
            } else if (next.isEmpty()) {
                context.mistake(entry.position(), path.missing(changed));
            } else {
                noteDropped(changed, entry, context);
                changed = next.get();
            }
        }
        return changed;
    }

    private static boolean isShared(KeyPath path) {
        String top = path.keys().getFirst();
        return Variants.SEEDS.stream().anyMatch(path::overlaps)
                || List.of(
                                KEY,
                                ScenarioKeys.COMPARE.name(),
                                ScenarioKeys.EXPECT.name(),
                                ScenarioKeys.TITLE.name())
                        .contains(top)
                || top.equals(ScenarioKeys.TIMELINE.name())
                        && path.keys().size() == 3
                        && path.end(1).equals(StepKeys.ID.name());
    }

    /** A step that replaces another keeps its id, which other steps and expectations name. */
    private static Tree withStepId(KeyPath path, Tree value) {
        return path.keys().size() == 2
                        && path.keys().getFirst().equals(ScenarioKeys.TIMELINE.name())
                        && value instanceof Tree.Mapping step
                ? StepIds.withId(step, path.end(1))
                : value;
    }

    /** A whole section that is written as in the file looks like a merge, but is none. */
    private static void noteDropped(
            Tree file, MapShape.Named<String, Tree> entry, ReadContext context) {
        file.at(entry.key())
                .flatMap(old -> firstDropped(entry.key(), old, entry.value()))
                .ifPresent(dropped -> context.note(
                        entry.position(),
                        "this replaces all of '" + entry.key() + "', so the variant has no "
                                + dropped + "; to change single keys, name them by their paths"));
    }

    private static Optional<String> firstDropped(String path, Tree old, Tree replacement) {
        return old.keys().stream()
                .flatMap(key -> replacement
                        .at(key)
                        .map(kept ->
                                firstDropped(path + "." + key, old.at(key).orElseThrow(), kept))
                        .orElse(Optional.of(path + "." + key))
                        .stream())
                .findFirst();
    }

    /** Reports a flag or a compared key that would compete with a variant for a value. */
    static void checkUnset(Tree file, Tree.Scalar key, ReadContext context) {
        KeyPath path = KeyPath.parse(key.text());
        for (String name : names(file)) {
            file.at(KEY, name).orElseThrow().keys().stream()
                    .filter(own -> !path.keys().isEmpty() && KeyPath.parse(own).overlaps(path))
                    .findFirst()
                    .ifPresent(
                            own -> context.mistake(
                                    key.position(),
                                    "variant '" + name + "' sets '" + own + "' too",
                                    "set it in one place, or run another variant with --set variants=NAME"));
        }
    }

    /** The file with one of its variants alone, as {@code --set variants=NAME} asks. */
    static Tree select(Tree file, Tree.Scalar name, ReadContext context) {
        Optional<Tree> values = file.at(KEY, name.text());
        if (values.isEmpty()) {
            List<String> names = names(file);
            context.mistake(
                    name.position(),
                    "there is no variant '" + name.text() + "'"
                            + Suggestion.hint(name.text(), names),
                    names.isEmpty()
                            ? "the file has no 'variants'"
                            : "variants: " + String.join(", ", names));
        }
        return values.map(own -> withOnly(file, name.text(), own)).orElse(file);
    }

    /**
     * A valid file with the values of a named variant in their places, so that they can be cut like
     * any others. The name stays, without values, because expectations may refer to it.
     */
    public static Tree inlined(Tree file, Variant variant) {
        ReadContext context = new ReadContext(0);
        return file
                .at(KEY)
                .flatMap(block -> ScenarioKeys.VARIANTS.shape().read(block, context))
                .stream()
                .flatMap(List::stream)
                .filter(one -> variant.choices().contains(Variant.Choice.named(one.key())))
                .map(one -> withOnly(
                        changed(file, one.value(), context),
                        one.key(),
                        new Tree.Mapping(List.of(), file.position())))
                .findFirst()
                .orElse(file);
    }

    private static Tree withOnly(Tree file, String name, Tree values) {
        Tree.Entry only = new Tree.Entry(new Tree.Scalar(name, true, values.position()), values);
        return Overlay.set(file, KEY, new Tree.Mapping(List.of(only), values.position()))
                .orElseThrow();
    }

    private static List<String> names(Tree file) {
        return file.at(KEY).map(Tree::keys).orElse(List.of());
    }
}
