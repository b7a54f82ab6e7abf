package io.biplane.scenario.language.grammar;

import static io.biplane.scenario.language.schema.SchemaKey.defaulted;
import static io.biplane.scenario.language.schema.SchemaKey.optional;

import io.biplane.base.id.ClusterVersion;
import io.biplane.scenario.language.schema.Drawable;
import io.biplane.scenario.language.schema.SchemaKey;
import io.biplane.scenario.language.types.Names;
import io.biplane.scenario.language.types.Quantities;
import io.biplane.scenario.timeline.ProcessVerb;
import io.biplane.scenario.timeline.Target;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/** The verb {@code rollout}. */
@NullMarked
public final class RolloutKeys {
    public static final SchemaKey<List<Target>> NODE = defaulted(
            "node",
            VerbShape.NODE.shape(),
            "all_nodes",
            "The nodes. They are replaced from the highest number down.");
    public static final SchemaKey<ClusterVersion> VERSION = optional(
            "version",
            new Drawable<>(Names.VERSION),
            "Release of the new binary. Default: the one that each node has.");
    public static final SchemaKey<Long> GRACE = defaulted(
            "grace",
            new Drawable<>(Quantities.DURATION),
            "5m",
            "Time from SIGTERM to SIGKILL (terminationGracePeriodSeconds). Default: that of CockroachDB's operator; Kubernetes' own is 30s.");
    public static final SchemaKey<Long> PROBE_DELAY = defaulted(
            "probe_delay",
            Quantities.DURATION,
            "10s",
            "Time from the start of a process to its first readiness probe (initialDelaySeconds).");
    public static final SchemaKey<Long> PROBE_PERIOD = defaulted(
            "probe_period",
            Quantities.DURATION,
            "5s",
            "Time between two readiness probes (periodSeconds); at least 1s.");
    public static final SchemaKey<Long> MIN_READY = defaulted(
            "min_ready",
            new Drawable<>(Quantities.DURATION),
            "0s",
            "How long a node must stay ready before the next one is terminated (minReadySeconds).");
    public static final SchemaKey<Boolean> WAIT_FOR_REPLICATION = defaulted(
            "wait_for_replication",
            Names.BOOLEAN,
            "false",
            "Whether the step waits until no range is under-replicated, before each node and after the last.");
    public static final SchemaKey<Long> TIMEOUT = defaulted(
            "timeout",
            Quantities.DURATION,
            "10m",
            "The longest wait for a node to become ready, or for the replication. After it the step fails.");

    public static final VerbShape ROLLOUT = VerbShape.withShorthand(
            ProcessVerb.Rollout.FACTS,
            "Restarts or upgrades nodes as a Kubernetes StatefulSet does. Each node drains, is killed if that outlasts the grace period, starts again and must become ready.",
            NODE,
            VERSION,
            GRACE,
            PROBE_DELAY,
            PROBE_PERIOD,
            MIN_READY,
            WAIT_FOR_REPLICATION,
            TIMEOUT);

    private RolloutKeys() {}
}
