/**
 * Strikes every commit of tests that run in real time, whatever their language. The points and the
 * judgement are those of {@link io.biplane.testbed.strike}.
 *
 * <p>Entry type: {@link io.biplane.gateway.strike.Campaign}, which chooses the repetitions and sums
 * them up. Its caller knows how to run a test again from the same rows.
 *
 * <p>Runs in real time do not repeat exactly, so a finding counts only if it occurs twice.
 */
@NullMarked
package io.biplane.gateway.strike;

import org.jspecify.annotations.NullMarked;
