/**
 * The PostgreSQL wire protocol, version 3.0, as a server speaks it: bytes in, bytes out.
 *
 * <p>Entry type: {@link io.biplane.sqlserver.pgwire.Conversation}, one client's connection from its
 * first byte to its last. It asks its node for a session through
 * {@link io.biplane.sqlserver.pgwire.NodePort} and speaks with it through
 * {@link io.biplane.sqlserver.pgwire.SessionPort}.
 *
 * <p>Leaves out: sockets, time, actors (package {@code port}); what statements mean (module sql).
 * Encryption ends at the border of the simulation, so a request for it is answered with no.
 *
 * <p>Invariants: messages are answered in their order, wherever their bytes are cut; an error in an
 * extended query is followed by nothing until Sync; each Sync and each simple query is answered by
 * one ReadyForQuery; at most a window of output waits beside the message being written.
 *
 * <p>Thread and time: the owner's thread; no clock.
 *
 * <p>Sources: PostgreSQL 15 manual ch. 55; docs/reference/cockroachdb-virtual-clusters.md §8.
 */
package io.biplane.sqlserver.pgwire;
