package io.biplane.scenario.lesson;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/** The lessons that come with Biplane. The release archive has copies in {@code lessons/}. */
public final class BundledLessons {
    /** In teaching order. They are numbered from 1. */
    public static final List<String> NAMES = List.of(
            "two-planes",
            "control-plane-down",
            "data-plane-down",
            "leaseholder-dies",
            "drain",
            "upgrade",
            "noisy-neighbour",
            "failover",
            "region-lost");

    private BundledLessons() {}

    /** The name of the lesson with that name or number. */
    public static Optional<String> find(String typed) {
        return IntStream.range(0, NAMES.size())
                .filter(i -> NAMES.get(i).equals(typed) || String.valueOf(i + 1).equals(typed))
                .mapToObj(NAMES::get)
                .findFirst();
    }

    /** The file of one of {@link #NAMES}. */
    public static String text(String name) {
        try (InputStream in = BundledLessons.class.getResourceAsStream(name + ".yaml")) {
            return new String(
                    Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
