/**
 * Records in a file that only grows: their format, and what a bad one means when the file is opened
 * again.
 *
 * <p>Entry types: {@link io.biplane.kernel.record.RecordFile}, which is a disk's records, and
 * {@link io.biplane.kernel.record.FrameFile} under it, which others may use for a log of their own.
 * Where the bytes lie is behind the port {@link io.biplane.kernel.record.AppendFile}.
 *
 * <p>Left out: what the records mean, compression, and files larger than memory.
 *
 * <p>Invariants: a death at any instant costs nothing that a completed sync covered; of what was
 * not covered a prefix stays; damage within what was covered is told and never read as content.
 *
 * <p>Thread and time: a file belongs to one thread; no time.
 *
 * <p>Sources: Alagappan et al., "Protocol-Aware Recovery for Consensus-Based Storage" (FAST 2018);
 * Pillai et al., "All File Systems Are Not Created Equal" (OSDI 2014) for what may be left of
 * writes that were not synced.
 */
package io.biplane.kernel.record;
