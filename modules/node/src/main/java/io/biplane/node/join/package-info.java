/**
 * How a process on an empty disk becomes a node of a cluster that runs.
 *
 * <p>Entry types: {@link io.biplane.node.join.JoinClient} on the new node, which asks one address
 * after the other until somebody takes it in; {@link io.biplane.node.join.JoinServer} on every
 * node, which gives out the id.
 *
 * <pre>
 *   Ask ──►                    binary version
 *      ◄── Joined              cluster id, node id, who else there is
 *      ◄── Refused             the binary cannot run what the cluster runs; asking again is no use
 * </pre>
 *
 * <p>Ids are counted in the system keyspace and never given out twice; one whose answer was lost is
 * never used. Left out: who may join (certificates); leaving the cluster ({@code liveness}, where
 * the membership stands). Runs on the node's actor thread, in virtual time.
 *
 * <p>Source: CockroachDB {@code pkg/server/init.go} and {@code node.go}, {@code Join}.
 */
package io.biplane.node.join;
