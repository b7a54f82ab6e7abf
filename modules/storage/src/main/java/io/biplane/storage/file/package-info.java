/**
 * A node's disk on a real machine: files that are forced, so that what was acknowledged survives
 * the machine and not the process alone.
 *
 * <p>Entry type: {@link io.biplane.storage.file.FileDisk}, the port
 * {@code io.biplane.kernel.host.Disk} over a directory. {@link io.biplane.storage.file.FileTrees}
 * deletes folders for all modules.
 *
 * <p>Left out: who may open a directory (the stores' locks see to that), and devices that lie about
 * having written.
 *
 * <p>Invariants: every change of a disk's file goes through
 * {@link io.biplane.storage.file.FileCalls}; a file that is replaced is whole at any instant; a
 * sync that has failed makes nothing durable.
 *
 * <p>Thread and time: see each type; no time.
 *
 * <p>Sources: fsync(2); Pillai et al., "All File Systems Are Not Created Equal" (OSDI 2014).
 */
package io.biplane.storage.file;
