/**
 * What a SQL server remembers of the statements it ran, until it writes that down.
 *
 * <p>Entry type: {@link io.biplane.sql.statistics.StatementStatistics}, one for each server, told
 * by its sessions. Statements count as the same when they differ in constants, layout and comments
 * alone; {@code io.biplane.sql.parse} makes that fingerprint.
 *
 * <p>Leaves out: statistics of transactions, of latencies and of plans; reading what was written.
 *
 * <p>Thread and time: the server's thread; no clock.
 *
 * <p>Source: CockroachDB {@code pkg/sql/sqlstats}.
 */
package io.biplane.sql.statistics;
