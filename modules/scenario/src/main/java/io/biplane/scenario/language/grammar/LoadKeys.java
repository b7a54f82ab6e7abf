package io.biplane.scenario.language.grammar;

import static io.biplane.scenario.language.schema.SchemaKey.defaulted;
import static io.biplane.scenario.language.schema.SchemaKey.optional;
import static io.biplane.scenario.language.schema.SchemaKey.required;

import io.biplane.scenario.language.schema.Drawable;
import io.biplane.scenario.language.schema.ListShape;
import io.biplane.scenario.language.schema.MapShape;
import io.biplane.scenario.language.schema.ScalarType;
import io.biplane.scenario.language.schema.SchemaKey;
import io.biplane.scenario.language.schema.SectionShape;
import io.biplane.scenario.language.types.Names;
import io.biplane.scenario.language.types.OwnClasses;
import io.biplane.scenario.language.types.Quantities;
import io.biplane.scenario.model.Arrivals;

import java.util.ArrayList;
import java.util.List;

/** Keys of {@code load.<name>}. */
public final class LoadKeys {
    public static final SchemaKey<OwnClasses.Workload> WORKLOAD = required(
            "workload",
            OwnClasses.WORKLOAD,
            "What the clients do. kv reads and upserts random rows, and can count all"
                    + " rows. bank transfers money between accounts and audits the total. records"
                    + " inserts, updates and deletes contended rows, and finds them by key, span"
                    + " and secondary index. append runs transactions that read lists and append to"
                    + " them. sql runs your own scripts (docs/sql-workloads.md). A fully qualified class name runs your own workload"
                    + " (docs/chaos-tests.md).");
    public static final SchemaKey<String> CLUSTER = optional(
            "cluster",
            Names.NAME_TYPE,
            "Cluster that the clients connect to; required if there are several.");
    public static final SchemaKey<String> VIRTUAL_CLUSTER = defaulted(
            "virtual_cluster",
            Names.NAME_TYPE,
            "main",
            "Virtual cluster that the clients connect to. A table in system has no range"
                    + " of its own: it is stored in system.tables, or, without virtualization,"
                    + " after the tables of the other loads.");
    public static final SchemaKey<String> REGION = optional(
            "region",
            Names.NAME_TYPE,
            "Region of the clients, which must have a node. They connect to its healthy nodes, or else to "
                    + "the nearest others. Without it, clients are equally near to all nodes and use them in turn.");
    public static final SchemaKey<List<MapShape.Named<String, Double>>> REGIONS = optional(
            "regions",
            new MapShape<>(Names.NAME_TYPE, Quantities.SHARE, 1),
            "Regions with their shares of the clients, in place of 'region': { us-east1: 70%, us-west1: 30% }."
                    + " Each has metrics of its own, such as <load>.us-east1.p99.");
    public static final SchemaKey<Integer> CLIENTS = defaulted(
            "clients",
            new Drawable<>(Quantities.count("client-count", 1, 10_000)),
            "16",
            "Number of connections; the clients are named <load>-1 and up.");
    public static final SchemaKey<Arrivals.Model> MODEL = defaulted(
            "model",
            ScalarType.oneOf(
                    "arrival-model", "arrival model", Names.wordsOf(Arrivals.Model.values())),
            "open",
            "open: operations are due at a fixed rate regardless of answers, and latency"
                    + " is measured from the due time. closed: each client sends its next operation"
                    + " when the previous one is answered, which hides queueing.");
    public static final SchemaKey<Double> RATE = optional(
            "rate",
            new Drawable<>(Quantities.RATE),
            "Operations per second over all clients; 100/s by default in the open model,"
                    + " and at most 1000000/s. In the closed model it is an upper limit, divided"
                    + " evenly among the clients.");
    public static final SchemaKey<Long> FROM = defaulted(
            "from",
            new Drawable<>(Quantities.DURATION),
            "0s",
            "When the first operation is due. The clients still log in at time zero, so"
                    + " an earlier fault affects their idle sessions.");
    public static final SchemaKey<Long> UNTIL = optional(
            "until",
            new Drawable<>(Quantities.DURATION),
            "When operations stop being due. Default: the horizon.");
    public static final SchemaKey<Long> RAMP = defaulted(
            "ramp",
            new Drawable<>(Quantities.DURATION),
            "0s",
            "Time over which the rate rises linearly from zero. In the closed model"
                    + " without a rate, the clients start one after another over this time."
                    + " Measurements include the ramp.");
    public static final SchemaKey<Long> SLO = optional(
            "slo",
            Quantities.DURATION,
            "Latency objective. 'availability' counts slower operations as failed, and"
                    + " 'time_to_recover' needs it.");
    public static final SchemaKey<Long> TIMEOUT = defaulted(
            "timeout",
            Quantities.DURATION,
            "10s",
            "Time after which a client abandons an operation, whose outcome is then"
                    + " unknown. The default is our choice.");

    public static final SchemaKey<Long> MAX_LIFETIME = optional(
            "max_lifetime",
            Quantities.DURATION,
            "Age at which a client replaces its connection, between two operations, as a pool does. Default: never.");
    public static final SchemaKey<Long> LIFETIME_JITTER = optional(
            "max_lifetime_jitter",
            Quantities.DURATION,
            "Each connection's lifetime is shorter by a random time up to this. Default: a tenth of max_lifetime, as CockroachDB recommends.");

    public static final SchemaKey<List<Arrivals.Operations>> ONLY = optional(
            "only",
            ListShape.oneOrMore(Quantities.OPERATIONS),
            "The only operations that an open load sends: 3/17 is the 17th of client 3,"
                    + " and 3/17-40 is a range. Each keeps the content and time that it has without"
                    + " this key. Clients without a listed operation do not connect. 'biplane"
                    + " shrink' writes this key.");

    public static final SchemaKey<Boolean> DEFAULT_CHECKS = defaulted(
            "default_checks",
            Names.BOOLEAN,
            "true",
            "Whether the load gets the safety checks of its workload if no check under expect"
                    + " names it. Turn them off if a step changes the load's rows on purpose.");

    /** One load. */
    public static final SectionShape LOAD = SectionShape.of(
            "load",
            "Clients outside the cluster, which send SQL through a health-checked load balancer.",
            keys());

    private LoadKeys() {}

    private static SchemaKey<?>[] keys() {
        List<SchemaKey<?>> keys = new ArrayList<>(
                List.of(WORKLOAD, CLUSTER, VIRTUAL_CLUSTER, REGION, REGIONS, CLIENTS, MODEL, RATE));
        keys.addAll(WorkloadKeys.ALL);
        keys.addAll(List.of(
                FROM,
                UNTIL,
                RAMP,
                ONLY,
                TIMEOUT,
                MAX_LIFETIME,
                LIFETIME_JITTER,
                SLO,
                DEFAULT_CHECKS));
        return keys.toArray(SchemaKey<?>[]::new);
    }
}
