/**
 * The files of a backup, as bytes.
 *
 * <p>Entry type: {@link io.biplane.recovery.format.FileKind}, which frames and verifies a file.
 *
 * <p>Invariant: a release reads every format that an earlier release wrote. A change to the bytes
 * needs a new format version, and the fixture among the test resources must still restore.
 *
 * <p>Left out: compression and encryption.
 *
 * <p>Thread and time: immutable values and pure functions.
 *
 * <p>Source: our own format, described in docs/reference/backup-reference.md.
 */
@NullMarked
package io.biplane.recovery.format;

import org.jspecify.annotations.NullMarked;
