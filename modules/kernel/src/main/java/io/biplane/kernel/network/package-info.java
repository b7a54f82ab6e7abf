/**
 * The simulated network: links, connections, and faults as rules.
 *
 * <p>Entry type: {@code Network}. Rules are listed, and end by hand or at an instant. Most lose a
 * share of a link's packets, which {@code TcpSender} sends again; those below TCP judge single
 * messages.
 *
 * <p>The first message of a connection brings the sender's handshake, which the receiver's
 * {@link io.biplane.kernel.host.ConnectionPolicy} takes or refuses.
 *
 * <p>Invariants: messages of one connection arrive in order unless a rule says otherwise; one for
 * an actor reaches only the incarnation it was sent to; the reply to an ask arrives once or its
 * time-out fires.
 *
 * <p>A message is lost when its connection breaks, and when a rule below TCP says so; of a byte
 * stream ({@link io.biplane.kernel.host.StreamMessage}) nothing is lost before that.
 *
 * <p>Left out: congestion, name resolution, several connections between two nodes. What is on its
 * way when a partition begins still arrives.
 *
 * <p>Sources: rules after tokio-rs/turmoil's {@code rule.rs}; connection resets as in TCP (RFC 9293
 * §3.5).
 *
 * <p>Thread and time: everything runs on the thread that runs the simulation, in its virtual time.
 */
package io.biplane.kernel.network;
