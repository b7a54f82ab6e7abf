/**
 * The metrics of a cluster's nodes, under CockroachDB's names.
 * {@link io.biplane.testbed.metrics.MetricRegistry} derives them from the trace, so that it never
 * changes a run. A demo's endpoints and a run's {@code metrics.om} both read it. Its readings are
 * immutable and can go to any thread.
 *
 * <p>Left out: metrics that no mechanism of the simulation stands behind.
 */
@NullMarked
package io.biplane.testbed.metrics;

import org.jspecify.annotations.NullMarked;
