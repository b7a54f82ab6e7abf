package io.biplane.scenario.language.grammar;

import static io.biplane.scenario.language.schema.SchemaKey.defaulted;
import static io.biplane.scenario.language.schema.SchemaKey.optional;
import static io.biplane.scenario.language.schema.SchemaKey.required;

import io.biplane.base.random.SimRandom;
import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.schema.Drawable;
import io.biplane.scenario.language.schema.ScalarType;
import io.biplane.scenario.language.schema.SchemaKey;
import io.biplane.scenario.language.schema.SectionShape;
import io.biplane.scenario.language.types.Names;
import io.biplane.scenario.language.types.Quantities;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/** Keys of {@code streams.<name>}, and the values of the verbs on streams. */
@NullMarked
public final class StreamKeys {
    public static final SchemaKey<String> FROM = required(
            "from",
            Names.VIRTUAL_CLUSTER,
            "The source, such as east.main. Of a cluster without virtualization, all tables are replicated.");
    public static final SchemaKey<String> TO = required(
            "to",
            Names.VIRTUAL_CLUSTER,
            "The virtual cluster that the stream creates in another cluster, such as west.main. That cluster is virtualized, and has no virtual cluster main by default.");
    public static final SchemaKey<Long> AT = defaulted(
            "at", new Drawable<>(Quantities.DURATION), "0s", "When the stream is created.");
    public static final SchemaKey<Long> RETENTION = optional(
            "retention",
            Quantities.DURATION,
            "How far behind the replicated time a failover may go (RETENTION). Default: 4h.");
    public static final SchemaKey<Long> EXPIRATION_WINDOW = optional(
            "expiration_window",
            Quantities.DURATION,
            "How long the source keeps its history without a heartbeat from the standby (EXPIRATION WINDOW). Default: 24h.");
    public static final SchemaKey<Boolean> READER = defaulted(
            "reader",
            Names.BOOLEAN,
            "false",
            "Whether the standby gets a reader cluster (READ VIRTUAL CLUSTER), which sql steps name as west.main-readonly.");

    public static final SchemaKey<Boolean> STARTS_COMPLETE = defaulted(
            "starts_complete",
            Names.BOOLEAN,
            "false",
            "Whether the stream is replicating at the start, and the standby has all of the source's 'data'. The initial scan then costs the run nothing.");

    public static final SectionShape STREAM = SectionShape.of(
            "stream",
            "A stream of physical cluster replication (CREATE VIRTUAL CLUSTER … FROM REPLICATION). Both clusters get rangefeeds and a user for it.",
            FROM,
            TO,
            AT,
            RETENTION,
            EXPIRATION_WINDOW,
            READER,
            STARTS_COMPLETE);

    private static final String LATEST = "latest";

    /** A time of the run; empty for {@code latest}. */
    static final ScalarType<Optional<Long>> FAILOVER_TIME = ScalarType.<Optional<Long>>text(
                    "failover-time",
                    "latest, or a time of the run such as 30s",
                    LATEST,
                    LATEST + "|" + Quantities.DURATION.pattern(),
                    (text, position) -> text.equals(LATEST)
                            ? Optional.empty()
                            : Optional.of(Quantities.DURATION.parser().parse(text, position)))
            .drawnBy(StreamKeys::between);

    public static final SchemaKey<Long> DNS_TTL = required(
            "dns_ttl",
            new Drawable<>(Quantities.DURATION),
            "How long the clients' name still leads to the old address after the step has changed it.");
    public static final SectionShape MOVING_CLIENTS = SectionShape.of(
            "moving-clients",
            "Clients that find the new primary by its name. Each moves when the name has expired and its connection fails or times out.",
            DNS_TTL);

    private StreamKeys() {}

    private static String between(Optional<Long> from, Optional<Long> to, SimRandom random)
            throws BadValue {
        if (from.isEmpty() || to.isEmpty()) {
            throw BadValue.meaning(
                    "'latest' cannot be the end of a range; write two times, such as 20s..40s");
        }
        return Quantities.DURATION.drawer().orElseThrow().draw(from.get(), to.get(), random);
    }
}
