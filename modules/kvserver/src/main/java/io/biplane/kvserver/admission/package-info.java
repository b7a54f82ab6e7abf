/**
 * Protects a node from overload, and its tenants from each other.
 *
 * <pre>
 *   batch --&gt; TenantRateLimiter --&gt; AdmissionControl --&gt; replica
 *   task of a session, flow or job --&gt; AdmissionControl --&gt; core
 * </pre>
 *
 * <p>{@link io.biplane.kvserver.admission.WorkPriority} classifies a batch. Raft and store liveness
 * messages never pass the kv-server, so they never wait here.
 *
 * <p>Left out: store tokens, tenant weights, elastic CPU tokens and epoch-LIFO.
 *
 * <p>Sources: docs/reference/cockroachdb-virtual-clusters.md §11; CockroachDB
 * {@code util/admission} and {@code kvserver/tenantrate}.
 */
@NullMarked
package io.biplane.kvserver.admission;

import org.jspecify.annotations.NullMarked;
