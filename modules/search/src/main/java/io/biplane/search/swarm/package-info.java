/**
 * The engine of {@code biplane swarm}: it orders runs, spreads them over threads and remote
 * workers, and keeps the journal and the seed corpus.
 *
 * <p>Entry type: {@link io.biplane.search.swarm.Workers}. Workers are threads, and budgets are
 * wall-clock time.
 */
package io.biplane.search.swarm;
