/**
 * One Raft group under a hostile network, disk and operator: a minute of it costs milliseconds, so
 * that a search meets what a whole cluster meets once a night.
 *
 * <p>Entry type: {@link io.biplane.bench.storm.Storm}, which this module's tests and {@code biplane
 * mutants} run. Some storms of the tests have {@code SlowLinks} and {@code AimedCrashes}.
 *
 * <p>Invariants: all of {@code io.biplane.raft.invariant} are on; no two leaders count on leases at
 * a time; no read is stale; a group that is left alone gets on. A seed gives the same run every
 * time.
 *
 * <p>Leaves out what the group serves: rows, requests and leases on them.
 *
 * <p>Thread and time: one thread, virtual time.
 */
package io.biplane.bench.storm;
