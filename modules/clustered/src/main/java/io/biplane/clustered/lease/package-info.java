/**
 * Who makes which run of a swarm: {@link io.biplane.clustered.lease.Leases}. Who was given which
 * outlasts the process in an {@link io.biplane.clustered.lease.AttemptLog}.
 */
package io.biplane.clustered.lease;
