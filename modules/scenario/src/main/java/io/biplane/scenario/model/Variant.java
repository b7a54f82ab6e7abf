package io.biplane.scenario.model;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * One combination of the values of a scenario's {@code variants} and {@code compare} blocks.
 *
 * @param choices path and value of each compared key, in file order; empty when nothing is compared
 * @param fileName what its files and its folder are called: the label with letters, digits and
 *     {@code . = , _ -} only, unlike that of any other variant of the file; empty when nothing is
 *     compared
 * @param writtenFileName the same of the written label, by which release 0.2.0 named its folders
 */
public record Variant(List<Choice> choices, String fileName, String writtenFileName) {
    /** The only variant of a file without {@code compare}. */
    public static final Variant ONLY = new Variant(List.of());

    public Variant {
        choices = List.copyOf(choices);
    }

    /** One that has no file names yet. */
    public Variant(List<Choice> choices) {
        this(choices, "", "");
    }

    /**
     * One compared key and its value here.
     *
     * @param path from the top of the file
     * @param name as much of the path's end as tells it from the other compared keys
     * @param value as written
     * @param shown the value without its secrets, unlike that of any other value of the key
     */
    public record Choice(String path, String name, String value, String shown) {
        /** The choice of one of a file's {@code variants}. */
        public static Choice named(String variant) {
            return new Choice("variants", "", variant, variant);
        }

        /** Whether it is one of a file's {@code variants}; its value is then that name. */
        public boolean isNamed() {
            return name.isEmpty();
        }

        /** Name and value, as in {@code virtualized=true}; or the name of a named variant. */
        public String label() {
            return isNamed() ? shown : name + "=" + shown;
        }

        /** The label as the file's expectations write it, with any secret. */
        public String writtenLabel() {
            return isNamed() ? value : name + "=" + value;
        }
    }

    /** Such as {@code virtualized=true}; empty for {@link #ONLY}. For people. */
    public String label() {
        return choices.stream().map(Choice::label).collect(Collectors.joining(","));
    }

    /** The label with any secrets, as the results of release 0.2.0 have it. */
    public String writtenLabel() {
        return choices.stream().map(Choice::writtenLabel).collect(Collectors.joining(","));
    }

    /**
     * Whether exactly this is one of its choices, or several of them joined by commas:
     * {@code clients=1} is not {@code clients=16}.
     */
    public boolean has(String choice) {
        return hasOne(choice) || Arrays.stream(choice.split(",", -1)).allMatch(this::hasOne);
    }

    private boolean hasOne(String choice) {
        return choices.stream()
                .anyMatch(
                        own -> own.writtenLabel().equals(choice) || own.label().equals(choice));
    }

    @Override
    public String toString() {
        return label();
    }
}
