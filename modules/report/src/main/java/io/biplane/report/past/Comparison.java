package io.biplane.report.past;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Two past runs and what differs.
 *
 * @param remarks what keeps them from being compared like with like: other scenario, other build,
 *     other seed; and when they are the same
 * @param scenario lines that only one of the scenarios has
 * @param variants those that both have, in the first one's order
 */
public record Comparison(
        PastRun first,
        PastRun second,
        List<String> remarks,
        List<TextDifference.Line> scenario,
        List<OfVariant> variants) {

    /**
     * One variant of both.
     *
     * @param equal how many values and outcomes are the same
     */
    public record OfVariant(
            PastRun.Variant first,
            PastRun.Variant second,
            List<Difference> differences,
            int equal) {
        /** Its name; of both where they differ. */
        public String label() {
            return first.label().equals(second.label())
                    ? first.label()
                    : first.label() + " | " + second.label();
        }
    }

    /** A value that is not the same; empty where one has no such thing. */
    public record Difference(Optional<PastRun.Entry> first, Optional<PastRun.Entry> second) {
        /** The entry that is there. */
        public PastRun.Entry either() {
            return first.or(() -> second).orElseThrow();
        }

        /**
         * How much more the second has, in percent of the first; empty where that means nothing.
         */
        public Optional<Double> changePercent() {
            if (first.isEmpty() || second.isEmpty()) {
                return Optional.empty();
            }
            double before = first.get().value().orElse(0);
            return before == 0 || second.get().value().isEmpty()
                    ? Optional.empty()
                    : Optional.of(100 * (second.get().value().getAsDouble() - before) / before);
        }
    }

    /** Compares two of the same kind. */
    public static Comparison of(PastRun first, PastRun second) {
        List<OfVariant> variants = new ArrayList<>();
        List<String> alone = new ArrayList<>();
        boolean single = first.variants().size() == 1 && second.variants().size() == 1;
        for (PastRun.Variant variant : first.variants()) {
            Optional<PastRun.Variant> other =
                    single ? Optional.of(second.variants().get(0)) : named(second, variant.label());
            other.ifPresentOrElse(
                    found -> variants.add(ofVariant(variant, found)),
                    () -> alone.add(alone("first", variant)));
        }
        second.variants().stream()
                .filter(variant -> !single && named(first, variant.label()).isEmpty())
                .forEach(variant -> alone.add(alone("second", variant)));
        List<String> remarks = remarks(first, second, variants);
        remarks.addAll(alone);
        return new Comparison(
                first,
                second,
                remarks,
                differsInText(first, second)
                        ? TextDifference.of(first.scenario(), second.scenario())
                        : TextDifference.of(List.of(), List.of()),
                variants);
    }

    private static Optional<PastRun.Variant> named(PastRun run, String label) {
        return run.variants().stream()
                .filter(variant -> variant.label().equals(label))
                .findFirst();
    }

    /** As far as both folders have it. */
    private static boolean differsInText(PastRun first, PastRun second) {
        return !first.scenario().isEmpty()
                && !second.scenario().isEmpty()
                && !first.scenario().equals(second.scenario());
    }

    private static List<String> remarks(PastRun first, PastRun second, List<OfVariant> variants) {
        List<String> remarks = new ArrayList<>();
        if (!first.name().equals(second.name())) {
            remarks.add("these are different scenarios: " + first.name() + " and " + second.name());
        } else if (differsInText(first, second)) {
            remarks.add("the scenario's text differs");
        }
        if (!first.build().equals(second.build())) {
            remarks.add("the builds differ: " + first.build() + " and " + second.build());
        }
        if (!first.seeds().equals(second.seeds())) {
            remarks.add("the seeds differ: " + first.seeds() + " and " + second.seeds());
        }
        boolean same = !variants.isEmpty()
                && variants.size() == first.variants().size()
                && variants.size() == second.variants().size()
                && variants.stream()
                        .allMatch(variant -> !variant.first().digest().isEmpty()
                                && variant.first()
                                        .digest()
                                        .equals(variant.second().digest()));
        if (same) {
            remarks.add(
                    first.scenario().equals(second.scenario())
                            ? "the traces are the same, event by event"
                            : "the traces are the same in time, actor and kind; 'biplane diff' compares what messages say");
        }
        return remarks;
    }

    private static OfVariant ofVariant(PastRun.Variant first, PastRun.Variant second) {
        Set<String> keys = new LinkedHashSet<>(first.entries().keySet());
        keys.addAll(second.entries().keySet());
        List<Difference> differences = new ArrayList<>();
        for (String key : keys) {
            Optional<PastRun.Entry> one = entry(first, second, key);
            Optional<PastRun.Entry> other = entry(second, first, key);
            if (!isSame(one, other)) {
                differences.add(new Difference(one, other));
            }
        }
        return new OfVariant(first, second, differences, keys.size() - differences.size());
    }

    private static Optional<PastRun.Entry> entry(
            PastRun.Variant own, PastRun.Variant other, String key) {
        return Optional.ofNullable(own.entries().get(key))
                .or(() -> other.entries().get(key).lacking());
    }

    /** What reads the same is the same: a microsecond in a p99 of seconds tells nothing. */
    private static boolean isSame(Optional<PastRun.Entry> one, Optional<PastRun.Entry> other) {
        return one.isPresent()
                && other.isPresent()
                && one.get().text().equals(other.get().text())
                && one.get().outcome().equals(other.get().outcome());
    }

    private static String alone(String which, PastRun.Variant variant) {
        return variant.label().isEmpty()
                ? "the " + which + " compares nothing, the other does"
                : "only the " + which + " has the variant " + variant.label();
    }
}
