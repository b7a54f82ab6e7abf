package io.biplane.spring;

import io.biplane.jdbc.thread.Turns;
import io.biplane.junit.BiplaneTest;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;

import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;

/** Spring calls this for each test class. It returns nothing for classes with ordinary tests. */
final class Customizers implements ContextCustomizerFactory {
    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
            Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
        if (Turns.current() != null) {
            return new SimulatedDatabase();
        }
        List<Method> tests = tests(testClass).toList();
        boolean hasOnlyChaosTests = !tests.isEmpty()
                && tests.stream()
                        .allMatch(test -> AnnotationSupport.isAnnotated(test, BiplaneTest.class));
        return hasOnlyChaosTests ? new Refusal(testClass) : null;
    }

    private static Stream<Method> tests(Class<?> type) {
        return Stream.concat(
                AnnotationSupport.findAnnotatedMethods(
                        type, Testable.class, HierarchyTraversalMode.TOP_DOWN)
                        .stream(),
                ReflectionSupport.streamNestedClasses(
                                type, inner -> AnnotationSupport.isAnnotated(inner, Nested.class))
                        .flatMap(Customizers::tests));
    }

    /** Stops a context that no seed would use, before it connects to the real database. */
    private record Refusal(Class<?> testClass) implements ContextCustomizer {
        @Override
        public void customizeContext(
                ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
            throw new ExtensionConfigurationException(testClass.getSimpleName()
                    + " would start a context outside the simulation, with the real database. Each"
                    + " seed has its own context: remove @TestInstance(PER_CLASS), and move what"
                    + " needs beans from @BeforeAll or @Sql(executionPhase = BEFORE_TEST_CLASS) to"
                    + " @BeforeEach");
        }
    }
}
