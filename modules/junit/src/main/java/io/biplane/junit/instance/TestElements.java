package io.biplane.junit.instance;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A test's method and the classes that it runs in: where its annotations may stand.
 *
 * @param classes of which a run has an instance, the outermost first
 */
public record TestElements(Method method, List<Class<?>> classes) {
    public TestElements {
        classes = List.copyOf(classes);
    }

    /** Of a test; by JUnit's tree, since a class does not know who has inherited it. */
    public static TestElements of(ExtensionContext context) {
        List<Class<?>> classes = new ArrayList<>();
        for (Optional<ExtensionContext> at = Optional.of(context);
                at.isPresent();
                at = at.get().getParent()) {
            at.get()
                    .getTestClass()
                    .filter(type -> !classes.contains(type))
                    .ifPresent(type -> classes.add(0, type));
        }
        return new TestElements(context.getRequiredTestMethod(), classes);
    }

    /**
     * An annotation, and how far from the test it stands.
     *
     * @param distance 0 on the method
     */
    public record Written<A extends Annotation>(A annotation, int distance) {}

    /**
     * The nearest annotation of a type.
     *
     * @throws ExtensionConfigurationException when two that differ are as near
     */
    public <A extends Annotation> Optional<Written<A>> nearest(Class<A> type) {
        List<Written<A>> all = all(type);
        for (Written<A> other : all) {
            if (other.distance() == all.get(0).distance() && !other.equals(all.get(0))) {
                throw new ExtensionConfigurationException(method.getName() + ": "
                        + all.get(0).annotation() + " and " + other.annotation()
                        + " conflict, and neither takes precedence: put @" + type.getSimpleName()
                        + " on the test itself");
            }
        }
        return all.stream().findFirst();
    }

    /**
     * Those of the method, of its class and what this implements and extends, then of the classes
     * around it. What an annotation is composed of comes right behind what stands beside it.
     */
    public <A extends Annotation> List<Written<A>> all(Class<A> type) {
        List<List<AnnotatedElement>> rings = new ArrayList<>();
        Set<AnnotatedElement> seen = new HashSet<>();
        elements().forEach(element -> addRings(List.of(element), rings, seen));
        return IntStream.range(0, rings.size())
                .boxed()
                .flatMap(distance -> rings.get(distance).stream()
                        .map(element -> element.getDeclaredAnnotation(type))
                        .filter(Objects::nonNull)
                        .map(annotation -> new Written<>(annotation, distance)))
                .toList();
    }

    /** Adds elements that are equally near, their annotations' types, and their interfaces. */
    private static void addRings(
            List<? extends AnnotatedElement> elements,
            List<List<AnnotatedElement>> rings,
            Set<AnnotatedElement> seen) {
        List<AnnotatedElement> ring = new ArrayList<>(elements);
        ring.removeIf(element -> !seen.add(element));
        if (ring.isEmpty()) {
            return;
        }
        rings.add(ring);
        addRings(
                ring.stream()
                        .flatMap(element -> Stream.of(element.getDeclaredAnnotations()))
                        .map(Annotation::annotationType)
                        .toList(),
                rings,
                seen);
        addRings(
                ring.stream()
                        .flatMap(element -> element instanceof Class<?> type
                                ? Stream.of(type.getInterfaces())
                                : Stream.empty())
                        .toList(),
                rings,
                seen);
    }

    private Stream<AnnotatedElement> elements() {
        List<Class<?>> outwards = new ArrayList<>();
        classes.forEach(type -> outwards.add(0, type));
        Stream.<Class<?>>iterate(
                        classes.get(0).getEnclosingClass(),
                        Objects::nonNull,
                        Class::getEnclosingClass)
                .forEach(outwards::add);
        return Stream.concat(
                Stream.of(method),
                outwards.stream()
                        .flatMap(type -> Stream.<Class<?>>iterate(
                                type, Objects::nonNull, Class::getSuperclass))
                        .distinct());
    }

    /** All that each seed calls: constructors, what comes before and after, and the test. */
    public Stream<Executable> called() {
        return Stream.concat(Stream.of(method), classes.stream().flatMap(TestElements::around));
    }

    private static Stream<Executable> around(Class<?> type) {
        return Stream.concat(
                Arrays.stream(type.getDeclaredConstructors()),
                Stream.of(BeforeEach.class, AfterEach.class)
                        .flatMap(kind -> AnnotationSupport.findAnnotatedMethods(
                                type, kind, HierarchyTraversalMode.TOP_DOWN)
                                .stream()));
    }
}
