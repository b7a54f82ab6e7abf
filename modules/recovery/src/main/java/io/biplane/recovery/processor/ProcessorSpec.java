package io.biplane.recovery.processor;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.kv.feed.Frontier;
import io.biplane.recovery.ingestion.IngestionPlan;

import java.util.List;

/**
 * The work of one processor.
 *
 * @param sourceAddress the node that streams the partition
 * @param spans in the source's keys, each with the time up to which it is durable
 */
public record ProcessorSpec(IngestionPlan plan, String sourceAddress, List<Frontier.Entry> spans) {
    void write(ByteWriter out) {
        out.varBytes(plan.encode()).text(sourceAddress);
        new Frontier(spans).write(out);
    }

    static ProcessorSpec read(ByteReader in) {
        return new ProcessorSpec(
                IngestionPlan.decode(in.varBytes()),
                in.text(),
                Frontier.read(in).entries());
    }
}
