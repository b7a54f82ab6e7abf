package io.biplane.testbed.detail;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/**
 * The ranges of one operation, each as {@code r7} or {@code east.r7}.
 *
 * @param served those on which it succeeded; none unless it ended ok
 * @param waitedOn the one that held it up or refused it; empty if none did
 * @param sinceNanos when it was first sent. Until then it waited for its client or a connection.
 */
@NullMarked
public record RangeUse(List<String> served, String waitedOn, long sinceNanos) {
    /** Of an operation that counts only for its load as a whole. */
    public static final RangeUse NONE = new RangeUse(List.of(), "", 0);

    public RangeUse {
        served = List.copyOf(served);
    }
}
