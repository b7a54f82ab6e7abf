/**
 * Threads of the command: how many there are changes how long something takes, and nothing else.
 *
 * <p>Entry types: {@link io.biplane.search.threads.VariantThreads} runs simulations,
 * {@link io.biplane.search.threads.WritingThreads} writes a run's reports. Simulations share
 * nothing, and writers have files of their own.
 *
 * <p>Left out: what is done on them.
 *
 * <p>Decisions: docs/decisions/0056, docs/decisions/0122.
 */
package io.biplane.search.threads;
