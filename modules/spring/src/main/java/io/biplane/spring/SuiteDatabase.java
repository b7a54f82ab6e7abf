package io.biplane.spring;

import io.biplane.junit.suite.Suite;

import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.sql.DataSource;

/**
 * Points the context of an ordinary test at the {@link Suite}'s cluster. Only data sources of
 * PostgreSQL and CockroachDB are moved, each with its database, user and parameters.
 */
record SuiteDatabase() implements ContextCustomizer {
    static final String URL = "spring.datasource.url";

    /** Slices such as {@code @DataJpaTest} use an embedded database unless it is "none". */
    static final String REPLACE = "spring.test.database.replace";

    private static final String DRIVER = "org.postgresql.Driver";
    private static final Pattern URL_KEY = Pattern.compile("(?i)(?:^|\\.)[^.]*ur[il]$");
    private static final Pattern IN_MEMORY = Pattern.compile("|jdbc:(?:h2|hsqldb|derby):.*");

    @Override
    public void customizeContext(
            ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
        Suite suite = Suite.current().orElseThrow();
        ConfigurableEnvironment environment = context.getEnvironment();
        ComposeDatabases compose = new ComposeDatabases(suite, environment);
        context.getBeanFactory().addBeanPostProcessor(new DatabaseContainers(Optional.of(suite)));
        context.getBeanFactory().addBeanPostProcessor(new UrlsInCode(suite));
        // After the other customizers, which add properties too, and before any is read.
        context.addBeanFactoryPostProcessor(
                (BeanDefinitionRegistryPostProcessor) _ -> override(suite, compose, environment));
        context.addApplicationListener(event -> {
            if (event instanceof ContextRefreshedEvent || event instanceof ApplicationReadyEvent) {
                suite.applicationStarted();
            }
        });
    }

    private static void override(
            Suite suite, ComposeDatabases compose, ConfigurableEnvironment environment) {
        Map<String, Object> properties = new TreeMap<>();
        for (String key : urlKeys(environment)) {
            String url = value(environment, key);
            boolean isReplaced = suite.replacesInMemory()
                    && key.equals(URL)
                    && IN_MEMORY.matcher(url).matches();
            compose.redirect(url)
                    .or(() -> suite.redirect(isReplaced ? "jdbc:postgresql:defaultdb" : url))
                    .ifPresent(moved -> {
                        properties.put(key, moved);
                        String driver =
                                key.substring(0, key.lastIndexOf('.') + 1) + "driver-class-name";
                        if (isReplaced
                                || value(environment, driver).startsWith("org.testcontainers.")) {
                            properties.put(driver, DRIVER);
                        }
                    });
        }
        if (suite.replacesInMemory()
                || properties.containsKey(URL)
                        && isOfTest(environment)
                        && !value(environment, REPLACE).equalsIgnoreCase("any")) {
            properties.put(REPLACE, "none");
        }
        environment.getPropertySources().addFirst(new MapPropertySource("biplane", properties));
    }

    /** Whether a slice would have kept the URL, as it does one of a container. */
    private static boolean isOfTest(ConfigurableEnvironment environment) {
        PropertySource<?> dynamic = environment.getPropertySources().get("Dynamic Test Properties");
        return dynamic != null && dynamic.containsProperty(URL)
                || value(environment, URL).matches("jdbc:(tc|biplane):.*");
    }

    private static List<String> urlKeys(ConfigurableEnvironment environment) {
        return Stream.concat(
                        Stream.of(URL),
                        environment.getPropertySources().stream().flatMap(SuiteDatabase::keys))
                .filter(URL_KEY.asPredicate())
                .distinct()
                .toList();
    }

    private static Stream<String> keys(PropertySource<?> source) {
        return switch (source) {
            case SystemEnvironmentPropertySource variables ->
                Stream.of(variables.getPropertyNames())
                        .map(name -> name.toLowerCase(Locale.ROOT).replace('_', '.'));
            case EnumerablePropertySource<?> listed -> Stream.of(listed.getPropertyNames());
            default -> Stream.empty();
        };
    }

    private static String value(ConfigurableEnvironment environment, String key) {
        try {
            return environment.resolvePlaceholders("${" + key + ":}");
        } catch (RuntimeException ofAContainerThatStartsLater) {
            return "?";
        }
    }

    /** Moves a data source whose URL is no property, before its first connection. */
    private record UrlsInCode(Suite suite) implements BeanPostProcessor {
        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            if (bean instanceof DataSource) {
                BeanWrapper source = PropertyAccessorFactory.forBeanPropertyAccess(bean);
                for (String key : List.of("jdbcUrl", "url")) {
                    if (source.isReadableProperty(key)
                            && source.isWritableProperty(key)
                            && source.getPropertyValue(key) instanceof String url) {
                        suite.redirect(url).ifPresent(moved -> source.setPropertyValue(key, moved));
                    }
                }
            }
            return bean;
        }
    }
}
