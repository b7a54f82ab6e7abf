package io.biplane.kvserver.replica;

import io.biplane.kv.config.KvCostModel;
import io.biplane.kvserver.bootstrap.SpanConfigs;
import io.biplane.raft.config.RaftConfig;
import io.biplane.settings.kv.KvConfig;

import java.util.function.UnaryOperator;

/**
 * What does not change during the life of a node's replicas.
 *
 * @param config timings
 * @param costs CPU charges
 * @param spans how many voters the ranges are to have
 * @param raft last word on each replica's Raft configuration; identity in any ordinary run
 * @param plantedBug {@link PlantedKvBug#NONE} in any honest run
 */
public record ReplicaSettings(
        KvConfig config,
        KvCostModel costs,
        SpanConfigs spans,
        UnaryOperator<RaftConfig> raft,
        PlantedKvBug plantedBug) {
    /** An honest node's. */
    public static ReplicaSettings of(KvConfig config, KvCostModel costs, SpanConfigs spans) {
        return new ReplicaSettings(
                config, costs, spans, UnaryOperator.identity(), PlantedKvBug.NONE);
    }
}
