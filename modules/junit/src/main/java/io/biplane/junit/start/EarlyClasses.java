package io.biplane.junit.start;

import io.biplane.kernel.akka.InlineStages;

import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.discovery.ClassSelector;
import org.junit.platform.engine.discovery.MethodSelector;
import org.junit.platform.launcher.LauncherDiscoveryListener;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestPlan;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Loads the classes that a first simulation needs on a second processor, while JUnit and the first
 * test begin on another. A class is loaded, checked and linked once, by whoever asks first; no code
 * of it runs here, so that nothing begins in another order than without.
 *
 * <p>None is loaded where no {@code @BiplaneTest} is wanted, or on a single processor.
 */
public final class EarlyClasses implements LauncherDiscoveryListener, TestExecutionListener {
    /**
     * The names in the order in which a small test needs them, with {@link #NEVER_RUN} behind those
     * of which no code runs; held by EarlyClassesTest.
     */
    static final String NAMES = "classes.txt";

    /** Such a class is loaded because another one mentions it: to check and link it is in vain. */
    static final String NEVER_RUN = " -";

    private static final TestTag BIPLANE = TestTag.create("biplane");

    /** How the byte code of a class names the annotation. */
    private static final String DESCRIPTOR = "Lio/biplane/junit/BiplaneTest;";

    private static final AtomicBoolean HAS_BEGUN = new AtomicBoolean();

    /** The earliest moment: builds and development tools name the classes that they want. */
    @Override
    public void launcherDiscoveryStarted(LauncherDiscoveryRequest request) {
        prepareAsks();
        if (request.getSelectorsByType(ClassSelector.class).stream()
                        .anyMatch(wanted -> isOurs(wanted.getClassName()))
                || request.getSelectorsByType(MethodSelector.class).stream()
                        .anyMatch(wanted -> isOurs(wanted.getClassName()))) {
            begin();
        }
    }

    /**
     * Whatever is wanted now: a build may hand over one class after the other, and an ordinary test
     * that asks an actor would leave simulations Akka's own stages.
     */
    private static void prepareAsks() {
        try {
            InlineStages.areInPlace();
        } catch (LinkageError otherVersion) {
            // Told by the first simulation; other tests have no use for it.
        }
    }

    /** Where whole packages are wanted, what is in them is known now. */
    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        if (plan.countTestIdentifiers(test -> test.getTags().contains(BIPLANE)) > 0) {
            begin();
        }
    }

    /** Without loading the class, which is JUnit's to do. */
    private static boolean isOurs(String className) {
        String file = className.replace('.', '/') + ".class";
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        try (InputStream in = loader == null ? null : loader.getResourceAsStream(file)) {
            return in != null
                    && new String(in.readAllBytes(), StandardCharsets.ISO_8859_1)
                            .contains(DESCRIPTOR);
        } catch (IOException unreadable) {
            return false;
        }
    }

    private static void begin() {
        if (Runtime.getRuntime().availableProcessors() > 1 && !HAS_BEGUN.getAndSet(true)) {
            Thread thread = new Thread(EarlyClasses::load, "biplane-early-classes");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private static void load() {
        ClassLoader loader = EarlyClasses.class.getClassLoader();
        for (String line : names()) {
            try {
                if (line.endsWith(NEVER_RUN)) {
                    String name = line.substring(0, line.length() - NEVER_RUN.length());
                    Class.forName(name, false, loader);
                } else {
                    // Asking a class for its constructors links it, and does not initialize it.
                    var _ = Class.forName(line, false, loader).getDeclaredConstructors();
                }
            } catch (ClassNotFoundException | LinkageError otherVersion) {
                // Of a library that the project has in another version: loaded when it is needed.
            }
        }
    }

    static List<String> names() {
        try (InputStream in = EarlyClasses.class.getResourceAsStream(NAMES)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
