package io.biplane.search.failover;

/** What is looked at when a node goes while clients are served. Times are since it began to. */
enum Felt {
    /** A client's connection was closed by the node. */
    CLOSED("connection closed"),
    /** A client that lost its connection has its first answer from another node. */
    SERVED("served elsewhere"),
    /** Another node took a range's lease. */
    LEASE("lease taken elsewhere"),
    /** Of all operations due while it lasted, 99 in a hundred took no longer to be answered. */
    P99("p99 of answers"),
    /** The longest that an answer took meanwhile, or that a client waited for one in vain. */
    LONGEST("longest answer");

    private final String words;

    Felt(String words) {
        this.words = words;
    }

    /** For people. */
    String words() {
        return words;
    }
}
