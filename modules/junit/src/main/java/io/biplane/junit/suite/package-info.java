/**
 * Runs a project's ordinary tests against one simulated cluster in real time, if the property
 * {@code biplane} asks for it. The tests keep their threads, sockets and lifecycle.
 *
 * <pre>
 * SuiteListener ──► Suite ──► ServedCluster     biplane=on
 *       └──► ClassRun ──► Campaign ──► Rerun    biplane=every-commit
 * </pre>
 *
 * <p>{@link io.biplane.junit.suite.Suite} is the entry for frameworks and containers. JUnit finds
 * the listener and the extension as services; without the property they do nothing.
 */
@NullMarked
package io.biplane.junit.suite;

import org.jspecify.annotations.NullMarked;
