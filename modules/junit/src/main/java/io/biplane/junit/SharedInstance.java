package io.biplane.junit;

import io.biplane.jdbc.thread.Turns;
import io.biplane.junit.instance.Extensions;
import io.biplane.junit.instance.Framework;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ModifierSupport;
import org.junit.platform.commons.support.ReflectionSupport;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps a framework from starting an application for the instance that JUnit creates for a
 * {@code PER_CLASS} class with only chaos tests. That happens before any test's extensions are
 * known, so a framework's module registers this one for all classes. Users do not call it.
 */
@NullMarked
public final class SharedInstance
        implements TestInstancePreConstructCallback, InvocationInterceptor, AfterAllCallback {
    private static final Namespace NAMESPACE = Namespace.create(SharedInstance.class);

    /** Whether a class and its nested classes have tests, all with {@link BiplaneTest}. */
    public static boolean hasOnlyChaosTests(Class<?> type) {
        List<Method> tests = tests(type).toList();
        return !tests.isEmpty()
                && tests.stream()
                        .allMatch(test -> AnnotationSupport.isAnnotated(test, BiplaneTest.class));
    }

    private static Stream<Method> tests(Class<?> type) {
        return Stream.concat(
                AnnotationSupport.findAnnotatedMethods(
                        type, Testable.class, HierarchyTraversalMode.TOP_DOWN)
                        .stream(),
                ReflectionSupport.streamNestedClasses(
                                type, inner -> AnnotationSupport.isAnnotated(inner, Nested.class))
                        .flatMap(SharedInstance::tests));
    }

    @Override
    public void preConstructTestInstance(
            TestInstanceFactoryContext instance, ExtensionContext context) {
        if (Turns.current() == null
                && context.getTestMethod().isEmpty()
                && context.getTestInstanceLifecycle().equals(Optional.of(Lifecycle.PER_CLASS))
                && hasOnlyChaosTests(context.getRequiredTestClass())
                && !Framework.of(context).isEmpty()) {
            context.getStore(NAMESPACE)
                    .put(context.getUniqueId(), Extensions.setAsideForClass(context));
        }
    }

    @Override
    public void interceptBeforeAllMethod(
            Invocation<Void> invocation,
            ReflectiveInvocationContext<Method> method,
            ExtensionContext context)
            throws Throwable {
        if (ModifierSupport.isNotStatic(method.getExecutable())
                && context.getStore(NAMESPACE).get(context.getUniqueId()) != null) {
            invocation.skip();
        } else {
            invocation.proceed();
        }
    }

    @Override
    public void interceptAfterAllMethod(
            Invocation<Void> invocation,
            ReflectiveInvocationContext<Method> method,
            ExtensionContext context)
            throws Throwable {
        interceptBeforeAllMethod(invocation, method, context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        if (context.getStore(NAMESPACE).get(context.getUniqueId()) instanceof Runnable restore) {
            restore.run();
        }
    }
}
