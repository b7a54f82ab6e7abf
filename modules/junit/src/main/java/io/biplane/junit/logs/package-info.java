/**
 * How loud simulated nodes are in a test.
 *
 * <p>Entry type: {@link io.biplane.junit.logs.QuietLogs}, within which a test's runs take place.
 *
 * <p>Left out: the logs of nodes in reports, which take every line that a logger's level lets pass.
 */
package io.biplane.junit.logs;
