/**
 * Work on whole spans and their history, for jobs: export, ingest, clear, protect and fingerprint.
 *
 * <p>Entry type: {@link io.biplane.sqlserver.bulk.BulkKv}.
 *
 * <p>Invariant: callers name spans, never ranges. Each page is atomic and may be repeated; a whole
 * span is not atomic.
 *
 * <p>Left out: pages in parallel, and rate limits.
 *
 * <p>Thread and time: promises complete in the actor that owns the connection, in virtual time.
 *
 * <p>Source: CockroachDB's {@code bulk} and {@code protectedts} packages.
 */
@NullMarked
package io.biplane.sqlserver.bulk;

import org.jspecify.annotations.NullMarked;
