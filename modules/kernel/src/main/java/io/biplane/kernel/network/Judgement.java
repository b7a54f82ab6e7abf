package io.biplane.kernel.network;

/** What all rules together say about one packet. */
final class Judgement {
    private String reason = "pass";
    private long delayNanos;
    private int copies;
    private boolean drop;
    private boolean corrupt;
    private boolean inOrder = true;

    void add(String rule, PacketVerdict verdict) {
        if (verdict instanceof PacketVerdict.Pass) {
            return;
        }
        reason = rule;
        switch (verdict) {
            case PacketVerdict.Pass _ -> {}
            case PacketVerdict.Drop _ -> drop = true;
            case PacketVerdict.Corrupt _ -> corrupt = true;
            case PacketVerdict.Delay delay -> {
                delayNanos += delay.nanos();
                inOrder &= delay.inOrder();
            }
            case PacketVerdict.Duplicate duplicate -> copies += duplicate.copies();
        }
    }

    /** Name of the last rule that said anything but pass. */
    String reason() {
        return reason;
    }

    long delayNanos() {
        return delayNanos;
    }

    int copies() {
        return copies;
    }

    boolean isDrop() {
        return drop;
    }

    boolean isCorrupt() {
        return corrupt;
    }

    boolean isInOrder() {
        return inOrder;
    }
}
