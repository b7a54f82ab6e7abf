package io.biplane.junit.instance;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestInstancePostProcessor;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;
import org.junit.jupiter.api.extension.TestInstancePreDestroyCallback;
import org.junit.platform.commons.support.ReflectionSupport;

import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Replaces an extension in JUnit's registry. On the thread on which JUnit runs a chaos test, it
 * skips the callbacks that {@link TestBody} makes for each seed, and resolves parameters to null or
 * zero. It forwards everything else.
 */
@NullMarked
record StandIn(Extension extension) implements InvocationHandler {
    private static final List<Class<?>> PER_SEED = List.of(
            TestInstancePreConstructCallback.class,
            TestInstancePostProcessor.class,
            BeforeEachCallback.class,
            BeforeTestExecutionCallback.class,
            AfterTestExecutionCallback.class,
            AfterEachCallback.class,
            TestInstancePreDestroyCallback.class);

    private static final ThreadLocal<Boolean> IS_ACTIVE = ThreadLocal.withInitial(() -> false);

    /** Activates all stand-ins on this thread, until the result is run. */
    static Runnable activate() {
        boolean wasActive = IS_ACTIVE.get();
        IS_ACTIVE.set(true);
        return () -> IS_ACTIVE.set(wasActive);
    }

    /** Those of JUnit itself only handle annotations such as {@code @Timeout}, and stay. */
    static boolean isNeededFor(Extension extension) {
        return PER_SEED.stream().anyMatch(callback -> callback.isInstance(extension))
                && original(extension) == extension
                && !extension.getClass().getName().equals("io.biplane.junit.SharedInstance")
                && !extension.getClass().getName().startsWith("org.junit.jupiter.engine.");
    }

    static Extension of(Extension extension) {
        Class<?>[] types = Stream.concat(
                        Stream.of(InvocationInterceptor.class), supertypes(extension.getClass()))
                .filter(type ->
                        type.isInterface() && type.getPackage() == Extension.class.getPackage())
                .distinct()
                .toArray(Class<?>[]::new);
        return (Extension) Proxy.newProxyInstance(
                Extension.class.getClassLoader(), types, new StandIn(extension));
    }

    static Extension original(Extension registered) {
        return Proxy.isProxyClass(registered.getClass())
                        && Proxy.getInvocationHandler(registered) instanceof StandIn standIn
                ? standIn.extension
                : registered;
    }

    private static Stream<Class<?>> supertypes(Class<?> type) {
        return Stream.concat(
                Stream.of(type),
                Stream.concat(Stream.of(type.getSuperclass()), Stream.of(type.getInterfaces()))
                        .filter(Objects::nonNull)
                        .flatMap(StandIn::supertypes));
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] given)
            throws Throwable {
        Object[] arguments = given == null ? new Object[0] : given;
        if (IS_ACTIVE.get()) {
            if (PER_SEED.contains(method.getDeclaringClass())) {
                return null;
            }
            if (method.getName().equals("resolveParameter")) {
                Class<?> type = ((ParameterContext) arguments[0]).getParameter().getType();
                return Array.get(Array.newInstance(type, 1), 0);
            }
            if (method.getName().equals("interceptTestClassConstructor")
                    && arguments[1] instanceof ReflectiveInvocationContext<?> constructor
                    && constructor.getArguments().stream().anyMatch(Objects::isNull)) {
                ((InvocationInterceptor.Invocation<?>) arguments[0]).skip();
                return withoutConstructor(constructor.getTargetClass());
            }
        }
        return method.getDeclaringClass().isInstance(extension)
                ? ReflectionSupport.invokeMethod(method, extension, arguments)
                : InvocationHandler.invokeDefault(proxy, method, arguments);
    }

    /** The factory is a supported API, but javac warns of it, and that cannot be suppressed. */
    private static Object withoutConstructor(Class<?> type) throws ReflectiveOperationException {
        Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
        Object empty = factory.getMethod(
                        "newConstructorForSerialization", Class.class, Constructor.class)
                .invoke(
                        factory.getMethod("getReflectionFactory").invoke(null),
                        type,
                        Object.class.getConstructor());
        return ((Constructor<?>) empty).newInstance();
    }
}
