package io.biplane.testbed.strike;

/** A number with its noun. */
public final class Counted {
    private Counted() {}

    public static String of(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }
}
