package io.biplane.spring;

import io.biplane.junit.instance.Framework;

import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ParameterContext;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.test.annotation.Rollback;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.junit.jupiter.SpringExtension;
import org.springframework.util.ReflectionUtils;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Gives each seed its own application context. */
public final class SpringFramework implements Framework {
    private static final Pattern PORT = Pattern.compile("local\\.(server|management)\\.port");
    private static final String TRANSACTIONAL =
            "org.springframework.transaction.annotation.Transactional";

    @Override
    public Class<? extends Extension> extension() {
        return SpringExtension.class;
    }

    @Override
    public Optional<String> problem(Class<?> testClass) {
        WebEnvironment web = webEnvironment(testClass);
        if (web == WebEnvironment.DEFINED_PORT || web.isEmbedded() && asksForPort(testClass)) {
            return Optional.of((web == WebEnvironment.DEFINED_PORT ? web : "@LocalServerPort")
                    + " needs a real web server, whose sockets are not simulated. Use RANDOM_PORT,"
                    + " and send requests to relative URLs with an injected TestRestTemplate,"
                    + " RestTestClient or WebTestClient");
        }
        return Optional.empty();
    }

    static WebEnvironment webEnvironment(Class<?> testClass) {
        SpringBootTest test =
                TestContextAnnotationUtils.findMergedAnnotation(testClass, SpringBootTest.class);
        return test == null ? WebEnvironment.NONE : test.webEnvironment();
    }

    private static boolean asksForPort(Class<?> testClass) {
        List<AnnotatedElement> elements = new ArrayList<>();
        for (Class<?> type = testClass; type != null; type = type.getEnclosingClass()) {
            ReflectionUtils.doWithFields(type, elements::add);
            ReflectionUtils.doWithMethods(
                    type, method -> elements.addAll(List.of(method.getParameters())));
            Stream.of(type.getDeclaredConstructors())
                    .forEach(one -> elements.addAll(List.of(one.getParameters())));
            if (Modifier.isStatic(type.getModifiers())) {
                break;
            }
        }
        return elements.stream()
                .map(element -> AnnotatedElementUtils.findMergedAnnotation(element, Value.class))
                .anyMatch(value -> value != null && PORT.matcher(value.value()).find());
    }

    @Override
    public boolean resolves(ParameterContext parameter, ExtensionContext context) {
        return new SpringExtension().supportsParameter(parameter, context);
    }

    @Override
    public Optional<String> whyNothingCommits(ExtensionContext test) {
        List<MergedAnnotations> places = Stream.<AnnotatedElement>of(
                        test.getRequiredTestMethod(), test.getRequiredTestClass())
                .map(place -> MergedAnnotations.search(SearchStrategy.TYPE_HIERARCHY)
                        .withEnclosingClasses(TestContextAnnotationUtils::searchEnclosingClass)
                        .from(place))
                .toList();
        boolean rollsBack = nearest(places, TRANSACTIONAL, "propagation")
                        .filter(kind -> !List.of("NOT_SUPPORTED", "NEVER").contains(kind))
                        .isPresent()
                && !nearest(places, Rollback.class.getName(), "value").equals(Optional.of("false"));
        return Optional.of(
                        "@Transactional rolls back all that this test writes, so no commit can be"
                                + " struck. Add @Transactional(propagation = NOT_SUPPORTED) to the test")
                .filter(_ -> rollsBack);
    }

    private static Optional<String> nearest(
            List<MergedAnnotations> places, String annotation, String attribute) {
        return places.stream()
                .flatMap(place -> place.get(annotation).getValue(attribute).stream())
                .map(String::valueOf)
                .findFirst();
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
