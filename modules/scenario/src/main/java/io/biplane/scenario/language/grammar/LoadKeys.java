package io.biplane.scenario.language.grammar;

import static io.biplane.scenario.language.schema.SchemaKey.defaulted;
import static io.biplane.scenario.language.schema.SchemaKey.optional;
import static io.biplane.scenario.language.schema.SchemaKey.required;

import io.biplane.scenario.language.schema.Drawable;
import io.biplane.scenario.language.schema.ListShape;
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
            "What the clients do: kv reads and upserts random rows, and may count them all; bank moves money between "
                    + "accounts and audits the total; records inserts, updates and deletes rows that several clients want, and"
                    + " finds them by key, span and secondary index; append runs transactions that read lists and append to"
                    + " them; a class of your own, with its package, does what you"
                    + " say (docs/chaos-tests.md).");
    public static final SchemaKey<String> CLUSTER = optional(
            "cluster",
            Names.NAME_TYPE,
            "Cluster the clients connect to; needed where there are several.");
    public static final SchemaKey<String> VIRTUAL_CLUSTER = defaulted(
            "virtual_cluster",
            Names.NAME_TYPE,
            "main",
            "Virtual cluster the clients connect to. A table in system has no range of its own: it lies in system.tables, or without virtualization behind those of the other loads.");
    public static final SchemaKey<String> REGION = optional(
            "region",
            Names.NAME_TYPE,
            "Region of the clients, which must have a node. They connect to its healthy nodes, or else to "
                    + "the nearest others. Without it, clients are equally near to all nodes and use them in turn.");
    public static final SchemaKey<Integer> CLIENTS = defaulted(
            "clients",
            new Drawable<>(Quantities.count("client-count", 1, 10_000)),
            "16",
            "Connections; the clients are called <load>-1 and up.");
    public static final SchemaKey<Arrivals.Model> MODEL = defaulted(
            "model",
            ScalarType.oneOf(
                    "arrival-model", "arrival model", Names.wordsOf(Arrivals.Model.values())),
            "open",
            "open: operations are due at the rate, whatever the answers, and latency counts from "
                    + "when they were due."
                    + " closed: each client sends the next operation when the last is answered; "
                    + "hides queueing.");
    public static final SchemaKey<Double> RATE = optional(
            "rate",
            new Drawable<>(Quantities.RATE),
            "Operations due per second over all clients; 100/s by default in the open model, and 1000000/s at most. In "
                    + "the closed model an upper limit, of which each client keeps its share.");
    public static final SchemaKey<Long> FROM = defaulted(
            "from",
            new Drawable<>(Quantities.DURATION),
            "0s",
            "When the first operation is due. The clients log in at zero all the same, and an earlier fault meets their idle sessions.");
    public static final SchemaKey<Long> UNTIL = optional(
            "until",
            new Drawable<>(Quantities.DURATION),
            "From when on no operation is due; the horizon by default.");
    public static final SchemaKey<Long> RAMP = defaulted(
            "ramp",
            new Drawable<>(Quantities.DURATION),
            "0s",
            "Time over which the rate rises evenly from nothing to its full; in the closed model "
                    + "without a rate, clients begin one after another over it. What is measured "
                    + "counts from the start all the same.");
    public static final SchemaKey<Long> TIMEOUT = defaulted(
            "timeout",
            Quantities.DURATION,
            "10s",
            "After which a client gives an operation up; its outcome is unknown then. Our choice.");

    public static final SchemaKey<List<Arrivals.Operations>> ONLY = optional(
            "only",
            ListShape.oneOrMore(Quantities.OPERATIONS),
            "Of an open load, the operations that are sent: 3/17 is the 17th of client 3, 3/17-40 a "
                    + "stretch. Each is what it is without this key, at its time. Clients of which "
                    + "none is named do not connect. 'biplane shrink' writes it.");

    /** One load. */
    public static final SectionShape LOAD = SectionShape.of(
            "load",
            "Clients outside the cluster, which send SQL through a health-checked load balancer.",
            keys());

    private LoadKeys() {}

    private static SchemaKey<?>[] keys() {
        List<SchemaKey<?>> keys = new ArrayList<>(
                List.of(WORKLOAD, CLUSTER, VIRTUAL_CLUSTER, REGION, CLIENTS, MODEL, RATE));
        keys.addAll(WorkloadKeys.ALL);
        keys.addAll(List.of(FROM, UNTIL, RAMP, ONLY, TIMEOUT));
        return keys.toArray(SchemaKey<?>[]::new);
    }
}
