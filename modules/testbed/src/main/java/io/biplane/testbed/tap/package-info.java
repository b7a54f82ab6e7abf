/**
 * Follows the PostgreSQL protocol on an application's connections, to log statements and to inject
 * faults at them.
 *
 * <p>Entry type: {@link io.biplane.testbed.tap.Taps}. A tap does no I/O, and one thread at a time
 * may use it: the application thread that has the turn, or for real sockets and loads the
 * simulation's.
 */
@NullMarked
package io.biplane.testbed.tap;

import org.jspecify.annotations.NullMarked;
