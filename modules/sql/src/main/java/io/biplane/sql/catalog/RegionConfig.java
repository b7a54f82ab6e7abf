package io.biplane.sql.catalog;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.sql.ast.SurvivalGoal;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The regions of a multi-region database.
 *
 * @param regions in the order in which they were added; includes the primary and the secondary
 */
@NullMarked
public record RegionConfig(
        List<String> regions, String primary, Optional<String> secondary, SurvivalGoal goal) {
    /** The enum of the regions, in schema {@code public}. */
    public static final String TYPE_NAME = "crdb_internal_region";

    public RegionConfig {
        regions = List.copyOf(regions);
    }

    /** That of a database with its first region. */
    public static RegionConfig of(String primary) {
        return new RegionConfig(List.of(primary), primary, Optional.empty(), SurvivalGoal.ZONE);
    }

    public boolean has(String region) {
        return regions.contains(region);
    }

    /** By name, as they are shown. */
    public List<String> sorted() {
        return regions.stream().sorted().toList();
    }

    public RegionConfig with(String region) {
        return new RegionConfig(
                Stream.concat(regions.stream(), Stream.of(region)).toList(),
                primary,
                secondary,
                goal);
    }

    public RegionConfig without(String region) {
        return new RegionConfig(
                regions.stream().filter(other -> !other.equals(region)).toList(),
                primary,
                secondary,
                goal);
    }

    public RegionConfig withPrimary(String region) {
        return new RegionConfig(regions, region, secondary, goal);
    }

    public RegionConfig withSecondary(Optional<String> region) {
        return new RegionConfig(regions, primary, region, goal);
    }

    public RegionConfig withGoal(SurvivalGoal newGoal) {
        return new RegionConfig(regions, primary, secondary, newGoal);
    }

    void write(ByteWriter out) {
        out.list(regions, out::text);
        out.text(primary).constant(goal);
        secondary.ifPresent(out::text);
    }

    /** Reads to the end of {@code in}. */
    static RegionConfig read(ByteReader in) {
        List<String> regions = in.list(in::text);
        String primary = in.text();
        SurvivalGoal goal = in.constant(SurvivalGoal.values());
        return new RegionConfig(
                regions, primary, in.atEnd() ? Optional.empty() : Optional.of(in.text()), goal);
    }
}
