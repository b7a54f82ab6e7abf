/**
 * What happens to the cluster while a scenario runs: steps, what each does, when it fires, and
 * which nodes it means.
 *
 * <p>Entry type: {@link io.biplane.scenario.timeline.TimelineStep}. What a step does is a
 * {@link io.biplane.scenario.timeline.Verb}, one record a verb of the language, in five families:
 * {@link io.biplane.scenario.timeline.ProcessVerb}, {@link io.biplane.scenario.timeline.AdminVerb},
 * {@link io.biplane.scenario.timeline.MachineFault},
 * {@link io.biplane.scenario.timeline.NetworkFault} and
 * {@link io.biplane.scenario.timeline.Remedy}.
 *
 * <p>A verb is {@link io.biplane.scenario.timeline.Declared} on its record, with its keys and its
 * traits. The grammar and the binder read that; the runner carries it out in a {@code switch}.
 * {@link io.biplane.scenario.timeline.Remedies} says which step ends which.
 *
 * <p>Roles as targets ({@code leaseholder(main.kv)}) stay symbolic; the runner resolves them at the
 * moment the step fires.
 *
 * <p>Left out: how values are written (package {@code language}), and how a verb is carried out
 * (module {@code runner}).
 *
 * <p>Invariants: collections keep the file's order; no field is null. No thread and no clock: plain
 * values. Times are virtual nanoseconds from scenario zero.
 */
package io.biplane.scenario.timeline;
