package io.biplane.spring;

import io.biplane.junit.instance.Framework;

import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.junit.jupiter.SpringExtension;

import java.util.List;
import java.util.Optional;

/** Gives each seed its own application context. */
public final class SpringFramework implements Framework {
    @Override
    public Class<? extends Extension> extension() {
        return SpringExtension.class;
    }

    @Override
    public Optional<String> problem(Class<?> testClass) {
        return Optional.ofNullable(TestContextAnnotationUtils.findMergedAnnotation(
                        testClass, SpringBootTest.class))
                .map(SpringBootTest::webEnvironment)
                .filter(SpringBootTest.WebEnvironment::isEmbedded)
                .map(web -> "webEnvironment = " + web + " starts a real web server, whose sockets"
                        + " are not simulated. Remove webEnvironment, add @AutoConfigureMockMvc, and"
                        + " send requests with MockMvc");
    }

    @Override
    public void begin(ExtensionContext seed, List<Class<?>> classes) throws Exception {
        SeedContexts contexts = new SeedContexts();
        // SpringExtension looks here for the manager of a class, before it creates one.
        Store store = seed.getRoot().getStore(Namespace.create(SpringExtension.class));
        store.put(SeedContexts.class, contexts);
        for (Class<?> type : classes) {
            TestContextManager manager = contexts.manager(type);
            store.put(type, manager);
            manager.beforeTestClass();
        }
    }
}
