package io.biplane.runner.api;

/**
 * A violation that is planted where checkers look, so that a run has to fail: one that does not
 * proves that nobody looks. The cluster does nothing else than without it.
 */
public enum Canary {
    /** What checks of a load's history read. */
    HISTORY("an acknowledged write that no node has, in the clients' history"),
    /** What invariants are told by replicas. */
    INVARIANT("an acknowledged write that no replica has, reported to the invariants");

    private final String words;

    Canary(String words) {
        this.words = words;
    }

    /** What is planted. */
    public String words() {
        return words;
    }
}
