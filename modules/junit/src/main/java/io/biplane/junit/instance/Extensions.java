package io.biplane.junit.instance;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.extension.ExecutableInvoker;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.ReflectionSupport;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The extensions that JUnit has registered for a test. Jupiter has no API for them, so this class
 * uses the engine's registry by reflection. No other class does.
 */
@NullMarked
public final class Extensions {
    private static final String TIMEOUT = "org.junit.jupiter.engine.extension.TimeoutExtension";

    private Extensions() {}

    /** In the order of registration, and each {@link StandIn} as its original. */
    public static List<Extension> of(ExtensionContext context) {
        return registered(registry(context)).stream().map(StandIn::original).toList();
    }

    /**
     * Keeps extensions from preparing the instances that JUnit creates for the invocations of a
     * test. No seed uses those, and an application would start outside the simulation.
     *
     * @param template the context of the test, whose registry its invocations copy
     * @return to run when the invocations are over
     */
    public static Runnable setAside(ExtensionContext template) {
        Object own = registry(template);
        // The fields of JUnit's instance would fill these.
        entries(own).removeIf(entry -> extension(entry).isEmpty());
        replaceByStandIns(own, own);
        // JUnit creates the instance around a nested one with the registry of its class.
        for (ExtensionContext at = template.getParent().orElseThrow();
                at.getTestClass().isPresent();
                at = at.getParent().orElseThrow()) {
            if (!at.getTestClass().equals(template.getTestClass())) {
                replaceByStandIns(registry(at), own);
            }
        }
        return StandIn.activate();
    }

    /**
     * The same for the one instance of a {@code PER_CLASS} class, which JUnit is about to create.
     */
    public static Runnable setAsideForClass(ExtensionContext ofClass) {
        Object registry = registry(ofClass);
        Method child = ReflectionSupport.findMethod(
                        registry.getClass(),
                        "createRegistryFrom",
                        registry.getClass(),
                        Stream.class)
                .orElseThrow();
        replaceByStandIns(
                registry,
                requireNonNull(
                        ReflectionSupport.invokeMethod(child, null, registry, Stream.empty())));
        return StandIn.activate();
    }

    /** Keeps JUnit from timing a test's whole search; {@link MethodTimeout} times each seed. */
    public static void removeTimeout(ExtensionContext template) {
        entries(registry(template))
                .removeIf(entry -> extension(entry)
                        .filter(one -> one.getClass().getName().equals(TIMEOUT))
                        .isPresent());
    }

    /**
     * Replaces entries in place, since other tests may be reading them.
     *
     * @param own a registry that no other test reads, and that makes the new entries
     */
    private static void replaceByStandIns(Object registry, Object own) {
        List<Object> entries = entries(registry);
        for (int i = 0; i < entries.size(); i++) {
            Extension original = extension(entries.get(i)).orElse(null);
            if (original != null && StandIn.isNeededFor(original)) {
                Method register = ReflectionSupport.findMethod(
                                own.getClass(), "registerExtension", Extension.class, Object.class)
                        .orElseThrow();
                ReflectionSupport.invokeMethod(register, own, StandIn.of(original), original);
                entries.set(i, entries(own).removeLast());
            }
        }
    }

    @SuppressWarnings("unchecked")
    private static List<Object> entries(Object registry) {
        return (List<Object>) field(registry, "registeredExtensions");
    }

    /** In JUnit 5.10 an entry is the extension. Later ones are empty until an instance exists. */
    private static Optional<Extension> extension(Object entry) {
        if (entry instanceof Extension extension) {
            return Optional.of(extension);
        }
        Method getter =
                ReflectionSupport.findMethod(entry.getClass(), "getExtension").orElseThrow();
        return ((Optional<?>) requireNonNull(ReflectionSupport.invokeMethod(getter, entry)))
                .map(Extension.class::cast);
    }

    /** JUnit's invoker, with another context and other parameter resolvers. */
    static ExecutableInvoker invoker(
            ExtensionContext ofJUnit, ExtensionContext context, List<Extension> extensions) {
        Class<?> invoker = ofJUnit.getExecutableInvoker().getClass();
        try {
            Class<?> type = invoker.getDeclaredField("extensionRegistry").getType();
            Object registry = Proxy.newProxyInstance(
                    type.getClassLoader(),
                    new Class<?>[] {type},
                    (proxy, method, arguments) -> method.isDefault()
                            ? InvocationHandler.invokeDefault(proxy, method, arguments)
                            : extensions.stream().filter(((Class<?>) arguments[0])::isInstance));
            var constructor = invoker.getDeclaredConstructor(ExtensionContext.class, type);
            constructor.setAccessible(true);
            return (ExecutableInvoker) constructor.newInstance(context, registry);
        } catch (ReflectiveOperationException unknown) {
            throw unsupported(unknown);
        }
    }

    private static Object registry(ExtensionContext context) {
        return field(context.getExecutableInvoker(), "extensionRegistry");
    }

    private static List<Extension> registered(Object registry) {
        List<?> all = (List<?>) ReflectionSupport.invokeMethod(
                ReflectionSupport.findMethod(registry.getClass(), "getExtensions", Class.class)
                        .orElseThrow(),
                registry,
                Extension.class);
        return requireNonNull(all).stream().map(Extension.class::cast).toList();
    }

    private static Object field(Object owner, String name) {
        try {
            var field = owner.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field.get(owner);
        } catch (ReflectiveOperationException unknown) {
            throw unsupported(unknown);
        }
    }

    private static IllegalStateException unsupported(ReflectiveOperationException cause) {
        return new IllegalStateException(
                "Biplane does not support this version of JUnit; use one from 5.10 to 6.1", cause);
    }
}
