package io.biplane.spring;

import io.biplane.junit.SharedInstance;
import io.biplane.junit.start.GlobalExtensions;

import org.junit.platform.launcher.LauncherDiscoveryListener;
import org.junit.platform.launcher.LauncherDiscoveryRequest;

/** Registers {@link SharedInstance} for all tests. */
public final class GlobalExtension implements LauncherDiscoveryListener {
    @Override
    public void launcherDiscoveryStarted(LauncherDiscoveryRequest request) {
        GlobalExtensions.add(SharedInstance.class, request.getConfigurationParameters());
    }
}
