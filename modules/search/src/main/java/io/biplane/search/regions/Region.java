package io.biplane.search.regions;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * The regions of the measurements. The round trips are our choice: typical of public clouds, and
 * far enough apart that a latency shows which trips a statement made.
 */
enum Region {
    EAST("us-east1"),
    WEST("us-west1"),
    EUROPE("europe-west1");

    /** The database's primary region. */
    static final Region HOME = EAST;

    private final String label;

    Region(String label) {
        this.label = label;
    }

    String label() {
        return label;
    }

    /** The round trip; within a region, that between two zones. */
    int tripMillis(Region other) {
        return switch (this) {
            case EAST -> other.pick(1, 64, 90);
            case WEST -> other.pick(64, 1, 140);
            case EUROPE -> other.pick(90, 140, 1);
        };
    }

    private int pick(int east, int west, int europe) {
        return switch (this) {
            case EAST -> east;
            case WEST -> west;
            case EUROPE -> europe;
        };
    }

    /** The other regions, the nearest first. */
    List<Region> others() {
        return Arrays.stream(values())
                .filter(other -> other != this)
                .sorted(Comparator.comparingInt(this::tripMillis))
                .toList();
    }

    Region nearest() {
        return others().getFirst();
    }

    Region farthest() {
        return others().getLast();
    }
}
