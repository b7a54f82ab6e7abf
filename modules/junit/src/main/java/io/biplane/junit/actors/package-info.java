/**
 * What the failure of a test with its own actors is told by: the messages they took, with every
 * draw of the run as mild as the failure allows.
 *
 * <p>Entry types: {@link io.biplane.junit.actors.MessageLog},
 * {@link io.biplane.junit.actors.MildestDraws}; {@link io.biplane.junit.actors.SetEvents} for
 * events of such a test that never come.
 *
 * <p>Left out: tests with clusters, whose reports show more.
 */
package io.biplane.junit.actors;
