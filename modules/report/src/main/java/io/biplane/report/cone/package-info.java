/**
 * What led to something, drawn: {@link io.biplane.runner.cone.SpaceTime} as a picture in a page of
 * its own, and as text for terminals.
 *
 * <p>Entry types: {@link io.biplane.report.cone.ConePage}, {@link io.biplane.report.cone.ConeText}.
 * Lanes stand side by side, time runs downwards, messages are arrows: the space-time diagrams of L.
 * Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System" (1978), as ShiViz
 * draws them.
 *
 * <p>Invariants: equal input gives equal bytes. Each message begins in a row of its own, so that no
 * two labels lie on each other; the height says the order, and the times beside it how long it was.
 *
 * <p>Left out: choosing what is drawn (package {@code cone} of the test bed). Runs on the caller's
 * thread.
 */
package io.biplane.report.cone;
