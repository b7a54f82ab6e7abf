/**
 * Says why operations and outages took long, as chains of causes.
 *
 * <p>Entry type: {@link io.biplane.explain.cause.Explainer}.
 * {@link io.biplane.explain.cause.RunFacts} listens to what a run tells,
 * {@link io.biplane.explain.cause.Reasons} goes from what an operation waited for to the range or
 * machine, from there to what was wrong with it, and to the step of the timeline.
 *
 * <p>Invariants: a link is made only from something that was told or measured at that time; where
 * nothing was, the chain ends. Deterministic; times are virtual nanoseconds since the run's zero.
 *
 * <p>Left out: causes that are spread over many short waits; the pictures (module report).
 */
package io.biplane.explain.cause;
