/**
 * What a store's process has in memory, and so what reads cost.
 *
 * <p>Entry type: {@link io.biplane.storage.cache.BlockCache}. The engine tells it of each key that
 * is read; it says how many bytes the device would have had to read.
 *
 * <p>Left out: the levels of a log-structured store (one read is one block, not one a level), bloom
 * filters, compression, the page cache of the operating system, and flushes of the memtable.
 *
 * <p>Invariants: the cache holds no data and changes no result; it holds at most its size, or one
 * block.
 *
 * <p>Thread and time: one cache is used by the one thread of its engine; it has no time.
 *
 * <p>Sources: CockroachDB's {@code --cache} and the block size of {@code pkg/storage}.
 */
package io.biplane.storage.cache;
