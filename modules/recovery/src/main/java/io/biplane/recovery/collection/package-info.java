/**
 * A collection: the folder of external storage that holds full backups and their incrementals.
 *
 * <p>Entry type: {@link io.biplane.recovery.collection.BackupCollection}. A
 * {@link io.biplane.recovery.collection.Chain} is a full backup with the incrementals that lead to
 * one time.
 *
 * <p>Invariants: no two jobs write to one folder, even from clusters with the same clock and ids.
 * Only the file {@code LATEST} ever changes.
 *
 * <p>Thread and time: the actor that opened the storage.
 *
 * <p>Source: the layout follows CockroachDB's "Backup collections".
 */
@NullMarked
package io.biplane.recovery.collection;

import org.jspecify.annotations.NullMarked;
