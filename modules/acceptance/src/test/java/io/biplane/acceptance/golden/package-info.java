/**
 * Golden runs: a small scenario, what happened in it step by step, and what came of it. They hold
 * what decides red or green.
 *
 * <pre>
 * # Prose, any number of lines: what the run shows.
 * show lease.acquired node.booted      kinds of state changes that stand in the log; optional
 * explain                              causes stand behind the verdicts; optional
 * wording                              compare the text of causes too; optional
 * exact                                compare times and counts too; optional
 * seed 69                              that with which a swarm found something; optional
 * plant 2s lose_syncs                  a fault the language has no verb for; optional
 *
 * scenario: at most 25 lines, on heap storage
 * ...
 * ----
 * - crash: kill n1                     a step fires: its id, its verb, the nodes it means
 * - crash is done
 * -   n2 lease.acquired ...            a state change that was asked for
 * - note ...                           what the console notes
 * held    kv.errors = 0: #             verdicts of the file's expectations and of default checks
 * BROKEN  kv.p99 &lt; 1ms: #
 * open    ...                          could not be decided
 * why     kv had no answer             an outage or the slowest operation; a line a cause
 *         disk                         its kind
 * missed  m4 no effect: ...            a step that did not happen as written
 * FAILED, exit 1
 * </pre>
 *
 * <p>Times and counts are masked as {@code #}, so that a change of a modelled cost leaves the files
 * as they are. To pin a figure, bound it under {@code expect}. At most 40 files, whose subject is
 * timing or wording, compare more.
 *
 * <p>Faults without a verb: {@link io.biplane.acceptance.golden.Plant}. Seed 1.
 * {@code -Dgolden.rewrite=true} rewrites the files that differ, and still fails;
 * {@code -Dgolden.only=cause/} runs the files whose names begin so. Folders say what a file is
 * there for; {@link io.biplane.acceptance.golden.GoldenRunsCoverageTest} holds them to the
 * language: {@code verb/} one a verb, {@code check/} each check held and broken, {@code measure/}
 * each measure held and broken, {@code bound/}, {@code scope/}, {@code sometimes/} each word,
 * {@code refused/} each verb that may have to be refused, {@code trigger/}, {@code when/} each
 * state, {@code role/} each target, {@code ending/} each way a run ends, {@code cause/} each kind
 * of cause, {@code budget/} each key of the budget, {@code step/} each way a step does not happen
 * as written. {@code fault/} holds past bugs. It runs only with {@code -Pthorough}, as do
 * {@code budget/}, {@code cause/} and {@code step/}.
 */
package io.biplane.acceptance.golden;
