/**
 * What chaos tests in JUnit cost.
 *
 * <p>Entry type: {@link io.biplane.bench.tests.TestsBench}.
 *
 * <p>Figures: docs/benchmarks.md.
 */
package io.biplane.bench.tests;
