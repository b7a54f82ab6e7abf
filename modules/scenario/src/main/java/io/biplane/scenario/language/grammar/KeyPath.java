package io.biplane.scenario.language.grammar;

import io.biplane.scenario.language.schema.ListShape;
import io.biplane.scenario.language.schema.MapShape;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.schema.SectionShape;
import io.biplane.scenario.language.schema.Shape;
import io.biplane.scenario.language.schema.Suggestion;
import io.biplane.scenario.language.syntax.Overlay;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.source.SourcePosition;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A value's place in a scenario file: keys joined by dots, as {@code compare} and flags write it.
 *
 * <p>A key with dots of its own stands in quotes, {@code *} means every entry, a step of the
 * timeline goes by its id, and a cluster's own keys may stand alone: {@code load.kv.rate},
 * {@code timeline.outage.for}, {@code settings."kv.rangefeed.enabled"}.
 *
 * @param keys from the top of the file
 */
public record KeyPath(List<String> keys) {
    private static final Pattern KEY = Pattern.compile("\"([^\"]*)\"|[^.\"]+");

    /** A key of {@code compare} is a path, and may have quotes of its own. */
    private static final Pattern COMPARED = Pattern.compile("compare\\.\"(.*)\"");

    public KeyPath {
        keys = List.copyOf(keys);
    }

    /** Those under {@code compare} in a file, and those that its named variants set. */
    public static List<KeyPath> comparedIn(Tree file) {
        Tree variants =
                file.at(ScenarioKeys.VARIANTS.name()).orElse(new Tree.Broken(file.position()));
        return Stream.concat(
                        file.at(ScenarioKeys.COMPARE.name()).stream(),
                        variants.keys().stream().flatMap(name -> variants.at(name).stream()))
                .flatMap(paths -> paths.keys().stream())
                .map(KeyPath::parse)
                .toList();
    }

    /** Reads a path, which may mean nothing in any file. */
    public static KeyPath parse(String text) {
        Matcher compared = COMPARED.matcher(text);
        if (compared.matches()) {
            return new KeyPath(List.of(ScenarioKeys.COMPARE.name(), compared.group(1)));
        }
        List<String> keys = new ArrayList<>();
        Matcher matcher = KEY.matcher(text);
        while (matcher.find()) {
            keys.add(matcher.group(1) == null ? matcher.group() : matcher.group(1));
        }
        boolean isOfCluster = !keys.isEmpty()
                && key(ScenarioKeys.SCENARIO, keys.get(0)).isEmpty()
                && key(ClusterKeys.CLUSTER, keys.get(0)).isPresent();
        if (isOfCluster) {
            keys.addAll(0, List.of(ScenarioKeys.CLUSTERS.name(), "*"));
        }
        return new KeyPath(keys);
    }

    /**
     * The file with {@code value} there; empty when it has nothing at this place. A section that
     * the file leaves out is there all the same, with its defaults; what has a name of its own,
     * such as a load, is not.
     */
    public Optional<Tree> set(Tree file, Tree value) {
        return keys.isEmpty()
                ? Optional.empty()
                : Overlay.set(file, keys, value, KeyPath::isSection);
    }

    /** The text of another key in the mapping that this path ends in. */
    public Optional<String> beside(Tree file, String key) {
        Tree place = file;
        for (String above : keys.subList(0, keys.size() - 1)) {
            place = below(place, above);
        }
        return place.at(key)
                .filter(Tree.Scalar.class::isInstance)
                .map(text -> ((Tree.Scalar) text).text());
    }

    /** Why {@link #set} finds nothing there: the first key that is not known, and what is. */
    public String missing(Tree file) {
        Optional<Shape<?>> shape = Optional.of(ScenarioKeys.SCENARIO);
        Tree place = file;
        for (int i = 0; i < keys.size(); i++) {
            String key = keys.get(i);
            List<String> known = shape.isPresent() && shape.get() instanceof SectionShape section
                    ? section.keys().stream().map(one -> one.name()).toList()
                    : names(place);
            String where = i == 0 ? "" : " in " + String.join(".", keys.subList(0, i));
            if (!known.contains(key) && quoted(i).isPresent()) {
                return "a key with dots of its own stands in quotes: "
                        + quoted(i).get() + ", for a shell within '…'";
            }
            if (known.isEmpty()) {
                return "there is nothing to set" + where;
            }
            if (!known.contains(key) && !key.equals("*")) {
                return "there is no '" + key + "'" + where + Suggestion.hint(key, known)
                        + "; known: " + String.join(", ", known);
            }
            shape = shape.flatMap(above -> below(above, key));
            place = below(place, key.equals("*") ? known.get(0) : key);
        }
        return "there is nothing to set at " + String.join(".", keys);
    }

    /** The path with the keys from a place on as one, where keys have dots. */
    private Optional<String> quoted(int from) {
        boolean hasDots = from > 0
                && List.of(
                                ClusterKeys.SETTINGS.name(),
                                ClusterKeys.REPLICAS.name(),
                                ClusterKeys.DATA.name(),
                                ScenarioKeys.COMPARE.name())
                        .contains(keys.get(from - 1));
        return Optional.of(from)
                .filter(first -> hasDots && first < keys.size() - 1)
                .map(first -> String.join(".", keys.subList(0, first)) + ".\""
                        + end(keys.size() - first) + '"');
    }

    /** Keys of a mapping, ids of a list's items. */
    private static List<String> names(Tree place) {
        return place instanceof Tree.Sequence list
                ? list.items().stream().flatMap(item -> id(item).stream()).toList()
                : place.keys();
    }

    private static Tree below(Tree place, String name) {
        return place instanceof Tree.Sequence list
                ? list.items().stream()
                        .filter(item -> id(item).equals(Optional.of(name)))
                        .findFirst()
                        .orElse(place)
                : place.at(name).orElse(new Tree.Mapping(List.of(), place.position()));
    }

    private static Optional<String> id(Tree item) {
        return item.at(StepKeys.ID.name())
                .filter(Tree.Scalar.class::isInstance)
                .map(id -> ((Tree.Scalar) id).text());
    }

    /** Whether both can mean the same place of a file. */
    public boolean meets(KeyPath other) {
        if (keys.size() != other.keys.size()) {
            return false;
        }
        for (int i = 0; i < keys.size(); i++) {
            String mine = keys.get(i);
            String theirs = other.keys.get(i);
            if (!mine.equals("*") && !theirs.equals("*") && !mine.equals(theirs)) {
                return false;
            }
        }
        return true;
    }

    /** Whether both can mean the same place, or one a place inside the other's. */
    public boolean overlaps(KeyPath other) {
        int depth = Math.min(keys.size(), other.keys.size());
        return new KeyPath(keys.subList(0, depth)).meets(new KeyPath(other.keys.subList(0, depth)));
    }

    /** Whether this means every place of a file that the other does. */
    public boolean covers(KeyPath other, Tree file) {
        Tree mark = new Tree.Broken(file.position());
        Optional<Tree> marked = set(file, mark);
        return marked.equals(marked.flatMap(tree -> other.set(tree, mark)));
    }

    /** The last {@code count} keys, joined by dots. */
    public String end(int count) {
        return String.join(".", keys.subList(Math.max(0, keys.size() - count), keys.size()));
    }

    /** Whether a section that may be left out stands at the place. */
    private static boolean isSection(List<String> place) {
        Optional<Shape<?>> shape = Optional.of(ScenarioKeys.SCENARIO);
        boolean isKnownKey = false;
        for (String key : place) {
            Shape<?> above = shape.get();
            isKnownKey = above instanceof SectionShape;
            shape = below(above, key);
            if (shape.isEmpty()) {
                return false;
            }
        }
        ReadContext context = new ReadContext(0);
        shape.get().read(new Tree.Mapping(List.of(), new SourcePosition("", 1, 1, "")), context);
        return isKnownKey && context.problems().isEmpty();
    }

    private static Optional<Shape<?>> below(Shape<?> shape, String key) {
        if (shape instanceof SectionShape section) {
            return key(section, key);
        }
        if (shape instanceof MapShape<?, ?> map) {
            return Optional.of(map.value());
        }
        return shape instanceof ListShape<?> list ? Optional.of(list.item()) : Optional.empty();
    }

    private static Optional<Shape<?>> key(SectionShape section, String name) {
        return section.keys().stream()
                .filter(key -> key.name().equals(name))
                .<Shape<?>>map(key -> key.shape())
                .findFirst();
    }
}
