package io.biplane.junit.instance;

import org.opentest4j.TestAbortedException;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A further failure of a run, which its first one suppresses. What libraries suppress is a part of
 * their own failure, and has no such wrapper.
 */
public final class AlsoFailed extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** A chain of causes may be a ring. Our choice. */
    private static final int CAUSES_MAX = 100;

    private AlsoFailed(Throwable failure) {
        super("also failed", failure, false, false);
    }

    /**
     * The first failure, which takes the others along; an assumption that does not hold only when
     * nothing failed.
     */
    public static Optional<Throwable> firstOf(List<? extends Throwable> thrown) {
        List<? extends Throwable> failures = thrown.stream()
                .filter(one -> !(one instanceof TestAbortedException))
                .toList();
        if (failures.isEmpty()) {
            return thrown.stream().findFirst().map(Throwable.class::cast);
        }
        Throwable first = failures.get(0);
        Set<String> seen = behind(first).stream()
                .map(Throwable::toString)
                .collect(Collectors.toCollection(TreeSet::new));
        for (Throwable other : failures) {
            if (seen.add(other.toString()) && !tells(first, other)) {
                first.addSuppressed(new AlsoFailed(other));
            }
        }
        return Optional.of(first);
    }

    /** Those that {@link #firstOf} has given a failure to take along. */
    public static List<Throwable> behind(Throwable first) {
        return Stream.of(first.getSuppressed())
                .filter(AlsoFailed.class::isInstance)
                .map(Throwable::getCause)
                .toList();
    }

    /** Whether one failure is the other, or is what a test has made of it. */
    private static boolean tells(Throwable one, Throwable other) {
        boolean hasWords = other instanceof AssertionError
                && other.getMessage() != null
                && other.getMessage().equals(one.getMessage());
        return hasWords
                || Stream.iterate(one, Objects::nonNull, Throwable::getCause)
                        .limit(CAUSES_MAX)
                        .anyMatch(cause -> cause.toString().equals(other.toString()));
    }
}
