package io.biplane.spring;

import io.biplane.jdbc.thread.Turns;
import io.biplane.jdbc.thread.Waits;
import io.biplane.junit.instance.TestMistake;
import io.biplane.junit.sim.Apps;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTestContextBootstrapper;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.support.DefaultBootstrapContext;
import org.springframework.util.ClassUtils;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/** Runs a Spring Boot application as an instance, with a new context at each start. */
public final class SpringApp {
    /** Both would keep a dead instance's context in a static field. */
    private static final List<String> DEFAULTS = List.of(
            "spring.main.register-shutdown-hook=false",
            "management.metrics.use-global-registry=false");

    private static final String JPA = "jakarta.persistence.EntityManagerFactory";

    private SpringApp() {}

    /**
     * A factory for {@link Apps#start}: {@code apps.start("a", SpringApp.of(Shop.class,
     * "shop.node=a"))}. The context's data sources connect to the simulated cluster, from the
     * instance's machine. It starts no web server.
     *
     * @param type the application's class, or one with {@link SpringBootTest} and annotations such
     *     as {@code @AutoConfigureMockMvc}
     * @param properties each as {@code key=value}
     */
    public static Apps.Factory<ConfigurableApplicationContext> of(
            Class<?> type, String... properties) {
        new SpringFramework().problem(type).ifPresent(problem -> {
            throw new TestMistake(type.getSimpleName() + ": " + problem);
        });
        return _ -> {
            var context = (ConfigurableApplicationContext) new SeedContexts()
                    .loadContext(new Bootstrapper(type, List.of(properties))
                            .buildMergedContextConfiguration());
            releaseAfterTheRun(context);
            return context;
        };
    }

    /**
     * The context of a dead instance is never closed, and Hibernate keeps each open session factory
     * in a static field. A thread of the instance closes these when it unwinds at the run's end.
     */
    private static void releaseAfterTheRun(ConfigurableApplicationContext context) {
        context.getBeansOfType(AutoCloseable.class, false, false).values().stream()
                .filter(bean -> ClassUtils.getAllInterfacesAsSet(bean).stream()
                        .anyMatch(type -> type.getName().equals(JPA)))
                .forEach(factory -> Objects.requireNonNull(Turns.current())
                        .spawn("release", new FutureTask<>(() -> {
                            try (factory) {
                                return Waits.uninterruptibly(
                                        "the end of the run", () -> false, Waits.FOREVER);
                            }
                        })));
    }

    /** Stands for the test class of an application that is given without one. */
    @SpringBootTest
    private static final class Plain {}

    private static final class Bootstrapper extends SpringBootTestContextBootstrapper {
        private final Class<?> type;
        private final List<String> properties;

        Bootstrapper(Class<?> type, List<String> properties) {
            this.type = type;
            this.properties = properties;
            boolean isTest = TestContextAnnotationUtils.hasAnnotation(type, SpringBootTest.class);
            setBootstrapContext(
                    new DefaultBootstrapContext(isTest ? type : Plain.class, new SeedContexts()));
        }

        @Override
        protected Class<?> @Nullable [] getClasses(Class<?> testClass) {
            return testClass == Plain.class ? new Class<?>[] {type} : super.getClasses(testClass);
        }

        @Override
        protected String[] getProperties(Class<?> testClass) {
            return Stream.of(
                            DEFAULTS,
                            List.of(Objects.requireNonNull(super.getProperties(testClass))),
                            properties)
                    .flatMap(List::stream)
                    .toArray(String[]::new);
        }
    }
}
