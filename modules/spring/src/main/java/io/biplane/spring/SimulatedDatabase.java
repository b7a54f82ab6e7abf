package io.biplane.spring;

import io.biplane.jdbc.socket.DataSourceUrl;
import io.biplane.jdbc.socket.Redirect;
import io.biplane.junit.sim.Database;
import io.biplane.junit.sim.Injected;
import io.biplane.junit.sim.RunningTest;

import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

import javax.sql.DataSource;

/**
 * Points a seed's context at the simulated cluster. Each data source keeps its pool, driver,
 * database, user and parameters.
 */
record SimulatedDatabase() implements ContextCustomizer {
    /** It is never resolved: {@link Redirect} gives each connection a simulated socket. */
    static final String HOST = "biplane.invalid";

    static final int PORT = 26257;

    private static final String AUTHORITY = HOST + ":" + PORT;
    private static final String PRIMARY = "spring.datasource";

    /** Prefixes of those that connect on their own if they have a URL or a user. */
    private static final List<String> MIGRATIONS = List.of("spring.flyway", "spring.liquibase");

    @Override
    public void customizeContext(
            ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
        Redirect.allTo(((Database) Injected.of(Database.class)).url());
        context.getBeanFactory().addBeanPostProcessor(new DatabaseContainers(Optional.empty()));
        // After the other customizers, which add properties too, and before any is read.
        context.addBeanFactoryPostProcessor(
                (BeanDefinitionRegistryPostProcessor) _ -> override(context.getEnvironment()));
        context.addApplicationListener(event -> {
            if (event instanceof ContextRefreshedEvent) {
                RunningTest.applicationStarted(() -> primaryDatabase(context));
            }
        });
    }

    /** Only a connection can tell, since pools and proxies wrap data sources in any way. */
    private static Optional<String> primaryDatabase(ConfigurableApplicationContext context) {
        DataSource primary = context.getBeanProvider(DataSource.class).getIfUnique();
        try (Connection connection = primary == null ? null : primary.getConnection()) {
            return Optional.ofNullable(connection == null ? null : connection.getCatalog());
        } catch (SQLException | IllegalStateException unusable) {
            // Such as a routing data source without a key. The application meets a real failure
            // too.
            return Optional.empty();
        }
    }

    private static void override(ConfigurableEnvironment environment) {
        Map<String, Object> properties = new TreeMap<>();
        String url = connect(
                properties,
                environment,
                PRIMARY,
                "username",
                "jdbc:postgresql://" + AUTHORITY + "/defaultdb");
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

    /**
     * Adds the properties of one data source, and returns its URL.
     *
     * @param otherwise replaces a URL that is missing or names another kind of database
     */
    private static String connect(
            Map<String, Object> properties,
            ConfigurableEnvironment environment,
            String prefix,
            String userKey,
            String otherwise) {
        String own = environment.resolvePlaceholders("${" + prefix + ".url:}");
        Optional<String> kept = DataSourceUrl.at(own, AUTHORITY);
        String url = kept.orElse(otherwise);
        properties.put(prefix + ".url", url);
        boolean isWrapped = !url.startsWith("jdbc:postgresql:");
        String driver = resolved(environment, prefix + ".driver-class-name");
        if (!isWrapped && (kept.isEmpty() || driver.startsWith("org.testcontainers."))) {
            properties.put(prefix + ".driver-class-name", "org.postgresql.Driver");
        }
        if (resolved(environment, prefix + "." + userKey).isEmpty()) {
            properties.put(prefix + "." + userKey, "root");
        }
        properties.put(prefix + ".password", resolved(environment, prefix + ".password"));
        return url;
    }

    /** Empty if the value is missing, or needs a variable that only production has. */
    private static String resolved(ConfigurableEnvironment environment, String key) {
        String value = environment.resolvePlaceholders("${" + key + ":}");
        return value.contains("${") ? "" : value;
    }
}
