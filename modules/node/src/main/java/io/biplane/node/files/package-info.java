/**
 * A node's access to files outside the key-value store: the object store, its own external I/O
 * folder, and the folders of its peers.
 *
 * <p>Entry type: {@link io.biplane.node.files.FileService}. It is started with the first request,
 * so a cluster that uses no files has no events here.
 *
 * <p>Invariants: every request is answered exactly once. A write is answered after it is durable.
 *
 * <p>Left out: the object store is not a host, so network faults do not affect it. It never opens a
 * real connection.
 *
 * <p>Thread and time: one actor per node, in virtual time.
 *
 * <p>Source: CockroachDB {@code blobs.Service} and {@code cloud/nodelocal}.
 */
@NullMarked
package io.biplane.node.files;

import org.jspecify.annotations.NullMarked;
