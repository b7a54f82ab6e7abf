package io.biplane.testbed.result;

import org.jspecify.annotations.NullMarked;

/**
 * What a load's clients in one region saw.
 *
 * @param total of one operation, or of all if it names none
 */
@NullMarked
public record RegionTotal(String region, OperationTotal total) {
    /** Such as {@code eu: shop} or {@code eu: shop checkout}. */
    public String name() {
        return (region + ": " + total.load() + " " + total.operation()).strip();
    }
}
