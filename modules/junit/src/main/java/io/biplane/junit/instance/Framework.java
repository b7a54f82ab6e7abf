package io.biplane.junit.instance;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;

import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * Support for a framework whose JUnit extension starts the application under test. It is found by
 * {@link ServiceLoader}. A chaos test that has the extension is a test of an application.
 */
@NullMarked
public interface Framework {
    /** The framework's extension. Each seed has its own stores in the namespace of this class. */
    Class<? extends Extension> extension();

    /** Why a test class cannot run in a simulation, with the fix. */
    Optional<String> problem(Class<?> testClass);

    /** Whether the framework's extension claims a parameter. */
    boolean resolves(ParameterContext parameter, ExtensionContext context);

    /** Why a test can commit nothing, with the fix; empty if it can. */
    Optional<String> whyNothingCommits(ExtensionContext test);

    /**
     * Prepares a seed, on its thread and before its instance is created. What it stores is closed
     * after everything else of the seed.
     *
     * @param seed the context that the seed's extensions get
     * @param classes of which the seed has an instance, the outermost first
     */
    void begin(ExtensionContext seed, List<Class<?>> classes) throws Exception;

    /** Those that a test uses. */
    static List<Framework> of(ExtensionContext test) {
        List<Extension> extensions = Extensions.of(test);
        return ServiceLoader.load(Framework.class, Framework.class.getClassLoader()).stream()
                .map(ServiceLoader.Provider::get)
                .filter(one -> extensions.stream().anyMatch(one.extension()::isInstance))
                .toList();
    }
}
