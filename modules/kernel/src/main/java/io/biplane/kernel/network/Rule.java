package io.biplane.kernel.network;

/**
 * A fault below TCP: a function from message to verdict, asked once a message as it is sent. For
 * tests of protocols; what a network really does is lose packets ({@link Loss}). Keeps no clock of
 * its own.
 */
@FunctionalInterface
public interface Rule {
    /** Decides about one message. */
    PacketVerdict decide(PacketView packet);

    /** Loses packets of links, whatever is in them; a connection sends them again. */
    @FunctionalInterface
    interface Loss {
        /** Nothing is lost. */
        Loss NONE = (from, to) -> 0;

        /** Share of packets lost from one host to another, 0 … 1; 1 cuts the link. */
        double share(String from, String to);
    }

    /** Has segments arrive twice. TCP drops the copies, so they cost room on the link alone. */
    @FunctionalInterface
    interface Copies {
        /**
         * How many segments of a message arrive twice; asked once, as it is sent.
         *
         * @param isNarrow whether its link has a limit, so that a copy takes time
         */
        int segments(PacketView packet, boolean isNarrow);
    }
}
