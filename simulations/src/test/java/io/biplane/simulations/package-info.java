/**
 * Chaos suites in Java, written as somebody writes them who uses Biplane.
 *
 * <p>Every test has a cluster of three nodes under load. That nothing acknowledged is lost, and no
 * answer is out of order, is checked for each without a word; what is written here is what else is
 * expected. An ordinary build has the seeds that a test names; {@code -Dbiplane.seeds=200} has
 * more.
 *
 * <p>Left out: what needs a whole scenario file; see the folder {@code scenarios}.
 */
package io.biplane.simulations;
