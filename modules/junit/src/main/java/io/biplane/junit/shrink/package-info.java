/**
 * What of a failing test's run is enough for it to fail: which of the steps, which of the clients'
 * operations, until when.
 *
 * <p>Entry types: {@link io.biplane.junit.shrink.Part} names some of a run, as text that fits a
 * command line; {@link io.biplane.junit.shrink.Shrinker} looks for the smallest that still fails.
 *
 * <p>The test's own code runs as it is: a step that it begins and that is left out is over at once,
 * and what it asks of a clock after the part's end ends it. What is left out is numbered and drawn
 * all the same, so that the rest stays what it is.
 *
 * <p>Left out: the statements that a test sends itself, and the times it waits.
 */
package io.biplane.junit.shrink;
