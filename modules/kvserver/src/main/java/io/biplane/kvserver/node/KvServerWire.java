package io.biplane.kvserver.node;

import io.biplane.kernel.wire.WireCodec;
import io.biplane.kernel.wire.WireCodecs;
import io.biplane.kv.codec.KvWire;
import io.biplane.kvserver.clock.ClockWire;
import io.biplane.kvserver.closed.ClosedUpdate;
import io.biplane.kvserver.gossip.GossipWire;
import io.biplane.kvserver.liveness.LivenessWire;
import io.biplane.kvserver.peer.PeerWire;
import io.biplane.kvserver.snapshot.SnapshotWire;
import io.biplane.kvserver.store.RaftWire;

import java.util.List;
import java.util.stream.Stream;

/** Codecs of all that stores, clocks and liveness of nodes say to each other. */
public final class KvServerWire {
    /** All of this module. */
    public static final List<WireCodec<?>> CODECS = Stream.of(
                    PeerWire.CODECS,
                    RaftWire.CODECS,
                    ClosedUpdate.CODECS,
                    GossipWire.CODECS,
                    LivenessWire.CODECS,
                    ClockWire.CODECS,
                    SnapshotWire.CODECS)
            .flatMap(List::stream)
            .toList();

    /** What a network of key-value nodes alone carries. */
    public static final WireCodecs NETWORK =
            WireCodecs.of(Stream.concat(KvWire.CODECS.stream(), CODECS.stream()).toList());

    private KvServerWire() {}
}
