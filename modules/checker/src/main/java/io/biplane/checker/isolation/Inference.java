package io.biplane.checker.isolation;

import io.biplane.checker.cycle.Graph;
import io.biplane.checker.order.CycleRule;
import io.biplane.checker.order.VersionedKey;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** What one kind of workload tells about its transactions. */
interface Inference {
    /** Which reads count for anti-dependencies. */
    enum Reads {
        /** All of them. */
        ALL,
        /**
         * Only what a transaction had read of a key last when it began to write it. Where what it
         * wrote is the next version, its anti-dependencies run beside overwrites; so an order of
         * versions in which they close no cycle is one in which no update is lost, and the other
         * way round.
         */
        OF_UPDATES
    }

    /** Takes in all transactions: first this, then the rest. */
    void observe();

    /**
     * Whether a transaction took effect: it was acknowledged, or is of unknown outcome and one of
     * its effects was read. Then all of its effects are there.
     */
    boolean happened(Txn txn);

    /**
     * Adds ww, wr and rw edges; returns the number of nodes, helpers included.
     *
     * @param reads those that rw edges begin at
     */
    int addEdges(Graph.Builder graph, Reads reads, int nodeCount);

    /** Keys of which edges do not tell all orders of versions that matter by a rule. */
    List<VersionedKey> open(CycleRule rule, Reads reads);

    /** What would tell the orders that are open, as a clause; empty if nothing would. */
    String remedy();

    /** Why there is an edge, as a clause: {@code T1 appended 3 to x, which T2 read}. */
    String because(Txn from, Txn to, int kind);

    /** The keys of which one transaction's version is known to follow another's directly. */
    Set<Object> overwritten(Txn from, Txn to);

    /** Those of whom each shows by a read that one transaction overwrote another. */
    Stream<Txn> readersOfOrder(Txn from, Txn to);

    /** Those who read something that a transaction wrote. */
    Stream<Txn> readersOf(Txn writer);
}
