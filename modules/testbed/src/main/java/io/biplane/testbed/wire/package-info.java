/**
 * All codecs together: what a simulated cluster and its clients say to each other as bytes.
 *
 * <p>Entry type: {@link io.biplane.testbed.wire.ClusterWire}, for {@code SimulationBuilder.codecs}.
 *
 * <p>Leaves out: the codecs themselves, which lie beside their messages.
 *
 * <p>Invariants: every message between hosts has a codec here; {@code docs/reference/wire.md} lists
 * them.
 *
 * <p>Thread and time: immutable; no time.
 */
package io.biplane.testbed.wire;
