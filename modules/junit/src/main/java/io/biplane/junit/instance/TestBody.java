package io.biplane.junit.instance;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExecutableInvoker;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ModifierSupport;
import org.junit.platform.commons.support.ReflectionSupport;
import org.opentest4j.TestAbortedException;

import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Calls a test method as JUnit does, as often as there are seeds. */
public final class TestBody {
    private static final String AUTO_CLOSE = "org.junit.jupiter.api.AutoClose";

    private static final String OLD_ASSUMPTION = "org.junit.internal.AssumptionViolatedException";

    private final ExtensionContext context;
    private final ExecutableInvoker invoker;

    /** @param context of an invocation */
    public TestBody(ExtensionContext context) {
        this.context = context;
        this.invoker = context.getExecutableInvoker();
    }

    /**
     * Makes an instance, calls what comes before the test, the test, and what comes after it.
     *
     * @return what was thrown, as {@link AlsoFailed#firstOf} tells it
     */
    public Optional<Throwable> run() {
        List<Throwable> thrown = new ArrayList<>();
        List<Object> instances = new ArrayList<>();
        InjectedFields injected = new InjectedFields();
        attempt(thrown, () -> instances.addAll(instances(injected)));
        if (thrown.isEmpty()) {
            attempt(thrown, () -> {
                for (Object instance : instances) {
                    methods(instance, BeforeEach.class, HierarchyTraversalMode.TOP_DOWN)
                            .forEach(method -> invoker.invoke(method, instance));
                }
                invoker.invoke(
                        context.getRequiredTestMethod(), instances.get(instances.size() - 1));
            });
            for (int i = instances.size() - 1; i >= 0; i--) {
                Object instance = instances.get(i);
                methods(instance, AfterEach.class, HierarchyTraversalMode.BOTTOM_UP)
                        .forEach(method -> attempt(thrown, () -> invoker.invoke(method, instance)));
            }
            for (int i = instances.size() - 1; i >= 0; i--) {
                closeFields(instances.get(i), thrown);
            }
        }
        return AlsoFailed.firstOf(thrown.stream().map(injected::explained).toList());
    }

    /** Those with {@code @AutoClose}, which JUnit has from 5.11 on. */
    private static void closeFields(Object instance, List<Throwable> thrown) {
        for (Field field : ReflectionSupport.findFields(
                instance.getClass(),
                ModifierSupport::isNotStatic,
                HierarchyTraversalMode.BOTTOM_UP)) {
            Stream.of(field.getAnnotations())
                    .filter(one -> one.annotationType().getName().equals(AUTO_CLOSE))
                    .forEach(one -> attempt(
                            thrown,
                            () -> ReflectionSupport.tryToReadFieldValue(field, instance)
                                    .toOptional()
                                    .ifPresent(held -> call(held, (String) call(one, "value")))));
        }
    }

    /** By an interface where one has the method: the class may be closed to us. */
    private static Object call(Object target, String name) {
        Class<?> type = target.getClass();
        Method method = Stream.concat(interfacesOf(type), Stream.of(type))
                .flatMap(one -> ReflectionSupport.findMethod(one, name).stream())
                .findFirst()
                .orElseThrow(() -> new TestMistake(
                        "@AutoClose: " + type.getName() + " has no method " + name + "()"));
        return ReflectionSupport.invokeMethod(method, target);
    }

    private static Stream<Class<?>> interfacesOf(Class<?> type) {
        return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                .flatMap(one -> Stream.of(one.getInterfaces()))
                .filter(ModifierSupport::isPublic);
    }

    /** Anything a test throws is its failure. */
    private static void attempt(List<Throwable> thrown, Runnable body) {
        try {
            body.run();
        } catch (Throwable failure) {
            thrown.add(
                    isOldAssumption(failure)
                            ? new TestAbortedException(failure.getMessage(), failure)
                            : failure);
        }
    }

    /** AssertJ throws that of JUnit 4 wherever it finds it, and Jupiter skips a test by it. */
    private static boolean isOldAssumption(Throwable failure) {
        return Stream.<Class<?>>iterate(failure.getClass(), Objects::nonNull, Class::getSuperclass)
                .anyMatch(type -> type.getName().equals(OLD_ASSUMPTION));
    }

    private static List<Method> methods(
            Object instance, Class<? extends Annotation> kind, HierarchyTraversalMode order) {
        return AnnotationSupport.findAnnotatedMethods(instance.getClass(), kind, order);
    }

    /** The test's instance last; before it those of the classes around it. */
    private List<Object> instances(InjectedFields injected) {
        List<Object> known = context.getRequiredTestInstances().getAllInstances();
        List<Object> made = new ArrayList<>();
        for (Object one : known) {
            Constructor<?> constructor = Stream.of(one.getClass().getDeclaredConstructors())
                    .filter(written -> !written.isSynthetic())
                    .findFirst()
                    .orElseThrow();
            made.add(
                    made.isEmpty()
                            ? invoker.invoke(constructor)
                            : invoker.invoke(constructor, made.get(made.size() - 1)));
            injected.fill(made.get(made.size() - 1), one);
        }
        return made;
    }
}
