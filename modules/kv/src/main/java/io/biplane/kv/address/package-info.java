/**
 * Which nodes there are and where they are to be found.
 *
 * <p>Entry type: {@link io.biplane.kv.address.AddressBook}, one a process. A node is known by its
 * id for ever; its address is where its process runs now, and a node that was started elsewhere is
 * found there as soon as its new {@link io.biplane.kv.address.NodeDescriptor} is known.
 *
 * <p>Left out: how descriptors travel ({@code kvserver.gossip}), and whether a node is alive
 * ({@code kvserver.liveness}).
 *
 * <p>Invariants: an address has one node at a time, the one whose process began last. Runs on the
 * node's actor thread; no time of its own.
 *
 * <p>Source: CockroachDB {@code pkg/roachpb/metadata.go} (NodeDescriptor, Locality) and
 * {@code pkg/rpc/nodedialer}.
 */
package io.biplane.kv.address;
