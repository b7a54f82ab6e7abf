package io.biplane.junit;

import io.biplane.junit.instance.OwnLifecycle;

import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;

import java.util.List;

/** All seeds of a test as one invocation. */
record SearchInvocation(Search search) implements TestTemplateInvocationContext {
    @Override
    public String getDisplayName(int invocationIndex) {
        return "seeds " + search.plan().firstSeed() + " to " + search.plan().lastSeed();
    }

    @Override
    public List<Extension> getAdditionalExtensions() {
        return List.of(new OwnLifecycle(search::run));
    }
}
