package io.biplane.junit.instance;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExecutableInvoker;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.TestInstances;
import org.junit.platform.commons.support.ReflectionSupport;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What extensions see of one seed: JUnit's contexts, with the seed's own instances, stores and
 * failure. They are proxies, since the methods of a context depend on JUnit's version.
 */
@NullMarked
final class SeedContext {
    /** The test's instance last, and before it those of the classes around it. */
    final List<Object> instances = new ArrayList<>();

    final List<Extension> extensions = new ArrayList<>();
    final List<Throwable> thrown = new ArrayList<>();

    private final ExtensionContext invocation;
    private final List<Namespace> isolated;
    private final Map<SeedStore.Key, @Nullable Object> values = new LinkedHashMap<>();
    private final Map<ExtensionContext, ExtensionContext> views = new IdentityHashMap<>();

    /** @param isolated namespaces in which the seed shares nothing, not even at the root */
    SeedContext(ExtensionContext invocation, List<Namespace> isolated) {
        this.invocation = invocation;
        this.isolated = isolated;
    }

    /** The context of the seed's test. */
    ExtensionContext view() {
        return view(invocation);
    }

    /** The invocation's context or one of its ancestors, as the seed sees it. */
    ExtensionContext view(ExtensionContext real) {
        return views.computeIfAbsent(real, _ -> (ExtensionContext) Proxy.newProxyInstance(
                ExtensionContext.class.getClassLoader(),
                new Class<?>[] {ExtensionContext.class},
                (proxy, method, arguments) ->
                        call(real, proxy, method, arguments == null ? new Object[0] : arguments)));
    }

    ExecutableInvoker invoker() {
        return Extensions.invoker(invocation, view(), extensions);
    }

    /** The stored resources, in the order in which JUnit would close them. */
    @SuppressWarnings("deprecation") // Extensions for JUnit before 5.13 store nothing else.
    List<TestBody.Step> closings() {
        List<TestBody.Step> closings = new ArrayList<>();
        for (Object value : values.values()) {
            if (value instanceof AutoCloseable resource) {
                closings.addFirst(resource::close);
            } else if (value instanceof Store.CloseableResource resource) {
                closings.addFirst(resource::close);
            }
        }
        return closings;
    }

    /**
     * Forgets the seed's objects, since an extension may keep a view in a store of its class.
     *
     * @return what was thrown
     */
    List<Throwable> end() {
        List<Throwable> all = List.copyOf(thrown);
        List.of(instances, extensions, thrown).forEach(List::clear);
        values.clear();
        return all;
    }

    private @Nullable Object call(
            ExtensionContext real, Object proxy, Method method, Object[] arguments)
            throws Throwable {
        boolean isTest = real == invocation;
        return switch (method.getName()) {
            case "equals" -> proxy == arguments[0];
            case "getParent" -> real.getParent().map(this::view);
            case "getRoot" -> view(real.getRoot());
            case String name
            when name.equals("getStore") && arguments[0] instanceof Namespace namespace ->
                store(real, namespace);
            case String name
            when isTest && name.equals("getTestInstance") ->
                testInstances().map(TestInstances::getInnermostInstance);
            case String name when isTest && name.equals("getTestInstances") -> testInstances();
            case String name when isTest && name.equals("getExecutableInvoker") -> invoker();
            case String name
            when isTest && name.equals("getExecutionException") ->
                thrown.stream().findFirst();
            default ->
                method.isDefault()
                        ? InvocationHandler.invokeDefault(proxy, method, arguments)
                        : ReflectionSupport.invokeMethod(method, real, arguments);
        };
    }

    private Store store(ExtensionContext real, Namespace namespace) {
        if (isolated.contains(namespace)) {
            return new SeedStore(values, namespace, _ -> null);
        }
        return real == invocation
                ? new SeedStore(
                        values, namespace, real.getParent().orElseThrow().getStore(namespace)::get)
                : real.getStore(namespace);
    }

    private Optional<TestInstances> testInstances() {
        return instances.isEmpty()
                ? Optional.empty()
                : Optional.of(new Instances(List.copyOf(instances)));
    }

    private record Instances(List<Object> getAllInstances) implements TestInstances {
        @Override
        public Object getInnermostInstance() {
            return getAllInstances.getLast();
        }

        @Override
        public List<Object> getEnclosingInstances() {
            return getAllInstances.subList(0, getAllInstances.size() - 1);
        }

        @Override
        public <T> Optional<T> findInstance(Class<T> type) {
            return getAllInstances.reversed().stream()
                    .filter(type::isInstance)
                    .map(type::cast)
                    .findFirst();
        }
    }
}
