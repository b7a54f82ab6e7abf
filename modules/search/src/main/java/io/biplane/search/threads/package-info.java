/**
 * Threads of the command: how many there are changes how long something takes, and nothing else.
 *
 * <p>Entry types: {@link io.biplane.search.threads.VariantThreads} runs simulations,
 * {@link io.biplane.search.threads.WritingThreads} writes a run's reports. Simulations share
 * nothing, and writers have files of their own.
 *
 * <p>Left out: what is done on them.
 */
package io.biplane.search.threads;
