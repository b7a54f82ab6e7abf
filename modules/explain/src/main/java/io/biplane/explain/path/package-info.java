/**
 * Follows operations through the layers.
 *
 * <p>Entry type: {@link io.biplane.explain.path.PathRecorder}, which the trace tells of every stage
 * a request reaches, as the layers report them through {@code HostServices.reached}. A batch is
 * known by its transaction id, a log write by its proposals, a part of a query on another node by
 * its flow; each names the request it belongs to, so that the requests of an operation are a tree
 * ({@link io.biplane.explain.path.Way}). {@link io.biplane.explain.path.Losses} keeps what the
 * network lost meanwhile.
 *
 * <p>A stage that this package has no rule for is reported by its name and its target, so the
 * switches over stages have a default.
 *
 * <p>Invariants: only looks, on the simulation's thread; the run is the same without it. Of the
 * operations due in a tenth of a second only the slowest of a load is kept. An operation whose
 * requests go several ways at once is where the one is that ends last; one that waits for a latch
 * is where its holder is.
 *
 * <p>Left out: lookups of ranges, which several requests may share; why something took long
 * (package {@code cause}).
 *
 * <p>Source: CockroachDB's tracing, where a request carries its span's id to the next node.
 */
package io.biplane.explain.path;
