/**
 * The real folder of {@code --external-io-dir}, which all nodes of a demo use for
 * {@code nodelocal://}.
 *
 * <p>Entry type: {@link io.biplane.gateway.folder.FolderBoundary}. Requests leave the simulation
 * through the egress and replies enter through the inbox. A replay therefore takes the replies from
 * its recording, and neither reads nor writes a folder.
 *
 * <p>Invariant: no request reaches a file outside the folder, even through a symbolic link.
 *
 * <p>Left out: empty subfolders are not removed.
 *
 * <p>Thread and time: the simulation's thread. Real I/O happens between two stretches of the
 * simulation, so a slow real disk cannot cause a virtual timeout.
 *
 * <p>Source: the flag of {@code cockroach start}.
 */
@NullMarked
package io.biplane.gateway.folder;

import org.jspecify.annotations.NullMarked;
