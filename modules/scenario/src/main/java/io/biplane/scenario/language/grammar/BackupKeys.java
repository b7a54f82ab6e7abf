package io.biplane.scenario.language.grammar;

import static io.biplane.scenario.language.schema.SchemaKey.defaulted;
import static io.biplane.scenario.language.schema.SchemaKey.optional;
import static io.biplane.scenario.language.schema.SchemaKey.required;

import io.biplane.base.random.Latency;
import io.biplane.scenario.language.schema.Drawable;
import io.biplane.scenario.language.schema.ListShape;
import io.biplane.scenario.language.schema.SchemaKey;
import io.biplane.scenario.language.schema.SectionShape;
import io.biplane.scenario.language.types.Names;
import io.biplane.scenario.language.types.Quantities;
import io.biplane.scenario.language.types.Sizes;
import io.biplane.scenario.timeline.AdminVerb;
import io.biplane.scenario.timeline.ObjectStoreOutage;
import io.biplane.scenario.timeline.Refusal;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/** The verbs on backups, and the keys of the object store. */
@NullMarked
public final class BackupKeys {
    public static final SchemaKey<String> INTO = required(
            "into",
            Names.TEXT,
            "URI of the collection, such as s3://backups/main or nodelocal://1/main.");
    public static final SchemaKey<String> FROM =
            required("from", Names.TEXT, "URI of the collection.");
    public static final SchemaKey<String> SOURCE = defaulted(
            "virtual_cluster", Names.VIRTUAL_CLUSTER, "main", "The virtual cluster to back up.");
    public static final SchemaKey<String> DESTINATION = defaulted(
            "virtual_cluster",
            Names.VIRTUAL_CLUSTER,
            "main",
            "The virtual cluster to restore into. It must have no tables.");
    public static final SchemaKey<List<String>> LOAD = optional(
            "load",
            ListShape.oneOrMore(Names.NAME_TYPE),
            "Loads whose clients move to the restored virtual cluster. The step then has the metrics <id>.rpo, <id>.rto and <id>.lost_writes.");
    public static final SchemaKey<Boolean> INCREMENTAL = defaulted(
            "incremental",
            Names.BOOLEAN,
            "false",
            "Whether only the changes since the collection's latest backup are written (INTO LATEST IN).");
    public static final SchemaKey<Boolean> REVISION_HISTORY = defaulted(
            "revision_history",
            Names.BOOLEAN,
            "false",
            "Whether every version is written, instead of the newest one.");
    public static final SchemaKey<Long> AGE = defaulted(
            "age",
            new Drawable<>(Quantities.DURATION),
            "0s",
            "How far in the past the backup's time lies (AS OF SYSTEM TIME).");
    public static final SchemaKey<Boolean> JUST_BEFORE_WRITE = defaulted(
            "just_before_write",
            Names.BOOLEAN,
            "false",
            "Whether the backup's time moves back to one nanosecond before the newest write to a table. That tests the border between two backups, which a write almost never hits by chance.");
    public static final SchemaKey<Refusal> EXPECT_ERROR = optional(
            "expect_error",
            Names.REFUSAL,
            "The statement or its job must fail with this SQLSTATE, or with a message that contains this text; otherwise the run fails.");

    public static final VerbShape BACKUP = VerbShape.withShorthand(
            AdminVerb.Backup.FACTS,
            "Backs a virtual cluster up (BACKUP INTO). The step is complete when its job has ended, on whichever node. Backups of one virtual cluster run one after another.",
            INTO,
            SOURCE,
            INCREMENTAL,
            REVISION_HISTORY,
            AGE,
            JUST_BEFORE_WRITE,
            EXPECT_ERROR);
    public static final VerbShape RESTORE = VerbShape.withShorthand(
            AdminVerb.Restore.FACTS,
            "Restores the latest backup of a collection (RESTORE FROM LATEST IN). The step is complete when its job has ended, on whichever node.",
            FROM,
            DESTINATION,
            LOAD,
            StreamKeys.CLIENTS,
            EXPECT_ERROR);
    public static final VerbShape OUTAGE = VerbShape.of(
            ObjectStoreOutage.FACTS,
            "Every request to the object store (s3://) fails. A write in flight may have happened nevertheless.");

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
