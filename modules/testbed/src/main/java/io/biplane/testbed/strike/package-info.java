/**
 * Finds bugs without an assertion: each transaction that a test commits is struck by each kind of
 * fault, and the outcome is compared with two runs without faults.
 *
 * <pre>
 * Recording ──► Observation ─┬─ two without faults ──► Baseline ──► Point, …
 *                            └─ one per point ──► Judgement ──► Outcome, … ──► Coverage
 * </pre>
 *
 * <p>Entry types: {@link io.biplane.testbed.strike.Recording} follows one run, and
 * {@link io.biplane.testbed.strike.Baseline} lists and checks the points. They use only the wire,
 * the stored tables and whether the test passed. Whoever runs the test lets time pass, so nothing
 * here depends on the agent, on a test framework or on virtual time.
 *
 * <p>Left out, as they give mostly false alarms: combinations of faults, and the caps and delays of
 * retries. Sources: Sieve (OSDI 22), Rainmaker (NSDI 23) and Wasabi (SOSP 24).
 */
@NullMarked
package io.biplane.testbed.strike;

import org.jspecify.annotations.NullMarked;
