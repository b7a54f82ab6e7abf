package io.biplane.scenario.language.bind;

import io.biplane.scenario.language.grammar.LoadKeys;
import io.biplane.scenario.language.grammar.WorkloadKeys;
import io.biplane.scenario.language.schema.Fields;
import io.biplane.scenario.language.schema.MapShape;
import io.biplane.scenario.language.schema.SchemaKey;
import io.biplane.scenario.language.types.DurationText;
import io.biplane.scenario.language.types.OwnClasses;
import io.biplane.scenario.model.Arrivals;
import io.biplane.scenario.model.LoadSpec;
import io.biplane.scenario.model.WorkloadSpec;

import java.util.List;
import java.util.Optional;

/** Binds one load. */
record LoadBinder(Known known, SqlBinder sql, long horizonNanos) {
    /** Operations per second of an open load that names no rate. Our choice. */
    private static final double DEFAULT_RATE = 100;

    /**
     * Operations per second of an open load at most. Each one is generated and kept whether or not
     * the cluster keeps up. Our choice: far more than a simulated cluster serves.
     */
    private static final long OPEN_RATE_MAX = 1_000_000;

    /** Larger values are declared. */
    private static final int REAL_VALUE_BYTES_MAX = 1 << 20;

    /** Room for a value's name and its filler. */
    private static final int DECLARED_VALUE_BYTES_MIN = 128;

    /** The load, or empty when its keys had problems. */
    Optional<LoadSpec> bind(MapShape.Named<String, Fields> entry) {
        Fields fields = entry.value();
        String virtualCluster = virtualCluster(entry);
        List<String> regions = ClientRegions.of(fields, known);
        if (fields.isBroken()) {
            return Optional.empty();
        }
        OwnClasses.Workload workload = fields.value(LoadKeys.WORKLOAD);
        long until = fields.optional(LoadKeys.UNTIL).orElse(horizonNanos);
        checkKeysFit(fields, workload);
        checkTimes(fields, until);
        checkRate(fields);
        checkTimeout(fields);
        checkShares(fields);
        checkOnly(fields);
        checkValues(fields);
        return Optional.of(new LoadSpec(
                entry.key(),
                virtualCluster,
                regions,
                workload(fields, workload),
                fields.value(LoadKeys.CLIENTS),
                arrivals(fields, until),
                fields.value(LoadKeys.TIMEOUT),
                lifetime(fields),
                fields.optional(LoadKeys.SLO),
                fields.value(LoadKeys.DEFAULT_CHECKS),
                entry.position()));
    }

    /** Where its table lives, by full name, as far as that is sure. */
    private String virtualCluster(MapShape.Named<String, Fields> entry) {
        Fields fields = entry.value();
        boolean isClusterSure = !known.clusters().areSeveral() || fields.isSure(LoadKeys.CLUSTER);
        if (!fields.isSure(LoadKeys.VIRTUAL_CLUSTER) || !isClusterSure) {
            return "";
        }
        String name = fields.value(LoadKeys.VIRTUAL_CLUSTER);
        Optional<String> cluster = fields.optional(LoadKeys.CLUSTER);
        if (cluster.isPresent()) {
            return known.clusters()
                    .named(cluster.get(), fields.position(LoadKeys.CLUSTER))
                    .map(found -> known.virtualCluster(
                            found.cluster() + "." + name,
                            fields.position(LoadKeys.VIRTUAL_CLUSTER)))
                    .orElse(name);
        }
        if (known.clusters().areSeveral()) {
            List<String> names =
                    known.clusters().names().stream().map(ClusterNames::cluster).toList();
            known.context()
                    .mistake(
                            entry.position(),
                            "load '" + entry.key() + "' does not say to which cluster it goes",
                            "add cluster: " + String.join(", or cluster: ", names));
            return name;
        }
        return known.virtualCluster(name, fields.position(LoadKeys.VIRTUAL_CLUSTER));
    }

    private static boolean isDeclared(Fields fields) {
        return fields.optional(WorkloadKeys.DECLARED)
                .orElse(fields.value(WorkloadKeys.VALUE_BYTES) > REAL_VALUE_BYTES_MAX);
    }

    private void checkValues(Fields fields) {
        int bytes = fields.value(WorkloadKeys.VALUE_BYTES);
        if (isDeclared(fields) ? bytes < DECLARED_VALUE_BYTES_MIN : bytes > REAL_VALUE_BYTES_MAX) {
            known.context()
                    .mistake(
                            fields.position(WorkloadKeys.DECLARED),
                            isDeclared(fields)
                                    ? "a declared value has 128B to 16MiB"
                                    : "a real value has 16B to 1MiB",
                            "change 'value_size', or remove 'declared'");
        }
    }

    private static Arrivals arrivals(Fields fields, long until) {
        Arrivals.Model model = fields.value(LoadKeys.MODEL);
        return new Arrivals(
                model,
                fields.optional(LoadKeys.RATE)
                        .orElse(model == Arrivals.Model.OPEN ? DEFAULT_RATE : 0),
                fields.value(LoadKeys.FROM),
                until,
                fields.value(LoadKeys.RAMP),
                fields.optional(LoadKeys.ONLY).orElse(List.of()));
    }

    private WorkloadSpec workload(Fields fields, OwnClasses.Workload workload) {
        return switch (workload.kind()) {
            case KV ->
                new WorkloadSpec.Kv(
                        fields.value(WorkloadKeys.KEYS),
                        fields.value(WorkloadKeys.VALUE_BYTES),
                        isDeclared(fields),
                        new WorkloadSpec.Queries(
                                fields.value(WorkloadKeys.READ_PERCENT),
                                fields.value(WorkloadKeys.SPAN_PERCENT),
                                fields.value(WorkloadKeys.STATEMENTS)));
            case BANK ->
                new WorkloadSpec.Bank(
                        fields.value(WorkloadKeys.ACCOUNTS),
                        fields.value(WorkloadKeys.MAX_TRANSFER));
            case RECORDS ->
                new WorkloadSpec.Records(
                        fields.value(WorkloadKeys.ROWS),
                        fields.value(WorkloadKeys.READ_PERCENT),
                        fields.value(WorkloadKeys.SCHEMA_CHANGE_PERCENT),
                        fields.value(WorkloadKeys.SECONDARY_INDEX));
            case APPEND ->
                new WorkloadSpec.Append(
                        fields.value(WorkloadKeys.LISTS),
                        fields.value(WorkloadKeys.MAX_TXN_LENGTH),
                        fields.value(WorkloadKeys.THINK),
                        fields.value(WorkloadKeys.MAX_WRITES_PER_KEY));
            case SQL -> sql.workload(fields);
            case OWN -> new WorkloadSpec.Own(workload.word());
        };
    }

    private void checkKeysFit(Fields fields, OwnClasses.Workload workload) {
        for (SchemaKey<?> key : WorkloadKeys.foreignTo(workload.kind())) {
            if (fields.isChanged(key)) {
                known.context()
                        .mistake(
                                fields.position(key),
                                "workload " + workload.word() + " has no '" + key.name() + "'",
                                "leave it out, or set workload: "
                                        + String.join(" or ", WorkloadKeys.kindsWith(key)));
            }
        }
    }

    private void checkRate(Fields fields) {
        fields.optional(LoadKeys.RATE)
                .filter(rate -> rate == 0)
                .ifPresent(rate -> known.context()
                        .mistake(fields.position(LoadKeys.RATE), "a rate of 0/s gives no load"));
        if (fields.value(LoadKeys.MODEL) == Arrivals.Model.OPEN
                && fields.optional(LoadKeys.RATE).orElse(DEFAULT_RATE) > OPEN_RATE_MAX) {
            known.context()
                    .mistake(
                            fields.position(LoadKeys.RATE),
                            "the rate of an open load is limited to " + OPEN_RATE_MAX + "/s",
                            "lower it, or set model: closed to send as fast as the cluster answers");
        }
    }

    private void checkTimeout(Fields fields) {
        if (fields.value(LoadKeys.TIMEOUT) == 0) {
            known.context()
                    .mistake(
                            fields.position(LoadKeys.TIMEOUT),
                            "with a timeout of 0s every operation is given up",
                            "for clients that wait to the end, set timeout: "
                                    + DurationText.print(horizonNanos));
        }
    }

    private Optional<LoadSpec.Lifetime> lifetime(Fields fields) {
        Optional<Long> jitter = fields.optional(LoadKeys.LIFETIME_JITTER);
        Optional<LoadSpec.Lifetime> lifetime = fields.optional(LoadKeys.MAX_LIFETIME)
                .map(max -> new LoadSpec.Lifetime(max, jitter.orElse(max / 10)));
        if (lifetime.map(age -> age.jitterNanos() >= age.maxNanos()).orElse(jitter.isPresent())) {
            known.context()
                    .mistake(
                            fields.position(
                                    jitter.isPresent()
                                            ? LoadKeys.LIFETIME_JITTER
                                            : LoadKeys.MAX_LIFETIME),
                            "'max_lifetime' must be above 0s, and above 'max_lifetime_jitter'",
                            "write it like max_lifetime: 5m, max_lifetime_jitter: 30s");
        }
        return lifetime;
    }

    private void checkShares(Fields fields) {
        checkShare(fields, WorkloadKeys.SPAN_PERCENT, "spans");
        checkShare(fields, WorkloadKeys.SCHEMA_CHANGE_PERCENT, "schema changes");
    }

    private void checkShare(Fields fields, SchemaKey<Integer> key, String what) {
        int reads = fields.value(WorkloadKeys.READ_PERCENT);
        int others = fields.value(key);
        if (reads + others > 100) {
            known.context()
                    .mistake(
                            fields.position(key),
                            reads + " % reads and " + others + " % " + what
                                    + " are more than 100 %",
                            "set " + key.name() + ": " + (100 - reads) + ", or lower read_percent");
        }
    }

    private void checkOnly(Fields fields) {
        List<Arrivals.Operations> only = fields.optional(LoadKeys.ONLY).orElse(List.of());
        int clients = fields.value(LoadKeys.CLIENTS);
        if (!only.isEmpty() && fields.value(LoadKeys.MODEL) == Arrivals.Model.CLOSED) {
            known.context()
                    .mistake(
                            fields.position(LoadKeys.ONLY),
                            "a closed load has no operations that could be named: when one is due"
                                    + " depends on the answers before",
                            "leave 'only' out, or set model: open");
        }
        only.stream()
                .filter(operations -> operations.client() > clients)
                .findFirst()
                .ifPresent(operations -> known.context()
                        .mistake(
                                fields.position(LoadKeys.ONLY),
                                "there is no client " + operations.client() + ": the load has "
                                        + clients));
    }

    private void checkTimes(Fields fields, long until) {
        long from = fields.value(LoadKeys.FROM);
        if (fields.has(LoadKeys.UNTIL) && until <= from) {
            known.context()
                    .mistake(
                            fields.position(LoadKeys.UNTIL),
                            "the load ends at " + DurationText.print(until)
                                    + ", before it begins at " + DurationText.print(from));
        } else if (until > horizonNanos) {
            known.context()
                    .mistake(
                            fields.position(LoadKeys.UNTIL),
                            "the load ends at " + DurationText.print(until) + ", after the horizon "
                                    + DurationText.print(horizonNanos),
                            "leave 'until' out, or set horizon: " + DurationText.print(until));
        } else if (from >= horizonNanos) {
            known.context()
                    .mistake(
                            fields.position(LoadKeys.FROM),
                            "the load begins at " + DurationText.print(from)
                                    + ", not before the horizon "
                                    + DurationText.print(horizonNanos));
        } else if (fields.value(LoadKeys.RAMP) > until - from) {
            known.context()
                    .mistake(
                            fields.position(LoadKeys.RAMP),
                            "the load lasts " + DurationText.print(until - from)
                                    + ", and its rate would rise for "
                                    + DurationText.print(fields.value(LoadKeys.RAMP)));
        }
    }
}
