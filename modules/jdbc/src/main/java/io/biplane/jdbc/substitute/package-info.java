/**
 * Subclasses of JDK classes that the agent puts in the place of their superclass, both at
 * {@code new} and in {@code extends}. Each has all constructors of its superclass.
 *
 * <p>An instance may outlive a run, as in a static field. Each call therefore checks whether its
 * thread is an application thread, and behaves like the superclass if not.
 */
@NullMarked
package io.biplane.jdbc.substitute;

import org.jspecify.annotations.NullMarked;
