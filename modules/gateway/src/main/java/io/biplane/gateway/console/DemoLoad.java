package io.biplane.gateway.console;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/**
 * The size of the load of {@code --with-load} and {@code \load start}.
 *
 * @param regions which the clients take in turn; empty if the cluster is in one region
 */
@NullMarked
public record DemoLoad(List<String> regions, int clients, int ratePerSecond) {
    private static final DemoLoad ONE_REGION = new DemoLoad(List.of(), 8, 100);

    /**
     * A client has one operation at a time, and a write across regions can take 300 ms. These leave
     * it 600 ms, so that no backlog grows. Our choice.
     */
    private static final int CLIENTS_PER_REGION = 6;

    private static final int RATE_PER_REGION = 10;

    /** @param nodeRegions the region of each node */
    public static DemoLoad of(List<String> nodeRegions) {
        List<String> regions = nodeRegions.stream().distinct().toList();
        return regions.size() < 2
                ? ONE_REGION
                : new DemoLoad(
                        regions,
                        CLIENTS_PER_REGION * regions.size(),
                        RATE_PER_REGION * regions.size());
    }
}
