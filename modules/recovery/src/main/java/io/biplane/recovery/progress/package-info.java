/**
 * How a job works through a list of spans and resumes after an interruption.
 *
 * <p>Entry type: {@link io.biplane.recovery.progress.Checkpoints}.
 *
 * <p>Invariant: progress is a set of spans. Pieces finish out of order, so one high-water mark
 * would skip work, and range ids would not survive a split.
 *
 * <p>Thread and time: the job's actor.
 */
@NullMarked
package io.biplane.recovery.progress;

import org.jspecify.annotations.NullMarked;
