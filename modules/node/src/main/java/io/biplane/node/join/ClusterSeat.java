package io.biplane.node.join;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.id.ClusterId;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.kv.address.NodeDescriptor;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.codec.RangeCodec;

import java.util.List;
import java.util.Optional;

/**
 * What a node that was taken in has to know to begin; kept on its disk.
 *
 * @param cluster it belongs to
 * @param node who it is
 * @param version active storage cluster version at that time
 * @param meta where range addressing was
 * @param nodes whom it may speak to
 */
public record ClusterSeat(
        ClusterId cluster,
        NodeId node,
        ClusterVersion version,
        RangeDescriptor meta,

        List<NodeDescriptor> nodes) {
    private static final int FORMAT = 1;

    public ClusterSeat {
        nodes = List.copyOf(nodes);
    }

    /** Why a process that was told to be {@code wanted} must not use the disk this lies on. */
    public Optional<String> refusalTo(ClusterSeat wanted) {
        if (!cluster.equals(wanted.cluster())) {
            return Optional.of("the disk belongs to " + node + " of cluster " + cluster
                    + ", not to cluster " + wanted.cluster()
                    + "; start it at the addresses of its own cluster, or wipe it to have it join"
                    + " this one as a new node");
        }
        return node.equals(wanted.node())
                ? Optional.empty()
                : Optional.of("the disk belongs to " + node + ", not to " + wanted.node()
                        + "; start it as " + node
                        + ", or wipe it to have it join as a new node");
    }

    /** The stored form. */
    public byte[] bytes() {
        ByteWriter out = new ByteWriter(512);
        write(out);
        return out.toBytes();
    }

    /** Reads the stored form. */
    public static ClusterSeat read(byte[] bytes) {
        return read(new ByteReader(bytes));
    }

    void write(ByteWriter out) {
        out.varint(FORMAT)
                .i64(cluster.high())
                .i64(cluster.low())
                .varint(node.value())
                .text(version.toString());
        RangeCodec.write(out, meta);
        out.list(nodes, each -> each.write(out));
    }

    static ClusterSeat read(ByteReader in) {
        in.version(FORMAT);
        ClusterId cluster = new ClusterId(in.i64(), in.i64());
        NodeId node = new NodeId(in.varint32());
        ClusterVersion version = ClusterVersion.parse(in.text(ClusterVersion.TEXT_LENGTH_MAX));
        RangeDescriptor meta = RangeCodec.readDescriptor(in);
        List<NodeDescriptor> nodes = in.list(() -> NodeDescriptor.read(in));
        return new ClusterSeat(cluster, node, version, meta, nodes);
    }

    /** The same with what is known of the nodes now. */
    public ClusterSeat with(List<NodeDescriptor> known) {
        return new ClusterSeat(cluster, node, version, meta, known);
    }
}
