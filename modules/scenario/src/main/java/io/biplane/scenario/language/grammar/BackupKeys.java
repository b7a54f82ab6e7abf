package io.biplane.scenario.language.grammar;

import static io.biplane.scenario.language.schema.SchemaKey.defaulted;

import io.biplane.base.random.Latency;
import io.biplane.scenario.language.schema.SchemaKey;
import io.biplane.scenario.language.schema.SectionShape;
import io.biplane.scenario.language.types.Quantities;
import io.biplane.scenario.language.types.Sizes;

import org.jspecify.annotations.NullMarked;

/** The keys of the object store. */
@NullMarked
public final class BackupKeys {

    public static final SchemaKey<Latency.Uniform> LATENCY = defaulted(
            "latency",
            Quantities.LATENCY,
            "30ms ± 10ms",
            "Round trip of a request, in addition to transferring its bytes. Default: our choice, typical of S3 within a region.");
    public static final SchemaKey<Long> BANDWIDTH = defaulted(
            "bandwidth",
            Sizes.BANDWIDTH,
            "100MiB/s",
            "Bandwidth for all reads and writes together. Default: our choice.");

    public static final SectionShape OBJECT_STORE = SectionShape.of(
            "object_store",
            "The simulated store behind s3://, which all clusters share.",
            LATENCY,
            BANDWIDTH);

    private BackupKeys() {}
}
