package io.biplane.junit.instance;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A test method, as the classes that run have it.
 *
 * @param classes of which a run has an instance, the outermost first; each may have inherited the
 *     next one, and the last the method
 * @param method its name
 * @param isWithoutClusters whether it has actors of its own instead
 * @param isApplication whether it runs an application's own threads and JDBC code
 */
public record TestName(
        List<Class<?>> classes, String method, boolean isWithoutClusters, boolean isApplication) {
    public TestName {
        classes = List.copyOf(classes);
    }

    /** The innermost class. */
    public Class<?> type() {
        return classes.get(classes.size() - 1);
    }

    /**
     * As Surefire selects it: {@code com.shop.OrderTest#survives}. An inherited inner class is
     * found by the class that runs, and let through by its own name.
     */
    public String selector() {
        String own = type().getName() + "#" + method;
        return path().equals(type().getName())
                ? own
                : classes.get(0).getName() + "#" + method + "," + own;
    }

    /** Name of a file for it: {@code com.shop.OrderTest.survives}. */
    public String ofPackage() {
        return path() + "." + method;
    }

    private String path() {
        return classes.get(0).getName()
                + classes.stream()
                        .skip(1)
                        .map(inner -> "$" + inner.getSimpleName())
                        .collect(Collectors.joining());
    }

    @Override
    public String toString() {
        return type().getSimpleName() + "." + method;
    }
}
