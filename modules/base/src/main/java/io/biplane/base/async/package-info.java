/**
 * Results that arrive later, and the loops, retries and timers over them.
 *
 * <p>Entry types: {@link io.biplane.base.async.Promise}, {@link io.biplane.base.async.Async} and
 * {@link io.biplane.base.async.Backoff}.
 *
 * <p>Invariant: no failure is lost. Every promise is returned, stored or ended by
 * {@code onComplete}, {@code detach} or {@code ignoreFailure}; the build checks that.
 *
 * <p>Left out: clocks. Whoever waits brings a {@link io.biplane.base.async.Sleeper}.
 *
 * <p>Thread and time: a promise belongs to the actor that created it. Nothing is synchronised.
 */
@NullMarked
package io.biplane.base.async;

import org.jspecify.annotations.NullMarked;
