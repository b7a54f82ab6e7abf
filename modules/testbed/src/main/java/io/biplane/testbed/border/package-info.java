/**
 * The simulated side of the border: the machine outside the cluster that real clients seem to run
 * on. The machine of an application's instance runs the same process.
 *
 * <p>Entry type: {@link io.biplane.testbed.border.Border}. What a socket brings is a
 * {@link io.biplane.testbed.border.BorderInput}, let in as a recorded step; what it is told is a
 * {@link io.biplane.testbed.border.BorderOutput}. Both count in the digest with every byte.
 *
 * <p>A connection crosses a modelled link to the node's service {@code pgwire}. When the node's
 * process dies the socket is reset; while the network is cut it hangs; after a power loss it hangs
 * until the machine runs a process again.
 *
 * <p>Left out: sockets themselves ({@code gateway.socket}), and what the bytes mean.
 *
 * <p>Thread and time: the simulation's thread, in its virtual time.
 */
package io.biplane.testbed.border;
