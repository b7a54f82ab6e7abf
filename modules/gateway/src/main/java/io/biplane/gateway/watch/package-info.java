/**
 * What a session measures for the console and for lessons: traffic, probes, faults, SQL activity
 * and replication lag.
 *
 * <p>Entry type: {@link io.biplane.gateway.watch.SessionWatch}.
 *
 * <p>Invariant: reading a value changes nothing. Only the probes act on the simulation, and they
 * start with a load, in a live session and in its replay alike.
 *
 * <p>Thread and time: the simulation's thread; virtual time since the session's zero. Virtual
 * clusters have their full names, such as {@code demoapp} or {@code primary.demoapp}.
 */
@NullMarked
package io.biplane.gateway.watch;

import org.jspecify.annotations.NullMarked;
