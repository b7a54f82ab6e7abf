package io.biplane.junit.start;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.extension.Extension;
import org.junit.platform.engine.ConfigurationParameters;

/** Registers an extension for all tests, without an annotation on them. */
@NullMarked
public final class GlobalExtensions {
    private static final String ENABLED = "junit.jupiter.extensions.autodetection.enabled";
    private static final String INCLUDE = "junit.jupiter.extensions.autodetection.include";

    private GlobalExtensions() {}

    /**
     * Turns on Jupiter's detection for an extension that is a service. Other extensions are
     * detected only if the user has asked for that.
     */
    public static void add(
            Class<? extends Extension> extension, ConfigurationParameters parameters) {
        String own = extension.getName();
        if (!parameters.getBoolean(ENABLED).orElse(false)) {
            System.setProperty(ENABLED, "true");
            System.setProperty(INCLUDE, own);
        } else {
            parameters
                    .get(INCLUDE)
                    .filter(included -> !included.contains(own))
                    .ifPresent(included -> System.setProperty(INCLUDE, included + "," + own));
        }
    }
}
