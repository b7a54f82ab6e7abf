/**
 * A cluster for a team's existing tests: in real time, behind loopback ports, and without
 * passwords. Unlike a {@linkplain io.biplane.gateway.live session}, it has no console and no
 * recording, so other threads may read and change it through
 * {@link io.biplane.gateway.served.ServedCluster#call}.
 *
 * <p>Thread and time: a thread for the simulation, whose clocks follow the machine's, and one for
 * sockets. Neither keeps the JVM alive.
 */
@NullMarked
package io.biplane.gateway.served;

import org.jspecify.annotations.NullMarked;
