package io.biplane.spring;

import static java.util.Objects.requireNonNull;

import io.biplane.junit.instance.SeedTimes;
import io.biplane.junit.sim.Migrations;

import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.env.Environment;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ReflectionUtils;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Measures the beans whose initialization migrates the database, and switches off those whose
 * writes the cluster has from a copy. They are found by name, since an application has only some of
 * their classes.
 */
final class MigrationBeans implements BeanPostProcessor {
    private static final List<String> HIBERNATE_DDL = List.of(
            "spring.jpa.hibernate.ddl-auto", "spring.jpa.properties.hibernate.hbm2ddl.auto");

    private final Environment environment;

    /** What to do when the bean that is migrating has been initialized, the last first. */
    private final List<Runnable> endings = new ArrayList<>();

    private enum Tool {
        FLYWAY(
                "FlywayMigrationInitializer",
                "migrationStrategy",
                type -> Proxy.newProxyInstance(
                        type.getClassLoader(), new Class<?>[] {type}, (_, _, _) -> null)),
        LIQUIBASE("SpringLiquibase", "shouldRun", _ -> false),
        SCRIPTS("AbstractScriptDatabaseInitializer", "settings", BeanUtils::instantiateClass);

        private final String type;
        private final String field;

        /** From the field's type, a value with which the bean does nothing. */
        @SuppressWarnings("ImmutableEnumChecker")
        private final Function<Class<?>, Object> off;

        Tool(String type, String field, Function<Class<?>, Object> off) {
            this.type = type;
            this.field = field;
            this.off = off;
        }

        static Optional<Tool> of(Object bean) {
            return Stream.<Class<?>>iterate(bean.getClass(), Objects::nonNull, Class::getSuperclass)
                    .flatMap(type -> Stream.of(values())
                            .filter(tool -> tool.type.equals(type.getSimpleName())))
                    .findFirst();
        }

        /** Returns what switches it on again, since a test may call the bean itself. */
        Runnable switchOff(Object bean) {
            Object own = ReflectionTestUtils.getField(bean, field);
            Class<?> fieldType = requireNonNull(ReflectionUtils.findField(bean.getClass(), field))
                    .getType();
            ReflectionTestUtils.setField(bean, field, off.apply(fieldType));
            return () -> ReflectionTestUtils.setField(bean, field, own);
        }

        /** Callbacks may change other beans, which no copy holds. */
        boolean hasCallbacks(Object bean) {
            return switch (this) {
                case FLYWAY -> {
                    Object flyway = requireNonNull(ReflectionTestUtils.getField(bean, "flyway"));
                    Object configuration = call(flyway, "getConfiguration");
                    yield Stream.of("getCallbacks", "getJavaMigrations")
                            .anyMatch(name -> ((Object[]) call(configuration, name)).length > 0);
                }
                case LIQUIBASE ->
                    // Older releases of Liquibase lack the field.
                    ReflectionUtils.findField(bean.getClass(), "customizer") != null
                            && ReflectionTestUtils.getField(bean, "customizer") != null;
                case SCRIPTS -> false;
            };
        }

        private static Object call(Object target, String method) {
            return requireNonNull(ReflectionTestUtils.invokeMethod(target, method));
        }
    }

    MigrationBeans(Environment environment) {
        this.environment = environment;
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        Tool.of(bean).ifPresent(tool -> {
            endings.add(SeedTimes.of(SeedTimes.Phase.MIGRATIONS)::close);
            if (allowsCopy() && !tool.hasCallbacks(bean)) {
                Migrations migrations = Migrations.current();
                endings.add(migrations::end);
                if (!migrations.begin(tool == Tool.SCRIPTS)) {
                    endings.add(tool.switchOff(bean));
                }
            }
        });
        return bean;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (Tool.of(bean).isPresent()) {
            endings.reversed().forEach(Runnable::run);
            endings.clear();
        }
        return bean;
    }

    private boolean allowsCopy() {
        return environment.getProperty("biplane.copy-migrations", Boolean.class, true)
                && HIBERNATE_DDL.stream()
                        .noneMatch(key -> environment.getProperty(key, "").startsWith("create"));
    }
}
