package io.biplane.recovery.source;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.key.Key;
import io.biplane.recovery.format.Fields;

import java.util.List;

/**
 * The source's topology. All keys are the source's.
 *
 * @param partitions in the order of their nodes; together they cover {@link ReplicatedSpans#of}
 * @param splits the range borders inside the virtual cluster, ascending
 * @param addresses the hosts of all the source's nodes
 */
public record StreamPlan(List<Partition> partitions, List<Key> splits, List<String> addresses) {
    public StreamPlan {
        partitions = List.copyOf(partitions);
        splits = List.copyOf(splits);
        addresses = List.copyOf(addresses);
    }

    public void write(ByteWriter out) {
        Fields.writeList(out, partitions, partition -> partition.write(out));
        Fields.writeList(out, splits, out::varKey);
        Fields.writeList(out, addresses, out::text);
    }

    static StreamPlan read(ByteReader in) {
        return new StreamPlan(
                Fields.readList(in, () -> Partition.read(in)),
                Fields.readList(in, in::varKey),
                Fields.readList(in, in::text));
    }
}
