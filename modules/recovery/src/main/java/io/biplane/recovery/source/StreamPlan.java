package io.biplane.recovery.source;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.key.Key;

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
        out.list(partitions, partition -> partition.write(out));
        out.list(splits, out::varKey);
        out.list(addresses, out::text);
    }

    static StreamPlan read(ByteReader in) {
        return new StreamPlan(
                in.list(() -> Partition.read(in)), in.list(in::varKey), in.list(in::text));
    }
}
