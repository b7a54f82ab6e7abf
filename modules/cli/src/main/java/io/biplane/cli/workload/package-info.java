/**
 * {@code biplane workload}: tables and rows for load tools, put into a cluster that serves the
 * PostgreSQL protocol, such as a running demo.
 *
 * <p>Entry type: {@link io.biplane.cli.workload.WorkloadCommand}.
 *
 * <p>Left out: the load itself, which is the tool's.
 *
 * <p>Thread and time: the command's thread, real time.
 *
 * <p>Sources: {@code cockroach workload init}; pgbench's own initialization (PostgreSQL 15,
 * pgbench.c).
 */
package io.biplane.cli.workload;
