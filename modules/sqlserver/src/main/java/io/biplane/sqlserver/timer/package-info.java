/**
 * An actor's timers as promises, and the pace of its polls.
 *
 * <p>Entry types: {@link io.biplane.sqlserver.timer.Timers} and
 * {@link io.biplane.sqlserver.timer.PollPace}.
 *
 * <p>Thread and time: the owning actor, in virtual time.
 */
package io.biplane.sqlserver.timer;
