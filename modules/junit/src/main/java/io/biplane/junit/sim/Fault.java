package io.biplane.junit.sim;

import io.biplane.junit.instance.TestMistake;

/** Something that was begun by {@link Chaos}. */
public interface Fault {
    /**
     * Whether it is over: healed, or done. While a node that it took is starting anew, it is not.
     * The others may take that node for live some milliseconds later: await {@code isLive} for
     * that.
     */
    boolean isOver();

    /**
     * Ends it: what it has cut is joined, what it has killed, stopped or drained starts anew,
     * unless it has done so since, or a later fault has switched it off or wiped it, which answers
     * for it then. A node that has ended itself under it starts again, too. A fault that still
     * waits for the scenario's budget is given up. Time passes until a drain that is under way is
     * done, ten minutes at most. What ends by itself, as a restart, a decommission or the hand-over
     * of a lease does, goes on.
     *
     * @throws TestMistake for a drain that has not begun
     */
    void heal();
}
