/**
 * What can be told about a test from its byte code, before it runs.
 *
 * <p>Entry type: {@link io.biplane.junit.bytecode.RealTimeUse}. A call of a method that may be
 * overridden goes to each class of which the code that is reached makes an instance; only where
 * there is none, to the class that the call names. Of such an instance, all that a library may call
 * is reached too. This is rapid type analysis (Bacon and Sweeney, OOPSLA 1996).
 *
 * <p>{@link io.biplane.junit.bytecode.WrittenElements} tells what is written in an annotation from
 * its defaults.
 *
 * <p>Left out: jars other than the test's own, Biplane itself, and calls by reflection.
 */
package io.biplane.junit.bytecode;
