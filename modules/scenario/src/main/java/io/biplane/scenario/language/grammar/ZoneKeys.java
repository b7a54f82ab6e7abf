package io.biplane.scenario.language.grammar;

import static io.biplane.scenario.language.schema.SchemaKey.optional;

import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.schema.ScalarType;
import io.biplane.scenario.language.schema.SchemaKey;
import io.biplane.scenario.language.schema.SectionShape;
import io.biplane.scenario.language.types.Names;
import io.biplane.scenario.language.types.Quantities;
import io.biplane.scenario.language.types.Sizes;
import io.biplane.settings.zone.ZoneField;

import org.jspecify.annotations.NullMarked;

/** Keys of {@code clusters.<name>.zone_configs.<target>}. */
@NullMarked
public final class ZoneKeys {
    private static final String TARGET_PATTERN = Names.NAME + "(\\." + Names.NAME + ")?";

    /** A virtual cluster, or the table of a load in it. */
    static final ScalarType<String> TARGET = ScalarType.text(
            "zone-target",
            "a virtual cluster such as main, or a table such as main.kv",
            "main.kv",
            TARGET_PATTERN,
            (text, position) -> {
                if (!text.matches(TARGET_PATTERN)) {
                    throw BadValue.meaning(
                            "'" + text + "' is neither a virtual cluster nor a table",
                            "main for its default zone, or main.kv for the table of a load");
                }
                return text;
            });

    public static final SchemaKey<Integer> NUM_REPLICAS = optional(
            ZoneField.NUM_REPLICAS.toString(),
            Quantities.count("replica-count", 1, 300),
            "Replicas of each range, as far as the nodes suffice.");
    public static final SchemaKey<Integer> NUM_VOTERS = optional(
            ZoneField.NUM_VOTERS.toString(),
            Quantities.count("replica-count", 1, 300),
            "How many of the replicas vote. Default: all.");
    public static final SchemaKey<String> VOTER_CONSTRAINTS = optional(
            ZoneField.VOTER_CONSTRAINTS.toString(),
            quoted(ZoneField.VOTER_CONSTRAINTS, "[+region=us-east]"),
            "Where all voters have to be, or so many each. A table that sets it sets num_voters too.");
    public static final SchemaKey<String> CONSTRAINTS = optional(
            ZoneField.CONSTRAINTS.toString(),
            quoted(ZoneField.CONSTRAINTS, "[+region=us-east]"),
            "Where all replicas have to be, or so many each: \"{+region=us-east: 2, +region=us-west: 1}\". A minus prohibits.");
    public static final SchemaKey<String> LEASE_PREFERENCES = optional(
            ZoneField.LEASE_PREFERENCES.toString(),
            quoted(ZoneField.LEASE_PREFERENCES, "[[+region=us-east]]"),
            "Which replica should have the lease, the best first. A table that sets it sets constraints too, if only to \"[]\".");
    public static final SchemaKey<Boolean> GLOBAL_READS = optional(
            ZoneField.GLOBAL_READS.toString(),
            Names.BOOLEAN,
            "Whether any replica serves consistent reads, as in a GLOBAL table. Writes then take about 800 ms. Default: false.");
    public static final SchemaKey<Integer> GC_TTL_SECONDS = optional(
            ZoneField.GC_TTL_SECONDS.toString(),
            Quantities.count("ttl-seconds", 1, 1_000_000_000),
            "How long overwritten versions can be read, in place of timings.gc_ttl.");

    public static final SchemaKey<Long> RANGE_MAX_BYTES = optional(
            ZoneField.RANGE_MAX_BYTES.toString(),
            Sizes.SIZE,
            "A range splits when it is larger. At least timings.min_range_max_bytes. Default: 512MiB.");

    static final SectionShape ZONE = SectionShape.of(
            "zone-config",
            "The fields of CONFIGURE ZONE (docs/ranges.md). The scenario begins when the ranges have moved accordingly.",
            NUM_REPLICAS,
            NUM_VOTERS,
            CONSTRAINTS,
            VOTER_CONSTRAINTS,
            LEASE_PREFERENCES,
            GLOBAL_READS,
            GC_TTL_SECONDS,
            RANGE_MAX_BYTES);

    private ZoneKeys() {}

    private static ScalarType<String> quoted(ZoneField field, String example) {
        return ScalarType.text(
                        "zone-" + field.toString().replace('_', '-'),
                        "a text in quotes such as \"" + example + "\"",
                        example,
                        ".*",
                        (text, position) -> {
                            try {
                                return field.canonical(text);
                            } catch (IllegalArgumentException malformed) {
                                throw BadValue.meaning(
                                        String.valueOf(malformed.getMessage()),
                                        "write it as " + field.example());
                            }
                        })
                .withSchema(Names.TEXT.schema());
    }
}
