package io.biplane.spring;

import io.biplane.junit.SharedInstance;

import org.junit.platform.engine.ConfigurationParameters;
import org.junit.platform.launcher.LauncherDiscoveryListener;
import org.junit.platform.launcher.LauncherDiscoveryRequest;

/**
 * Turns on Jupiter's detection of extensions for {@link SharedInstance}. Other extensions are
 * detected only if the user has asked for that.
 */
public final class GlobalExtension implements LauncherDiscoveryListener {
    private static final String ENABLED = "junit.jupiter.extensions.autodetection.enabled";
    private static final String INCLUDE = "junit.jupiter.extensions.autodetection.include";

    @Override
    public void launcherDiscoveryStarted(LauncherDiscoveryRequest request) {
        ConfigurationParameters parameters = request.getConfigurationParameters();
        String own = SharedInstance.class.getName();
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
