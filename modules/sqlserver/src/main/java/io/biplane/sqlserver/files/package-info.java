/**
 * Requests for files outside the key-value store, which a SQL server sends to its node.
 *
 * <p>Entry type: {@link io.biplane.sqlserver.files.FileRequest}. The node serves it from the object
 * store or from a node's external I/O folder.
 *
 * <p>Invariant: a request holds no credentials, so neither does a trace of it.
 *
 * <p>Left out: streaming. A file is read and written whole.
 *
 * <p>Thread and time: immutable values.
 *
 * <p>Source: CockroachDB {@code blobs.BlobClient}.
 */
@NullMarked
package io.biplane.sqlserver.files;

import org.jspecify.annotations.NullMarked;
