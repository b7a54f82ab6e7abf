package io.biplane.junit.seeds;

/**
 * A failure that the search found.
 *
 * @param seed the first that showed it
 * @param kind the same for all seeds that failed in that way
 * @param times seeds that did
 * @param isKnown whether it is the bug that the test is there to show
 * @param isKept whether its seed is to run from now on
 */
public record Found(long seed, String kind, int times, boolean isKnown, boolean isKept) {
    /** Equal for failures that are told as one. A known bug hides no other of its kind. */
    public String group() {
        return (isKnown ? "known " : "new ") + kind;
    }

    /** With one seed more. */
    public Found again() {
        return new Found(seed, kind, times + 1, isKnown, isKept);
    }
}
