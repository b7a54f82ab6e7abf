package io.biplane.kv.address;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;

import java.util.List;

/**
 * What a node says of itself to the others.
 *
 * @param id given to it when it joined; never given out again
 * @param address host its process runs on
 * @param locality where it stands
 * @param binary version of the process
 * @param startedAtNanos hybrid wall time at which the process began, above that of every process of
 *     the node before it; 0 for what is known of a node that was never heard
 */
public record NodeDescriptor(
        NodeId id, String address, Locality locality, ClusterVersion binary, long startedAtNanos) {
    private static final int FORMAT = 1;

    /** Whether this is later news of the same node than {@code other}. */
    public boolean supersedes(NodeDescriptor other) {
        return startedAtNanos > other.startedAtNanos;
    }

    /** The stored form. */
    public byte[] bytes() {
        ByteWriter out = new ByteWriter(64);
        write(out);
        return out.toBytes();
    }

    /** Reads the stored form. */
    public static NodeDescriptor read(byte[] bytes) {
        return read(new ByteReader(bytes));
    }

    /** Writes it as a section, so that readers of other builds skip what they do not know. */
    public void write(ByteWriter out) {
        out.varint(FORMAT);
        int section = out.beginSection();
        out.varint(id.value())
                .text(address)
                .clusterVersion(binary)
                .i64(startedAtNanos)
                .list(locality.tiers(), tier -> out.text(tier.key()).text(tier.value()));
        out.endSection(section);
    }

    public static NodeDescriptor read(ByteReader in) {
        in.varint(); // any format: later ones only add to the section
        int outer = in.beginSection();
        NodeId id = new NodeId(in.varint32());
        String address = in.text();
        ClusterVersion binary = in.clusterVersion();
        long startedAtNanos = in.i64();
        List<Locality.Tier> tiers = in.list(2, () -> new Locality.Tier(in.text(), in.text()));
        in.endSection(outer);
        return new NodeDescriptor(id, address, new Locality(tiers), binary, startedAtNanos);
    }
}
