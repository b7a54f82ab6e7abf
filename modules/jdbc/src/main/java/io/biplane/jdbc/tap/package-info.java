/**
 * Follows the PostgreSQL protocol on an application's connections, to log statements and to inject
 * faults at them.
 *
 * <p>Entry type: {@link io.biplane.jdbc.tap.Taps}. Only the application thread that has the turn
 * may use these classes.
 */
@NullMarked
package io.biplane.jdbc.tap;

import org.jspecify.annotations.NullMarked;
