/**
 * What is drawn from the trace of a run: who held which lease and when, counts that explain a
 * latency, the messages of a stretch.
 *
 * <p>Entry types: {@link io.biplane.testbed.observe.RunRecorder}, a trace listener that feeds lanes
 * and series; {@link io.biplane.testbed.observe.MessageRecorder}, which listens in its stretch
 * only; {@link io.biplane.testbed.observe.TraceReading} for a replay that is read event by event.
 * Everything here only reads the trace, on the simulation's thread; nothing may change the run.
 *
 * <p>Times are virtual nanoseconds since the run's zero; events before it (the boot) count into
 * lanes, which are cut at zero, but not into series. Left out: how anything looks (packages
 * {@code picture} and {@code report}).
 */
package io.biplane.testbed.observe;
