package io.biplane.kvserver.store;

import io.biplane.base.key.Key;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kvserver.spanconfig.SpanConfigs;

import org.jspecify.annotations.NullMarked;

import java.util.function.Consumer;

/** Hands the split queue the keys at which this store's hot or oversized ranges should split. */
@NullMarked
final class AutomaticSplits {
    private final StoreSetup setup;
    private final Replicas replicas;
    private final Consumer<Key> splitQueue;

    AutomaticSplits(StoreSetup setup, Replicas replicas, Consumer<Key> splitQueue) {
        this.setup = setup;
        this.replicas = replicas;
        this.splitQueue = splitQueue;
    }

    /** Called once a second. A key is offered each time, until its range has split. */
    void run(SpanConfigs configs) {
        replicas.loads().splitKeys().forEach(splitQueue);
        long storeBytes = setup.engine().usedBytes();
        if (storeBytes <= limited(configs.rangeMaxBytesMin())) {
            return;
        }
        for (RangeDescriptor range : replicas.served()) {
            long maxBytes = limited(configs.of(range).rangeMaxBytes());
            if (storeBytes > maxBytes && configs.firstBorder(range.span()).isEmpty()) {
                replicas.sizes().splitKey(range, maxBytes).ifPresent(splitQueue);
            }
        }
    }

    /** A virtual cluster writes its own span configs, and may bring them from another cluster. */
    private long limited(long rangeMaxBytes) {
        return Math.max(rangeMaxBytes, setup.settings().config().replication().rangeMaxBytesMin());
    }
}
