package io.biplane.gateway.http;

import static java.util.Map.entry;

import io.biplane.kernel.trace.StateChange;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.testbed.cluster.SimClusters;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Events in words. A template names the host and the fields of docs/state-changes.md. */
@NullMarked
final class Sentences {
    private static final Pattern FIELD = Pattern.compile("\\{(\\w+)}");

    /** Fields whose values get the name of their cluster, where there are two. */
    private static final Pattern LOCAL_NAME = Pattern.compile("[nr]\\d+");

    /** The events that a page shows by default. */
    private static final Map<String, String> NOTABLE = Map.ofEntries(
            entry("host.kill", "{host} was killed."),
            entry("host.power_off", "{host} lost power."),
            entry("host.exit", "The process of {host} exited."),
            entry("node.booted", "{host} started with release {version}."),
            entry("node.joined", "{host} joined the cluster."),
            entry("node.state", "{node} is now considered {state}."),
            entry("clock.ended_process", "{host} exited because of its clock: {reason}."),
            entry("disk.ended_process", "{host} exited because of its disk: {reason}."),
            entry("drain.done", "{host} is drained."),
            entry("raft.leader", "{host} was elected leader of {range} in term {term}."),
            entry("lease.acquired", "{host} acquired the lease of {range}."),
            entry("lease.transferred", "{host} transferred the lease of {range} to {to}."),
            entry("liveness.epoch_bumped", "{host} ended the epoch leases of {node}."),
            entry("range.split", "{range} was split at {at}; the right half is {right}."),
            entry("range.replicas", "The replicas of {range} are now {replicas}."),
            entry("tenant.started", "The SQL server of {name} started on {host}."),
            entry("tenant.stopped", "The SQL server of {name} stopped on {host}."),
            entry("tenant.crashed", "The SQL server of {name} crashed on {host}."),
            entry("setting.changed", "{name} was set to {value} in {tenant}."),
            entry("version.finalized", "{scope} was finalized at version {version}."),
            entry("version.refused", "{host} refused a version for {scope}: {reason}."),
            entry("job.status", "A {type} job of {scope} has the status {status}."),
            entry("job.adopted", "{host} adopted the {type} job {job} of {scope} from {from}."),
            entry("txn.deadlocked", "{host} aborted a transaction to end a deadlock."),
            entry(
                    "replication.status",
                    "The stream into virtual cluster {tenant_id} is now: {status}."),
            entry(
                    "replication.failover_started",
                    "The failover of virtual cluster {tenant_id} began."),
            entry(
                    "replication.failback_started",
                    "The failback of virtual cluster {tenant_id} began."));

    private static final Map<String, String> ROUTINE = Map.ofEntries(
            entry("session.opened", "{client} opened a session of {tenant} on {host}."),
            entry(
                    "session.closed",
                    "The session of {client} in {tenant} on {host} ended ({reason})."),
            entry("client.reconnected", "{client} reconnected to {to}."),
            entry("session.moved", "{client} moved from {from} to {to}."),
            entry("plan.cold", "{host} planned a new statement of {tenant}."),
            entry("kv.cache_miss", "{host} missed its cache of {kind} for {tenant}."),
            entry("kv.redirect", "A request for {range} was redirected from {from} to {to}."),
            entry("lease.expired", "{host} found the lease of {range} expired."),
            entry("raft.stepdown", "{host} stepped down as leader of {range}."),
            entry("liveness.heartbeat_failed", "A liveness heartbeat of {host} failed."),
            entry("drain.phase", "The drain of {host} entered the phase {phase}."),
            entry("range.snapshot", "{host} sent a snapshot of {range} to {to}."),
            entry("job.started", "{host} started the {type} job {job} of {scope}."),
            entry(
                    "replication.replicated",
                    "Virtual cluster {tenant_id} is replicated up to {replicated_time}."));

    private Sentences() {}

    /** Empty for a routine event. */
    static Optional<String> notable(TraceEvent event) {
        return Optional.ofNullable(NOTABLE.get(kind(event))).map(template -> fill(template, event));
    }

    /** An event without a template is described by its kind and fields. */
    static String any(TraceEvent event) {
        return notable(event)
                .or(() -> Optional.ofNullable(ROUTINE.get(kind(event)))
                        .map(template -> fill(template, event)))
                .orElseGet(() -> (event.host().isEmpty() ? "The network" : event.host())
                        + " reported " + kind(event)
                        + fields(event).stream()
                                .map(field -> ", " + field.name() + " " + field.value())
                                .collect(Collectors.joining())
                        + ".");
    }

    private static String kind(TraceEvent event) {
        if (event instanceof TraceEvent.StateChanged changed) {
            return changed.change().kind();
        }
        return event instanceof TraceEvent.Fault fault ? fault.kind() : "";
    }

    private static List<StateChange.Field> fields(TraceEvent event) {
        return event instanceof TraceEvent.StateChanged changed
                ? changed.change().fields()
                : List.of();
    }

    private static String fill(String template, TraceEvent event) {
        return FIELD.matcher(template)
                .replaceAll(field -> Matcher.quoteReplacement(value(field.group(1), event)));
    }

    private static String value(String name, TraceEvent event) {
        String value = fields(event).stream()
                .filter(field -> field.name().equals(name))
                .map(field -> String.valueOf(field.value()))
                .findFirst()
                .orElse(event.host());
        if (name.equals("state")) {
            return value.toLowerCase(Locale.ROOT);
        }
        return LOCAL_NAME.matcher(value).matches()
                ? SimClusters.beside(event.host(), value)
                : value;
    }
}
