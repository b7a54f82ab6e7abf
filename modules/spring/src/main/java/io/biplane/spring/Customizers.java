package io.biplane.spring;

import io.biplane.jdbc.thread.Turns;
import io.biplane.junit.SharedInstance;
import io.biplane.junit.suite.Suite;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.web.WebMergedContextConfiguration;

import java.util.List;

/**
 * Spring calls this for each test class. Ordinary tests get nothing, unless a {@link Suite} runs.
 */
final class Customizers implements ContextCustomizerFactory {
    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
            Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
        if (Turns.current() != null) {
            return new OfSeed(SpringFramework.webEnvironment(testClass).isEmbedded());
        }
        if (SharedInstance.hasOnlyChaosTests(testClass)) {
            return new Refusal(testClass);
        }
        return Suite.current().isPresent() ? new SuiteDatabase() : null;
    }

    private record OfSeed(boolean wantsServer) implements ContextCustomizer {
        @Override
        public void customizeContext(
                ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
            new SimulatedDatabase().customizeContext(context, configuration);
            context.getBeanFactory()
                    .addBeanPostProcessor(new MigrationBeans(context.getEnvironment()));
            if (!wantsServer) {
                return;
            }
            if (!(configuration instanceof WebMergedContextConfiguration)) {
                throw new ExtensionConfigurationException("RANDOM_PORT works only with Spring MVC,"
                        + " since a server's sockets are not simulated. Remove webEnvironment, and"
                        + " add @AutoConfigureWebTestClient");
            }
            NoWebServer.install(context);
        }
    }

    /** Stops a context that no seed would use, before it connects to the real database. */
    private record Refusal(Class<?> testClass) implements ContextCustomizer {
        @Override
        public void customizeContext(
                ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
            throw new ExtensionConfigurationException(testClass.getSimpleName()
                    + " would start a context outside the simulation, with the real database. Each"
                    + " seed has its own context: move what"
                    + " needs beans from a static @BeforeAll or @Sql(executionPhase = BEFORE_TEST_CLASS) to"
                    + " @BeforeEach");
        }
    }
}
