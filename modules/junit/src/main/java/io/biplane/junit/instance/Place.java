package io.biplane.junit.instance;

import org.opentest4j.MultipleFailuresError;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where in a test something was thrown. Two failures are of one kind when they have one place, so
 * it has to tell apart two calls of a helper as well as two lines in it.
 *
 * @param frames of the test's own code, the innermost first
 */
public record Place(List<StackTraceElement> frames) {
    public Place {
        frames = List.copyOf(frames);
    }

    /** Of assertions that are made together, it is that of the first that failed. */
    public static Place of(Class<?> test, Throwable thrown) {
        if (thrown instanceof MultipleFailuresError all && all.hasFailures()) {
            return of(test, all.getFailures().get(0));
        }
        Set<String> packages = family(test).map(Class::getPackageName).collect(Collectors.toSet());
        return new Place(Arrays.stream(thrown.getStackTrace())
                // Below lies what has called the test.
                .takeWhile(frame -> !frame.getClassName().equals(TestBody.class.getName()))
                .filter(frame -> frame.getLineNumber() > 0 && packages.contains(packageOf(frame)))
                .toList());
    }

    private static Stream<Class<?>> family(Class<?> type) {
        return Stream.concat(
                Stream.of(type),
                Stream.concat(
                                Stream.of(type.getSuperclass(), type.getEnclosingClass()),
                                Arrays.stream(type.getInterfaces()))
                        .filter(Objects::nonNull)
                        .filter(other -> !other.getName().startsWith("java."))
                        .flatMap(Place::family));
    }

    private static String packageOf(StackTraceElement frame) {
        String name = frame.getClassName();
        return name.substring(0, Math.max(0, name.lastIndexOf('.')));
    }

    /** {@code at ShopTest.java:40 from ShopTest.java:14}, behind a space; empty when unknown. */
    @Override
    public String toString() {
        return frames.isEmpty()
                ? ""
                : Stream.of(frames.get(0), frames.get(frames.size() - 1))
                        .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
                        .distinct()
                        .collect(Collectors.joining(" from ", " at ", ""));
    }
}
