/**
 * How what every node has to know reaches every node: who is where
 * ({@link io.biplane.kv.address.NodeDescriptor}) and who is alive
 * ({@link io.biplane.kvserver.liveness.LivenessRecord}).
 *
 * <p>Entry type: {@link io.biplane.kvserver.gossip.Gossip}, one actor a node.
 *
 * <pre>
 *   Exchange ──►                each second, to three peers drawn anew
 *           ◄── News            what the other knows better, and what it wants; none when equal
 *   News ──►                    what was wanted
 *
 *   News ──► …                  at once, to three peers, of what has changed in a way that matters;
 *                               whoever it is news to sends it on in the same way
 * </pre>
 *
 * <p>A node sends so many messages whatever the number of nodes, and news is everywhere after a
 * number of rounds that grows with its logarithm. A renewed liveness record, the bulk of all
 * changes, waits for the next exchange: it is known everywhere within about a second, and the
 * record before it lives for three more.
 *
 * <p>Left out: decisions on what is heard; the address book and {@code liveness} take or leave it.
 * Other clusters are kept away by {@code peer}. Invariants: an entry is replaced by a later one of
 * the same node only, so nodes that exchange agree whatever was lost before. Runs on the node's
 * actor thread, in virtual time.
 *
 * <p>Sources: Demers et al., "Epidemic algorithms for replicated database maintenance" (1987), §1.3
 * to 1.5 (push-pull anti-entropy, rumors); CockroachDB {@code pkg/gossip} spreads the same by a
 * bounded number of links a node.
 */
package io.biplane.kvserver.gossip;
