package io.biplane.gateway.demo;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.stream.Collectors;

/** The places and distances of {@code --global}. Source: {@code cockroach demo --global}. */
@NullMarked
final class GlobalRegions {
    /** One way. The round trip from us-east1 to Europe is our choice; the others are published. */
    static final String NETWORK = """
            network:
              region_pairs:
                us-east1: { us-west1: 32.5ms +- 1ms, europe-west1: 32.5ms +- 1ms }
                us-west1: { europe-west1: 75ms +- 1ms }
            """;

    /** @param zones a letter each */
    private record Region(String name, String zones) {}

    private static final List<Region> REGIONS = List.of(
            new Region("us-east1", "bcd"),
            new Region("us-west1", "abc"),
            new Region("europe-west1", "bcd"));

    private GlobalRegions() {}

    /** The value of the cluster key {@code regions}. */
    static String names() {
        return REGIONS.stream().map(Region::name).collect(Collectors.joining(", ", "[", "]"));
    }

    /** The place of a node, from 0, as {@code --demo-locality} takes it. The regions take turns. */
    static String locality(int index) {
        Region region = REGIONS.get(index % REGIONS.size());
        return "region=" + region.name() + ",az="
                + region.zones().charAt(index / REGIONS.size() % region.zones().length());
    }
}
