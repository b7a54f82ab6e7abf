/**
 * Observes jobs, and checks that restores equal their sources.
 *
 * <p>Entry types: {@link io.biplane.testbed.backup.RestoreCheck} and
 * {@link io.biplane.testbed.backup.JobWatch}.
 *
 * <p>Invariant: the expected rows come from the source's stores. No backup file is read and no
 * request is sent, so a bug in export or ingest cannot hide itself.
 *
 * <p>Left out: users, zones and settings are not compared.
 *
 * <p>Thread and time: control, between the simulation's events.
 *
 * <p>Source: CockroachDB's backup tests, which compare fingerprints at the backup's time.
 */
@NullMarked
package io.biplane.testbed.backup;

import org.jspecify.annotations.NullMarked;
