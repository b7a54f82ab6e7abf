package io.biplane.spring;

import io.biplane.junit.instance.ApplicationDidNotStart;
import io.biplane.junit.instance.SeedTimes;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.BootstrapUtils;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextBootstrapper;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.cache.DefaultCacheAwareContextLoaderDelegate;
import org.springframework.test.context.cache.DefaultContextCache;
import org.springframework.test.context.support.DefaultBootstrapContext;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Loads application contexts into a cache of its own, in place of the one that all tests share. */
final class SeedContexts extends DefaultCacheAwareContextLoaderDelegate implements AutoCloseable {
    private final List<ConfigurableApplicationContext> loaded = new ArrayList<>();

    SeedContexts() {
        super(new DefaultContextCache());
    }

    /** A manager for a test class, whose context is loaded here. */
    TestContextManager manager(Class<?> testClass) {
        TestContextBootstrapper bootstrapper =
                BootstrapUtils.resolveTestContextBootstrapper(testClass);
        bootstrapper.setBootstrapContext(new DefaultBootstrapContext(testClass, this));
        return new TestContextManager(bootstrapper);
    }

    /** Spring's own message is a dump of the configuration, without the cause. */
    @Override
    public ApplicationContext loadContext(MergedContextConfiguration configuration) {
        try {
            return super.loadContext(configuration);
        } catch (IllegalStateException failed) {
            Throwable cause = Objects.requireNonNullElse(failed.getCause(), failed);
            throw new ApplicationDidNotStart(cause);
        }
    }

    @Override
    protected ApplicationContext loadContextInternal(MergedContextConfiguration configuration)
            throws Exception {
        try (var _ = SeedTimes.of(SeedTimes.Phase.CONTEXT)) {
            ApplicationContext context = super.loadContextInternal(configuration);
            loaded.add((ConfigurableApplicationContext) context);
            return context;
        }
    }

    /** Closes children before their parents, and forgets them: JUnit's store outlives the seed. */
    @Override
    public void close() {
        try (var _ = SeedTimes.of(SeedTimes.Phase.CONTEXT)) {
            loaded.reversed().forEach(ConfigurableApplicationContext::close);
        }
        loaded.clear();
        getContextCache().clear();
    }
}
