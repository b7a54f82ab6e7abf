package io.biplane.spring;

import io.biplane.junit.instance.SeedTimes;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;

import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Measures the beans whose initialization migrates the database. */
final class MigrationTime implements BeanPostProcessor {
    private static final Set<String> MIGRATIONS = Set.of(
            "FlywayMigrationInitializer", "SpringLiquibase", "AbstractScriptDatabaseInitializer");

    private SeedTimes.@Nullable Span span;

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (migrates(bean)) {
            span = SeedTimes.of(SeedTimes.Phase.MIGRATIONS);
        }
        return bean;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (span != null && migrates(bean)) {
            span.close();
            span = null;
        }
        return bean;
    }

    private static boolean migrates(Object bean) {
        return Stream.<Class<?>>iterate(bean.getClass(), Objects::nonNull, Class::getSuperclass)
                .anyMatch(type -> MIGRATIONS.contains(type.getSimpleName()));
    }
}
