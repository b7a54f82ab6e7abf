/**
 * Follows the PostgreSQL protocol on an application's connections, to log statements and to inject
 * faults at them.
 *
 * <p>Entry type: {@link io.biplane.jdbc.tap.Taps}. One thread at a time may use these classes; in a
 * simulation, it is the application thread that has the turn.
 */
@NullMarked
package io.biplane.jdbc.tap;

import org.jspecify.annotations.NullMarked;
