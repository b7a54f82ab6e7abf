/**
 * {@code biplane blame}: the moment from which on a failed run had to fail.
 *
 * <p>Entry type: {@link io.biplane.search.blame.Blaming}. {@code Futures} runs what would have
 * become of the run, had other numbers been drawn from a moment on; {@code Rewritten} draws the
 * steps of its timeline anew; {@code Bisection} chooses the moments; {@code Around} says what
 * happened where most was decided.
 *
 * <p>Invariants: a future is the run itself, event by event, until its moment. Only the same kind
 * of failure counts. What was tried stays, however early it ends; a moment whose futures were not
 * all tried has a wider interval.
 *
 * <p>Thread and time: as many futures at once as asked for; that changes how long it takes, and
 * what is found through the budget alone.
 *
 * <p>Left out: which single draw it was. {@code biplane diff} tells two futures apart.
 */
package io.biplane.search.blame;
