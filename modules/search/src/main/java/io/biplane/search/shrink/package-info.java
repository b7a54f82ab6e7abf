/**
 * {@code biplane shrink}: from a failing run to the smallest scenario file that still fails in the
 * same way.
 *
 * <p>Entry type: {@link io.biplane.search.shrink.Shrinking}. {@code Baseline} finds the variant and
 * the kind of failure; {@code Shrinker} makes the file smaller, by {@code DrawnNodes},
 * {@code Cuts}, {@code Counts} and {@code DeltaDebugging}; {@code Trials} runs what they propose,
 * several at once; {@code FreshRun} sees the result again in another process; {@code Chronology}
 * tells it, in {@code Sentences}. {@code Smallest} is all that for whoever shrinks without the
 * command.
 *
 * <p>Invariants: what is tried is the text of a scenario file, read and run as anybody's is, so
 * that a result is a file that replays. A text that is no scenario does not fail. Of texts tried at
 * the same time the first that fails counts, so that the number of threads changes how long it
 * takes, and the result only through the budget.
 *
 * <p>Thread and time: proposals are made by the command's thread, runs by as many as asked for;
 * real time counts for the budget alone.
 *
 * <p>Left out: failures that consist in something not happening. The order of messages has no key
 * of its own: with latencies that do not vary it is the order they were sent in.
 *
 * <p>Source: Zeller and Hildebrandt (2002), see {@code DeltaDebugging}.
 */
package io.biplane.search.shrink;
