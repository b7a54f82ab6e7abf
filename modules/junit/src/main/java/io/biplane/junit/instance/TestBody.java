package io.biplane.junit.instance;

import io.biplane.jdbc.thread.Watchdog;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePostProcessor;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;
import org.junit.jupiter.api.extension.TestInstancePreDestroyCallback;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ModifierSupport;
import org.junit.platform.commons.support.ReflectionSupport;
import org.opentest4j.TestAbortedException;

import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Calls a test method and its extensions as JUnit does, as often as there are seeds. */
public final class TestBody {
    private static final String OLD_ASSUMPTION = "org.junit.internal.AssumptionViolatedException";

    private final ExtensionContext context;
    private final List<Framework> frameworks;
    private final SeedTimes times = new SeedTimes();

    /** Of each class that has an instance, the outermost first. */
    private final List<ExtensionContext> classContexts = new ArrayList<>();

    /** @param context of an invocation */
    public TestBody(ExtensionContext context) {
        this.context = context;
        this.frameworks = Framework.of(context);
        for (ExtensionContext at = context;
                at.getTestClass().isPresent();
                at = at.getParent().orElseThrow()) {
            if (at.getTestMethod().isEmpty()) {
                classContexts.addFirst(at);
            }
        }
    }

    /** Anything that it throws is the test's failure. */
    interface Step {
        void run() throws Throwable;
    }

    /** Actions between the parts of a test. */
    public interface Phases {
        Phases NONE = new Phases() {};

        /** Before a framework starts the application. */
        default void beforeStart() {}

        /** When the instance exists, and before {@code @BeforeEach}. */
        default void beforeSetUp() {}

        default void beforeMethod() {}

        /** Also if the method has thrown, or was not called. It must not throw. */
        default void afterMethod() {}
    }

    private interface Callback<T> {
        void call(T extension, ExtensionContext context) throws Exception;
    }

    private record Construction(Class<?> getTestClass, Optional<Object> getOuterInstance)
            implements TestInstanceFactoryContext {}

    /**
     * Makes an instance, calls what comes before the test, the test, and what comes after it.
     *
     * @return what was thrown, as {@link AlsoFailed#firstOf} tells it
     */
    public Optional<Throwable> run() {
        return run(Phases.NONE, () -> {});
    }

    /**
     * The same, with actions in between.
     *
     * @param started runs as soon as the instance exists
     */
    public Optional<Throwable> run(Phases phases, Runnable started) {
        try (var _ = SeedTimes.of(SeedTimes.Phase.TEST)) {
            return runSeed(phases, started);
        }
    }

    /** Of all runs of this body. */
    public SeedTimes times() {
        return times;
    }

    private Optional<Throwable> runSeed(Phases phases, Runnable started) {
        SeedContext seed = new SeedContext(
                context,
                frameworks.stream()
                        .map(framework -> Namespace.create(framework.extension()))
                        .toList());
        if (attempt(seed, () -> {
            phases.beforeStart();
            for (Framework framework : frameworks) {
                framework.begin(seed.view(), TestElements.of(context).classes());
            }
            instantiate(seed);
            started.run();
            phases.beforeSetUp();
            seed.instances.forEach(instance -> invokeOwn(seed, instance, BeforeAll.class));
        })) {
            runTest(seed, phases);
            seed.instances
                    .reversed()
                    .forEach(instance ->
                            attempt(seed, () -> invokeOwn(seed, instance, AfterAll.class)));
            after(
                    seed,
                    TestInstancePreDestroyCallback.class,
                    TestInstancePreDestroyCallback::preDestroyTestInstance);
        }
        seed.closings().forEach(closing -> attempt(seed, closing));
        return AlsoFailed.firstOf(seed.end());
    }

    /** Calls the non-static {@code @BeforeAll} or {@code @AfterAll} methods of an instance. */
    private static void invokeOwn(
            SeedContext seed, Object instance, Class<? extends Annotation> kind) {
        HierarchyTraversalMode order = kind == BeforeAll.class
                ? HierarchyTraversalMode.TOP_DOWN
                : HierarchyTraversalMode.BOTTOM_UP;
        methods(instance, kind, order).stream()
                .filter(ModifierSupport::isNotStatic)
                .forEach(method -> seed.invoker().invoke(method, instance));
    }

    private void runTest(SeedContext seed, Phases phases) {
        if (before(seed, BeforeEachCallback.class, BeforeEachCallback::beforeEach)) {
            if (attempt(seed, () -> {
                for (Object instance : seed.instances) {
                    methods(instance, BeforeEach.class, HierarchyTraversalMode.TOP_DOWN)
                            .forEach(method -> seed.invoker().invoke(method, instance));
                }
            })) {
                runMethod(seed, phases);
            }
            for (Object instance : seed.instances.reversed()) {
                methods(instance, AfterEach.class, HierarchyTraversalMode.BOTTOM_UP)
                        .forEach(method ->
                                attempt(seed, () -> seed.invoker().invoke(method, instance)));
            }
        }
        after(seed, AfterEachCallback.class, AfterEachCallback::afterEach);
    }

    private void runMethod(SeedContext seed, Phases phases) {
        if (before(
                seed,
                BeforeTestExecutionCallback.class,
                BeforeTestExecutionCallback::beforeTestExecution)) {
            Method test = context.getRequiredTestMethod();
            Optional<Runnable> endTimeout = MethodTimeout.of(context).map(Watchdog::limit);
            attempt(seed, () -> {
                phases.beforeMethod();
                seed.invoker().invoke(test, seed.instances.getLast());
            });
            endTimeout.ifPresent(Runnable::run);
        }
        phases.afterMethod();
        after(
                seed,
                AfterTestExecutionCallback.class,
                AfterTestExecutionCallback::afterTestExecution);
    }

    /** Returns false at the first callback that throws. */
    private static <T> boolean before(SeedContext seed, Class<T> type, Callback<T> callback) {
        return only(type, seed.extensions).stream()
                .allMatch(one -> attempt(seed, () -> callback.call(one, seed.view())));
    }

    private static <T> void after(SeedContext seed, Class<T> type, Callback<T> callback) {
        only(type, seed.extensions)
                .reversed()
                .forEach(one -> attempt(seed, () -> callback.call(one, seed.view())));
    }

    private static <T> List<T> only(Class<T> type, List<Extension> extensions) {
        return extensions.stream().filter(type::isInstance).map(type::cast).toList();
    }

    private static boolean attempt(SeedContext seed, Step step) {
        try {
            step.run();
            return true;
        } catch (Throwable failure) {
            seed.thrown.add(
                    isOldAssumption(failure)
                            ? new TestAbortedException(failure.getMessage(), failure)
                            : failure);
            return false;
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

    private void instantiate(SeedContext seed) throws Exception {
        seed.extensions.addAll(Extensions.of(context));
        for (Object ofJUnit : context.getRequiredTestInstances().getAllInstances()) {
            seed.extensions.removeAll(inFields(ofJUnit));
        }
        for (ExtensionContext ofClass : classContexts) {
            List<Extension> extensions =
                    ofClass == classContexts.getLast() ? seed.extensions : Extensions.of(ofClass);
            Optional<Object> outer = seed.instances.reversed().stream().findFirst();
            for (var one : only(TestInstancePreConstructCallback.class, extensions)) {
                one.preConstructTestInstance(
                        new Construction(ofClass.getRequiredTestClass(), outer),
                        scope(one, seed, ofClass));
            }
            Constructor<?> constructor = Stream.of(
                            ofClass.getRequiredTestClass().getDeclaredConstructors())
                    .filter(written -> !written.isSynthetic())
                    .findFirst()
                    .orElseThrow();
            Object instance = seed.invoker().invoke(constructor, outer.orElse(null));
            for (var one : only(TestInstancePostProcessor.class, extensions)) {
                one.postProcessTestInstance(instance, scope(one, seed, ofClass));
            }
            seed.instances.add(instance);
            seed.extensions.addAll(inFields(instance));
        }
    }

    /** The class's context, unless the extension asks for the test's, as it can from JUnit 5.12. */
    private ExtensionContext scope(Extension one, SeedContext seed, ExtensionContext ofClass) {
        boolean wantsTest = ReflectionSupport.findMethod(
                        one.getClass(),
                        "getTestInstantiationExtensionContextScope",
                        ExtensionContext.class)
                .map(method -> ReflectionSupport.invokeMethod(method, one, context.getRoot()))
                .filter(scope -> scope.toString().equals("TEST_METHOD"))
                .isPresent();
        return wantsTest ? seed.view() : seed.view(ofClass);
    }

    private static List<Extension> inFields(Object instance) {
        return AnnotationSupport.findAnnotatedFields(
                        instance.getClass(), RegisterExtension.class, ModifierSupport::isNotStatic)
                .stream()
                .sorted(Comparator.comparingInt(
                        field -> AnnotationSupport.findAnnotation(field, Order.class)
                                .map(Order::value)
                                .orElse(Order.DEFAULT)))
                .flatMap(field ->
                        ReflectionSupport.tryToReadFieldValue(field, instance)
                                .toOptional()
                                .stream())
                .map(Extension.class::cast)
                .toList();
    }
}
