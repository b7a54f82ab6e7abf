package io.biplane.cli.sweep;

import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.syntax.Tree;
import io.biplane.scenario.language.syntax.TreeReader;
import io.biplane.scenario.language.syntax.TreeWriter;
import io.biplane.scenario.language.types.DurationText;
import io.biplane.scenario.source.Problem;
import io.biplane.search.process.CommandFailure;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The argument of {@code --vary}: a key, and values as a list ({@code 3,5,7}) or a range with an
 * optional step ({@code 0s..9s}, {@code 100/s..500/s:50/s}).
 *
 * @param values distinct, in the order given
 */
record VariedKey(String path, List<String> values) {
    /** Our choice: more do not fit a chart or a screen. */
    private static final int VALUES_MAX = 200;

    /** A range without a step is divided into at most this many steps. Our choice. */
    private static final int DEFAULT_STEPS_MAX = 20;

    private static final Pattern RANGE =
            Pattern.compile("([^:]+?) *\\.\\. *([^:]+?)(?: *: *(.+))?");
    private static final Pattern QUANTITY =
            Pattern.compile("([-+]?\\d{1,15}(?:\\.\\d{1,9})?)([A-Za-zµ%/]*)");
    private static final String EXAMPLES = "such as nodes=3,5,7 or timeline.crash.for=2s..20s:2s";

    /** @throws CommandFailure with the form to write */
    static VariedKey parse(String text) {
        int equals = text.indexOf('=');
        List<Problem> problems = new ArrayList<>();
        List<Tree> items = TreeReader.read(
                        "--vary", "[" + text.substring(equals + 1) + "]", problems)
                .map(list ->
                        list instanceof Tree.Sequence sequence ? sequence.items() : List.<Tree>of())
                .orElse(List.of());
        if (equals < 1 || items.isEmpty() || !problems.isEmpty()) {
            throw CommandFailure.usage(
                    "--vary takes PATH=VALUES, " + EXAMPLES + "; not '" + text + "'");
        }
        List<String> values =
                items.stream().flatMap(item -> expand(item).stream()).distinct().toList();
        if (values.size() > VALUES_MAX) {
            throw tooMany();
        }
        return new VariedKey(text.substring(0, equals).strip(), values);
    }

    private static List<String> expand(Tree item) {
        if (!(item instanceof Tree.Scalar scalar)) {
            return List.of(TreeWriter.flow(item));
        }
        Matcher range = RANGE.matcher(scalar.text());
        return scalar.plain() && range.matches() ? range(range) : List.of(scalar.text());
    }

    private static List<String> range(Matcher range) {
        List<Quantity> parts = Stream.of(range.group(1), range.group(2), range.group(3))
                .filter(Objects::nonNull)
                .map(part -> Quantity.parse(part, range.group()))
                .toList();
        boolean isMixed = parts.stream().map(Quantity::unit).distinct().count() > 1;
        if (isMixed) {
            parts = parts.stream().map(part -> part.inMillis(range.group())).toList();
        }
        BigDecimal first = parts.get(0).number();
        BigDecimal last = parts.get(1).number();
        BigDecimal step = parts.size() > 2 ? parts.get(2).number() : defaultStep(first, last);
        if (first.compareTo(last) > 0 || step.signum() <= 0) {
            throw CommandFailure.usage("--vary: the range '" + range.group()
                    + "' has to ascend, with a step above 0, " + EXAMPLES);
        }
        List<String> values = new ArrayList<>();
        for (BigDecimal value = first; value.compareTo(last) < 0; value = value.add(step)) {
            if (values.size() == VALUES_MAX) {
                throw tooMany();
            }
            values.add(value.stripTrailingZeros().toPlainString()
                    + parts.getFirst().unit());
        }
        values.add(last.stripTrailingZeros().toPlainString() + parts.getFirst().unit());
        return values;
    }

    /** The smallest of 1, 2, 5, 10, 20, … times the last written digit that needs few steps. */
    private static BigDecimal defaultStep(BigDecimal first, BigDecimal last) {
        for (int power = -Math.max(first.scale(), last.scale()); ; power++) {
            for (int factor : new int[] {1, 2, 5}) {
                BigDecimal step = BigDecimal.valueOf(factor).scaleByPowerOfTen(power);
                if (step.multiply(BigDecimal.valueOf(DEFAULT_STEPS_MAX))
                                .compareTo(last.subtract(first))
                        >= 0) {
                    return step;
                }
            }
        }
    }

    private static CommandFailure tooMany() {
        return CommandFailure.usage(
                "--vary has more than " + VALUES_MAX + " values; give fewer, or a larger step");
    }

    private record Quantity(BigDecimal number, String unit) {
        static Quantity parse(String text, String range) {
            Matcher parts = QUANTITY.matcher(text);
            if (!parts.matches()) {
                throw CommandFailure.usage("--vary: '" + text + "' in the range '" + range
                        + "' is no number with one unit; write a range " + EXAMPLES);
            }
            return new Quantity(new BigDecimal(parts.group(1)), parts.group(2));
        }

        Quantity inMillis(String range) {
            try {
                BigDecimal millis = BigDecimal.valueOf(DurationText.parse(number + unit), 6)
                        .stripTrailingZeros();
                return new Quantity(millis.setScale(Math.max(0, millis.scale())), "ms");
            } catch (BadValue _) {
                throw CommandFailure.usage(
                        "--vary: write all parts of the range '" + range + "' in the same unit");
            }
        }
    }
}
