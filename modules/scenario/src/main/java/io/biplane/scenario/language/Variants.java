package io.biplane.scenario.language;

import io.biplane.scenario.language.grammar.Forks;
import io.biplane.scenario.language.grammar.KeyPath;
import io.biplane.scenario.language.grammar.ScenarioKeys;
import io.biplane.scenario.language.grammar.StepKeys;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.syntax.Overlay;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.syntax.TreeWriter;
import io.biplane.scenario.language.types.Names;
import io.biplane.scenario.model.Fork;
import io.biplane.scenario.model.Variant;
import io.biplane.scenario.source.Problem;
import io.biplane.sql.parse.Secrets;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The variants that {@code variants} and {@code compare} span. */
final class Variants {
    /** Of a name made from a label. File systems take 255 bytes, and endings come behind it. */
    private static final int FILE_NAME_LENGTH_MAX = 120;

    static final List<KeyPath> SEEDS = List.of(KeyPath.parse("seed"), KeyPath.parse("from.seed"));

    private Variants() {}

    /**
     * A variant and the file with its values in place of the compared ones, {@code compare}
     * removed.
     */
    record Of(Variant variant, Tree tree) {}

    /** A compared key: its path as written and as read, its short name, and the values to try. */
    private record Compared(Tree.Scalar key, KeyPath path, String name, List<Tree.Scalar> values) {
        /** A value without its secrets; numbered if it then looks like another. */
        String shown(Tree.Scalar value, Tree file) {
            List<String> all =
                    values.stream().map(one -> redact(one.text(), file)).toList();
            int index = values.indexOf(value);
            String own = all.get(index);
            return Collections.frequency(all, own) > 1 ? own + "#" + (index + 1) : own;
        }

        private String redact(String text, Tree file) {
            String last = path.end(1);
            if (last.equals("sql") || last.equals("statement")) {
                return Secrets.redact(text);
            }
            String setting = last.equals("value") ? path.beside(file, "setting").orElse("") : last;
            return Secrets.isSecretSetting(setting) ? Secrets.MASK : Secrets.redactText(text);
        }

        /** The same with its first value alone. */
        Compared first() {
            return new Compared(key, path, name, values.stream().limit(1).toList());
        }
    }

    /** All combinations, last key fastest; one without choices when nothing is compared. */
    static List<Of> of(Tree tree, ReadContext context) {
        String key = ScenarioKeys.COMPARE.name();
        Optional<Tree> compare =
                tree instanceof Tree.Mapping mapping ? mapping.get(key) : Optional.empty();
        Tree rest = without(tree);
        List<Of> variants = NamedVariants.of(tree, rest, context);
        if (compare.isEmpty()
                || ScenarioKeys.COMPARE.shape().read(compare.get(), context).isEmpty()) {
            return checked(variants, tree, context);
        }
        List<Compared> all = compared((Tree.Mapping) compare.get(), rest, context);
        double count = all.stream()
                .mapToDouble(compared -> Math.max(1, compared.values().size()))
                .reduce(variants.size(), (one, other) -> one * other);
        if (count > ScenarioKeys.VARIANTS_MAX) {
            context.mistake(
                    compare.get().position(),
                    String.format(Locale.ROOT, "compare spans %.0f variants", count),
                    "at most " + ScenarioKeys.VARIANTS_MAX + ": fewer keys or fewer values");
            all = all.stream().map(Compared::first).toList();
        }
        for (Compared compared : all) {
            variants = multiply(variants, compared);
        }
        return checked(variants, tree, context);
    }

    /** The file without the keys that make variants of it. */
    static Tree without(Tree file) {
        return Overlay.without(
                Overlay.without(file, ScenarioKeys.COMPARE.name()), ScenarioKeys.VARIANTS.name());
    }

    private static List<Of> checked(List<Of> variants, Tree file, ReadContext context) {
        if (variants.size() > 1
                && variants.stream()
                                .map(variant -> shared(variant.tree()))
                                .distinct()
                                .count()
                        > 1) {
            context.report(
                    file.at(ScenarioKeys.COMPARE.name())
                            .or(() -> file.at(ScenarioKeys.VARIANTS.name()))
                            .orElseThrow()
                            .position(),
                    Problem.Kind.MEANING,
                    "the compared value moves the mark of 'from', or moves a step across it, but"
                            + " variants share their random choices",
                    "keep each step on one side of the mark, or run the file for each value with --set");
        }
        return withFileNames(variants);
    }

    /** What says which seed draws which step: the fork, and for each step whether it is behind. */
    private static Optional<Map.Entry<Fork, List<Boolean>>> shared(Tree file) {
        List<Tree> steps = StepKeys.stepsOf(file);
        return Forks.of(file)
                .map(fork -> Map.entry(
                        fork,
                        steps.stream()
                                .map(step -> !isDefiniteFollower(step)
                                        && Forks.isBehind(step, steps, fork))
                                .toList()));
    }

    /** No seed draws it, so its wait may end on either side of the mark, as in a run's copy. */
    private static boolean isDefiniteFollower(Tree step) {
        return Forks.awaited(step).isPresent()
                && TreeWriter.write(StepKeys.STEP.draw(step, "", new ReadContext(0)))
                        .equals(TreeWriter.write(step));
    }

    private static List<Compared> compared(Tree.Mapping compare, Tree file, ReadContext context) {
        List<Tree.Entry> entries = compare.entries().stream()
                // A key that is no path has been reported by the shape.
                .filter(entry ->
                        Names.PATH.read(entry.key(), new ReadContext(0)).isPresent())
                .toList();
        List<KeyPath> paths =
                entries.stream().map(entry -> KeyPath.parse(entry.key().text())).toList();
        List<Compared> compared = new ArrayList<>();
        for (int i = 0; i < entries.size(); i++) {
            Tree.Scalar key = entries.get(i).key();
            KeyPath path = paths.get(i);
            if (paths.subList(0, i).stream()
                    .anyMatch(earlier -> path.meets(earlier) && path.covers(earlier, file))) {
                report(key, "'" + key.text() + "' is compared twice", context);
                continue;
            }
            if (SEEDS.contains(paths.get(i))) {
                context.mistake(
                        key.position(),
                        "'" + key.text() + "' cannot be compared: variants have the same seeds",
                        "run the file with --seeds");
                continue;
            }
            if (path.keys().get(0).equals(ScenarioKeys.TIMELINE.name())
                    && path.end(1).equals(StepKeys.ID.name())) {
                context.mistake(
                        key.position(),
                        "'" + key.text() + "' cannot be compared: variants have the same ids",
                        "compare another key of the step");
                continue;
            }
            if (paths.get(i).set(file, key).isEmpty()) {
                context.mistake(
                        key.position(),
                        "there is nothing at '" + key.text() + "' in this file",
                        "keys joined by dots, such as clusters.east.virtualized");
                continue;
            }
            List<Tree.Scalar> values = values(entries.get(i).value(), context);
            compared.add(new Compared(key, paths.get(i), name(paths.get(i), paths), values));
        }
        return compared;
    }

    /** As much of the path's end as no other compared path ends in. */
    private static String name(KeyPath path, List<KeyPath> all) {
        int count = 1;
        while (count < path.keys().size() && endsInSame(path, all, count)) {
            count++;
        }
        return path.end(count);
    }

    private static boolean endsInSame(KeyPath path, List<KeyPath> all, int count) {
        return all.stream()
                .anyMatch(other -> !other.equals(path) && other.end(count).equals(path.end(count)));
    }

    private static List<Of> multiply(List<Of> variants, Compared compared) {
        List<Of> product = new ArrayList<>();
        for (Of variant : variants) {
            for (Tree.Scalar value : compared.values()) {
                List<Variant.Choice> choices = new ArrayList<>(variant.variant().choices());
                choices.add(new Variant.Choice(
                        compared.key().text(),
                        compared.name(),
                        value.text(),
                        compared.shown(value, variant.tree())));
                // Gone only where another compared value stands in place of a section: a mistake
                // that the shape tells.
                Tree changed = compared.path().set(variant.tree(), value).orElse(variant.tree());
                product.add(new Of(new Variant(choices), changed));
            }
        }
        return product.isEmpty() ? variants : product;
    }

    /** The scalars among the values; others were reported by the shape. */
    private static List<Tree.Scalar> values(Tree written, ReadContext context) {
        List<Tree.Scalar> values = new ArrayList<>();
        List<Tree> items = written instanceof Tree.Sequence list ? list.items() : List.of();
        for (Tree item : items) {
            if (!(item instanceof Tree.Scalar value)) {
                continue;
            }
            if (values.stream().anyMatch(other -> other.text().equals(value.text()))) {
                report(value, "'" + value.text() + "' is compared with itself", context);
            } else {
                values.add(value);
            }
        }
        return values;
    }

    private static void report(Tree.Scalar at, String message, ReadContext context) {
        context.mistake(at.position(), message, "leave one of them out");
    }

    /** Gives each a name that any file system takes, and that none of the others has. */
    private static List<Of> withFileNames(List<Of> variants) {
        List<Of> named = new ArrayList<>();
        Set<String> taken = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        Set<String> takenAsWritten = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        for (Of of : variants) {
            Variant variant = of.variant();
            named.add(new Of(
                    new Variant(
                            variant.choices(),
                            fileName(variant.label(), taken),
                            fileName(variant.writtenLabel(), takenAsWritten)),
                    of.tree()));
        }
        return named;
    }

    private static String fileName(String label, Set<String> taken) {
        String safe = label.replaceAll("[^A-Za-z0-9.=,_-]+", "-");
        String name = safe.substring(0, Math.min(safe.length(), FILE_NAME_LENGTH_MAX));
        String own = name;
        for (int number = 2; !own.isEmpty() && !taken.add(own); number++) {
            own = name + "-" + number;
        }
        return own;
    }
}
