/**
 * External storage: the folders that backups are written to and read from.
 *
 * <p>Entry type: {@link io.biplane.recovery.storage.ExternalStorage}, which is opened from a URI.
 *
 * <p>Invariants: no name reaches a file outside the folder. A parsed URI holds no credentials.
 * Userfiles and external connections are rows of the virtual cluster, so no other can see them.
 *
 * <p>Left out: schemes other than {@code s3}, {@code nodelocal}, {@code userfile} and
 * {@code external}; authentication, so credentials are accepted and ignored; privileges on
 * connections.
 *
 * <p>Thread and time: promises complete on the actor that owns the control context.
 *
 * <p>Source: CockroachDB {@code cloud.ExternalStorage}.
 */
@NullMarked
package io.biplane.recovery.storage;

import org.jspecify.annotations.NullMarked;
