package io.biplane.junit.instance;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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

    /** The nearest annotation of a type. */
    public <A extends Annotation> Optional<Written<A>> nearest(Class<A> type) {
        return all(type).stream().findFirst();
    }

    /** That of the method, of its class and what this extends, then of the classes around it. */
    public <A extends Annotation> List<Written<A>> all(Class<A> type) {
        List<AnnotatedElement> elements = elements().toList();
        return IntStream.range(0, elements.size())
                .boxed()
                .flatMap(distance -> AnnotationSupport.findAnnotation(elements.get(distance), type)
                        .map(annotation -> new Written<>(annotation, distance))
                        .stream())
                .toList();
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
