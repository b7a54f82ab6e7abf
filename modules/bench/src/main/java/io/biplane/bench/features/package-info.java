/**
 * Times each feature through the command that users type, on a small input and on one ten times
 * larger. A cost that grows faster than its input shows as a ratio above ten.
 *
 * <p>Entry type: {@code FeaturesBench}. A new feature adds a constant to {@code Feature}.
 *
 * <p>Left out: the start of the JVM, and the CPU time of {@code psql}.
 *
 * <p>Thread and time: commands run in this process, one after another. Times are the CPU time of
 * all its threads.
 */
@NullMarked
package io.biplane.bench.features;

import org.jspecify.annotations.NullMarked;
