package io.biplane.scenario.language.types;

import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.schema.ScalarType;
import io.biplane.scenario.model.Fork;
import io.biplane.scenario.model.Lineage;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** What a run has of other seeds, as {@code --draws-of} and the key {@code splice} take it. */
public final class LineageText {
    private static final String SEED = "[0-9]+";

    /** A seed, and the time until which it draws. */
    public static final ScalarType<Fork> SPLICE = ScalarType.text(
            "splice",
            "a seed and the time until which it decides, such as 17@12.5s",
            "17@12.5s",
            SEED + "@" + DurationText.PATTERN,
            (text, position) -> splice(text));

    private LineageText() {}

    /**
     * Reads what a {@link Lineage} prints.
     *
     * @throws BadValue if an item is neither a seed nor a splice, or splices are out of order
     */
    public static Lineage parse(String text) throws BadValue {
        List<Long> seeds = new ArrayList<>();
        List<Fork> splices = new ArrayList<>();
        for (String item : text.isEmpty() ? new String[0] : text.split(",", -1)) {
            if (item.contains("@")) {
                splices.add(splice(item));
            } else {
                seeds.add(seed(item));
            }
        }
        Optional<String> disorder = disorder(splices);
        if (disorder.isPresent()) {
            throw BadValue.meaning(disorder.get());
        }
        return new Lineage(seeds, splices);
    }

    /** What is wrong, unless each ends later than the one before it. */
    public static Optional<String> disorder(List<Fork> splices) {
        return IntStream.range(1, splices.size())
                .filter(i -> splices.get(i).atNanos() <= splices.get(i - 1).atNanos())
                .mapToObj(i -> Lineage.text(splices.get(i)) + " ends no later than "
                        + Lineage.text(splices.get(i - 1)) + ", which decides before it")
                .findFirst();
    }

    private static Fork splice(String text) throws BadValue {
        int at = text.indexOf('@');
        if (at < 0) {
            throw BadValue.shape(
                    "'" + text + "' does not say until when that seed decides", "17@12.5s");
        }
        return new Fork(DurationText.parse(text.substring(at + 1)), seed(text.substring(0, at)));
    }

    private static long seed(String text) throws BadValue {
        if (!text.matches(SEED) || new BigInteger(text).bitLength() >= Long.SIZE) {
            throw BadValue.shape("'" + text + "' is no seed", "17@12.5s");
        }
        return Long.parseLong(text);
    }
}
