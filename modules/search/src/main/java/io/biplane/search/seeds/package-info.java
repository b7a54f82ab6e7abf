/**
 * Runs one scenario with many seeds, one task per seed.
 *
 * <p>Entry type: {@link io.biplane.search.seeds.Sweeper}.
 */
package io.biplane.search.seeds;
