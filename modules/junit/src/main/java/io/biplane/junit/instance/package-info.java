/**
 * Instances of a test class: one of its own for each seed, in place of the one that JUnit has made.
 *
 * <p>Entry type: {@link io.biplane.junit.instance.TestBody}.
 *
 * <p>Left out: extensions that prepare an instance, such as Mockito's; they see JUnit's alone.
 */
package io.biplane.junit.instance;
