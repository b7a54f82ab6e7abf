package io.biplane.recovery.source;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.id.NodeId;
import io.biplane.base.key.Span;
import io.biplane.kv.address.Locality;

import java.util.List;

/**
 * The spans whose leases one source node holds. Any node can stream any span, so a partition stays
 * correct when the leases move.
 *
 * @param address the node's host
 */
public record Partition(NodeId node, String address, Locality locality, List<Span> spans) {
    public Partition {
        spans = List.copyOf(spans);
    }

    void write(ByteWriter out) {
        out.varint(node.value()).text(address);
        out.list(locality.tiers(), tier -> out.text(tier.key()).text(tier.value()));
        out.list(spans, out::varSpan);
    }

    static Partition read(ByteReader in) {
        return new Partition(
                new NodeId(in.varint32()),
                in.text(),
                new Locality(in.list(() -> new Locality.Tier(in.text(), in.text()))),
                in.list(in::varSpan));
    }
}
