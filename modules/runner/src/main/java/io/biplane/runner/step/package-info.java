/**
 * What the steps of a timeline come to: whether each happened as it is written, and if not, why.
 *
 * <p>{@link io.biplane.runner.step.StepEffects} says beforehand to which nodes a verb would do
 * nothing, {@link io.biplane.runner.step.HandOvers} afterwards whether a lease or leadership
 * arrived. What came of a step is a {@link io.biplane.runner.api.StepOutcome}, one or more a step.
 * {@link io.biplane.runner.step.StepWatch} tells of steps as they happen.
 *
 * <p>A step that waits is a sequence of promises. {@link io.biplane.runner.step.Waiting} has their
 * polls, pauses and retries; it is the one class here that schedules events.
 *
 * <p>Left out: when steps fire and who carries them out (package {@code runner}), and what a step
 * demands of itself (a refusal, rows), which are checks.
 *
 * <p>Invariants: nothing else here changes the run; looking costs no event, so a trace does not
 * depend on it.
 *
 * <p>Thread and time: everything runs on the thread that runs the simulation, in its virtual time.
 */
package io.biplane.runner.step;
