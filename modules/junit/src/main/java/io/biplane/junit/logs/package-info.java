/**
 * How loud simulated nodes are in a test.
 *
 * <p>Entry types: {@link io.biplane.junit.logs.QuietLogs}, which Logback finds as a service;
 * {@link io.biplane.junit.logs.NodesOffConsole}, within which a test's clusters run.
 *
 * <p>Left out: the logs of nodes in reports, which take every line that a logger's level lets pass.
 *
 * <p>Decisions: docs/decisions/0271.
 */
package io.biplane.junit.logs;
