/**
 * The one thread on which a seed runs, and what a test must not do with others.
 *
 * <p>Entry type: {@link io.biplane.junit.threads.SeedThread}. A run has a thread of its own, in a
 * thread group that no other run has meanwhile. What it starts is in that group, so that tests
 * which run at the same time are not taken for each other.
 *
 * <p>Left out: daemon threads that stay, which is what the JDK and libraries start at their first
 * use. Calls to a {@link io.biplane.kernel.sim.Simulation} are watched by the kernel, while time
 * passes.
 */
package io.biplane.junit.threads;
