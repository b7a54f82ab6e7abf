package io.biplane.scenario.language.grammar;

import io.biplane.base.buggify.Buggify;
import io.biplane.base.buggify.BuggifyPoint;
import io.biplane.base.random.SimRandom;
import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.schema.ReadContext;
import io.biplane.scenario.language.schema.ScalarType;
import io.biplane.scenario.language.schema.Shape;
import io.biplane.scenario.language.schema.Suggestion;
import io.biplane.scenario.language.syntax.Tree;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The type of {@code buggify}: which points of product code are active. {@code drawn} stands for a
 * part of them that the seed decides, each point by a stream of its own.
 */
public final class BuggifyPoints implements Shape<Set<BuggifyPoint>> {
    /** No point. */
    public static final String NONE = "none";
    /** A part that the seed decides. */
    public static final String DRAWN = "drawn";

    private static final String ALL = "all";

    static final BuggifyPoints TYPE = new BuggifyPoints();

    private static final List<String> WORDS =
            Arrays.stream(BuggifyPoint.values()).map(BuggifyPoint::word).toList();

    private final ScalarType<Set<BuggifyPoint>> text;

    private BuggifyPoints() {
        String word = Arrays.stream(BuggifyPoint.values())
                .map(point -> point.word().replace(".", "\\."))
                .collect(Collectors.joining("|", "(", ")"));
        this.text = ScalarType.text(
                "buggify-points",
                "drawn, all, none, or points separated by commas such as log.cut_early",
                BuggifyPoint.LOG_CUT_EARLY.word(),
                DRAWN + "|" + ALL + "|" + NONE + "|" + word + "( *, *" + word + ")*",
                (written, position) -> parse(written));
    }

    /** As a file writes them. */
    public static String write(Set<BuggifyPoint> points) {
        return points.isEmpty()
                ? NONE
                : points.stream().map(BuggifyPoint::word).collect(Collectors.joining(", "));
    }

    private static Set<BuggifyPoint> parse(String written) throws BadValue {
        EnumSet<BuggifyPoint> points = EnumSet.noneOf(BuggifyPoint.class);
        if (written.equals(ALL) || written.equals(DRAWN)) {
            return Collections.unmodifiableSet(EnumSet.allOf(BuggifyPoint.class));
        }
        if (!written.equals(NONE)) {
            for (String word : written.split(" *, *", -1)) {
                points.add(point(word));
            }
        }
        return Collections.unmodifiableSet(points);
    }

    private static BuggifyPoint point(String word) throws BadValue {
        if (!WORDS.contains(word)) {
            List<String> known = new ArrayList<>(WORDS);
            known.addAll(List.of(DRAWN, ALL, NONE));
            throw BadValue.shape(
                    "unknown point '" + word + "'" + Suggestion.hint(word, known),
                    "drawn, all, none, or points separated by commas: " + String.join(", ", WORDS));
        }
        return BuggifyPoint.values()[WORDS.indexOf(word)];
    }

    @Override
    public Optional<Set<BuggifyPoint>> read(Tree tree, ReadContext context) {
        return text.read(tree, context);
    }

    @Override
    public Tree draw(Tree tree, String path, ReadContext context) {
        if (!(tree instanceof Tree.Scalar scalar) || !List.of(DRAWN, ALL).contains(scalar.text())) {
            return tree;
        }
        String points = scalar.text().equals(ALL)
                ? write(EnumSet.allOf(BuggifyPoint.class))
                : drawn(word -> context.random(path + "." + word));
        return new Tree.Scalar(points, true, tree.position());
    }

    /**
     * What {@code drawn} comes to, as a file writes it.
     *
     * @param streams gives each point's own, by its word
     */
    public static String drawn(Function<String, SimRandom> streams) {
        EnumSet<BuggifyPoint> drawn = EnumSet.allOf(BuggifyPoint.class);
        drawn.removeIf(point -> !streams.apply(point.word()).chance(Buggify.ACTIVE_SHARE));
        return write(drawn);
    }

    @Override
    public Set<BuggifyPoint> sample() {
        return text.sample();
    }

    @Override
    public String describe() {
        return text.describe();
    }

    @Override
    public Map<String, Object> schema(Map<String, Object> definitions) {
        return text.schema(definitions);
    }
}
