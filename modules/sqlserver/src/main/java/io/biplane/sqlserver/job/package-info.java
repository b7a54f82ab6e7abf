/**
 * Runs a virtual cluster's jobs: work that outlives its statement, its session and its node.
 *
 * <p>Entry types: {@link io.biplane.sqlserver.job.JobType}, which a kind of job implements, and
 * {@link io.biplane.sqlserver.job.JobRegistry}, of which each SQL server has one.
 * {@link io.biplane.sqlserver.job.JobScheduler} starts the jobs of schedules. Statements create
 * jobs through {@link io.biplane.sqlserver.job.Jobs}.
 *
 * <p>Invariants: each attempt increments the run number in the job's row, and writes the row only
 * while that number is unchanged. So an earlier attempt can never checkpoint or finish the job. Its
 * other requests are not fenced, and must be safe to repeat. A virtual cluster without jobs causes
 * no traffic.
 *
 * <p>Left out: work that is distributed over several nodes, and the removal of old rows.
 *
 * <p>Thread and time: the registry runs on the SQL server's actor, and each attempt on an actor of
 * its own.
 *
 * <p>Source: CockroachDB {@code pkg/jobs}.
 */
@NullMarked
package io.biplane.sqlserver.job;

import org.jspecify.annotations.NullMarked;
