package io.biplane.spring;

import io.biplane.jdbc.socket.Redirect;
import io.biplane.junit.sim.Database;
import io.biplane.junit.sim.Injected;

import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Points a seed's context at the simulated cluster. The pool and its settings remain the
 * application's own.
 */
record SimulatedDatabase() implements ContextCustomizer {
    private static final String DRIVER = "org.postgresql.Driver";

    /** Prefixes of those that connect on their own if they have a URL or a user. */
    private static final List<String> MIGRATIONS = List.of("spring.flyway", "spring.liquibase");

    @Override
    public void customizeContext(
            ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
        String url = ((Database) Injected.of(Database.class)).url();
        // For data sources that the application configures in other ways than these properties.
        Redirect.allTo(url);
        // After the other customizers, which add properties too, and before any is read.
        context.addBeanFactoryPostProcessor(
                (BeanDefinitionRegistryPostProcessor) _ -> override(context.getEnvironment(), url));
    }

    private static void override(ConfigurableEnvironment environment, String url) {
        Map<String, Object> properties = new TreeMap<>();
        connect(properties, environment, "spring.datasource", "username", url);
        for (String prefix : MIGRATIONS) {
            if (environment.containsProperty(prefix + ".url")
                    || environment.containsProperty(prefix + ".user")) {
                connect(properties, environment, prefix, "user", url);
            }
        }
        // Slices such as @DataJpaTest would use an embedded database.
        properties.put("spring.test.database.replace", "none");
        environment.getPropertySources().addFirst(new MapPropertySource("biplane", properties));
    }

    private static void connect(
            Map<String, Object> properties,
            ConfigurableEnvironment environment,
            String prefix,
            String userKey,
            String url) {
        String own = environment.resolvePlaceholders("${" + prefix + ".url:}");
        // Parameters such as socketTimeout decide what a fault does. Of two, the later one counts.
        String parameters = own.startsWith("jdbc:postgresql:") && own.contains("?")
                ? own.substring(own.indexOf('?') + 1) + "&"
                : "";
        properties.put(prefix + ".url", url.replace("?", "?" + parameters));
        properties.put(prefix + "." + userKey, "root");
        properties.put(prefix + ".password", "");
        properties.put(prefix + ".driver-class-name", DRIVER);
    }
}
