/**
 * Static methods that rewritten code calls in the place of JDK methods; see
 * {@link io.biplane.jdbc.hook.Replaces}.
 *
 * <p>On an application thread, a hook for a blocking method first waits in virtual time until the
 * method would not block, and then calls it. On any other thread it only calls it.
 */
@NullMarked
package io.biplane.jdbc.hook;

import org.jspecify.annotations.NullMarked;
