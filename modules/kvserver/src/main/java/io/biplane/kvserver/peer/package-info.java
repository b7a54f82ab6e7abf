/**
 * Whom a node speaks with: those of its own cluster, of a version that fits, and of two processes
 * of one store the later.
 *
 * <p>Entry type: {@link io.biplane.kvserver.peer.PeerPolicy}, one a process, asked by the network
 * when another node's first message arrives. The rules are {@code Admission}'s, a pure function of
 * two handshakes.
 *
 * <p>Left out: clients, who need no handshake; nodes that have no id yet ({@code node.join}).
 *
 * <p>Invariants: nothing of a refused process reaches an actor, not even its clock. Runs on the
 * node's actor thread; no time of its own.
 *
 * <p>Source: CockroachDB {@code pkg/rpc/heartbeat.go}, which checks the same with the first ping of
 * a connection.
 */
package io.biplane.kvserver.peer;
