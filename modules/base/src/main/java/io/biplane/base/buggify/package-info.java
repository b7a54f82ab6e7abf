/**
 * Buggify: named points in product code at which a simulation may do something legal but rare.
 *
 * <p>A cluster that always takes its usual way never shows what its other ways do: logs are cut
 * after thousands of entries, caches are warm, batches travel whole. At a point the code asks
 * {@link io.biplane.base.buggify.Buggify#at}; where that says yes it takes another way that it
 * might have taken anyway, and that keeps every promise.
 *
 * <p>Entry types: {@link io.biplane.base.buggify.BuggifyPoint} lists all points,
 * {@link io.biplane.base.buggify.Buggify} holds which are active in a run and counts them.
 *
 * <p>Invariants: outside a simulation, and in one that has no active points, nothing is drawn and
 * every answer is no; each point draws from a stream of its own, so that leaving one out leaves the
 * others as they are.
 *
 * <p>Leaves out: faults. What breaks a machine, a disk or a link is a step of a scenario.
 *
 * <p>Thread and time: the points of a simulation are active on its thread while it runs; no time.
 *
 * <p>Source: FoundationDB's {@code BUGGIFY}, {@code flow/include/flow/Buggify.h}; Zhou et al.,
 * "FoundationDB: A Distributed Unbundled Transactional Key Value Store", SIGMOD 2021, section 4.
 */
package io.biplane.base.buggify;
