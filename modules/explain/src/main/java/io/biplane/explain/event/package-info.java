/**
 * Events in words, for the web console and for the chronology of a shrunk run.
 *
 * <p>Entry type: {@link io.biplane.explain.event.EventSentence}.
 *
 * <p>Invariant: a sentence names only the host and the fields in docs/reference/state-changes.md.
 *
 * <p>Left out: which events a reader shows, and in what order.
 *
 * <p>Thread and time: immutable, and without a clock.
 */
@NullMarked
package io.biplane.explain.event;

import org.jspecify.annotations.NullMarked;
