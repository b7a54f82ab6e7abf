/**
 * The engine of {@code run --seeds}, {@code sweep} and {@code swarm}: it orders runs, spreads them
 * over threads and remote workers, and keeps a swarm's journal and the seed corpus.
 *
 * <p>Entry type: {@link io.biplane.search.swarm.Driver}. Workers are threads, and budgets are
 * wall-clock time.
 */
package io.biplane.search.swarm;
