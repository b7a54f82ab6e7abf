package io.biplane.explain.event;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The sentence for one kind of event.
 *
 * @param template has {@code {host}} and the event's fields in braces, and details in brackets
 * @param isNotable whether the console shows the event by default
 */
public record EventSentence(String kind, String template, boolean isNotable) {
    private static final Pattern FIELD = Pattern.compile("\\{(\\w+)}");
    private static final Pattern DETAIL = Pattern.compile("\\[([^]]*)]");

    private static final List<EventSentence> ALL = List.of(
            notable("host.kill", "{host} was killed"),
            notable("host.power_off", "{host} lost power"),
            notable("host.exit", "the process of {host} exited"),
            routine(
                    "breaker.tripped",
                    "{host} stopped waiting for the replica of {range} on {node}"),
            routine("changefeed.checkpoint", "changefeed {job} of {scope} reached {high_water}"),
            notable(
                    "changefeed.restarted",
                    "a changefeed of {scope} goes back to its checkpoint[ (job {job}): {reason}]"),
            routine("changefeed.started", "{host} runs changefeed {job} of {scope} from {from}"),
            routine("client.reconnected", "{client} reconnected to {to}"),
            notable("clock.ended_process", "{host} exited because of its clock: {reason}"),
            routine("clock.jumped_back", "the clock of {host} jumped back by {by}"),
            routine("clock.refused", "{host} refused a timestamp of {from} that was {ahead} ahead"),
            routine("clock.unreliable", "{host} found its clock unreliable: {reason}"),
            routine("clock.waiting", "{host} had {left} to wait for its clock before starting"),
            routine("cluster.refused", "{host} exited because most nodes refused it: {reason}"),
            routine("connection.refused", "{by} refused a connection of {host}: {reason}"),
            routine(
                    "descriptor_lease.awaited",
                    "a schema change of {tenant} on {host} began to wait for {holder}"),
            routine(
                    "descriptor_lease.ended",
                    "a schema change of {tenant} on {host} stopped waiting for {holder}"),
            notable("disk.ended_process", "{host} exited because of its disk: {reason}"),
            notable("drain.done", "{host} is drained"),
            routine("drain.phase", "the drain of {host} entered the phase {phase}[ for {tenant}]"),
            routine("drain.remaining", "the drain of {host} had {count} left to move"),
            routine("flow.cut", "{host} cut off its part of a query of {tenant} from {gateway}"),
            routine(
                    "flow.refused",
                    "{host} refused its part of a query of {tenant} from {gateway}"),
            routine("flow.rerun", "{host} ran a query of {tenant} again by itself, after {code}"),
            notable("job.adopted", "{host} adopted the {type} job {job} of {scope} from {from}"),
            routine(
                    "job.checkpoint_refused",
                    "{host} lost its claim on the {type} job {job} of {scope}"),
            routine("job.started", "{host} started the {type} job {job} of {scope}"),
            notable(
                    "job.status",
                    "a {type} job of {scope} has the status {status}[ (job {job}, on {host})]"),
            routine("kv.cache_miss", "{host} missed its cache of {kind} for {tenant}"),
            routine("kv.redirect", "a request for {range} was redirected from {from} to {to}"),
            routine("lb.backend", "the load balancer marked {node} as {up} for {tenant}"),
            notable(
                    "lease.acquired",
                    "{host} acquired the lease of {range}[ (sequence {seq}, {kind})]"),
            routine("lease.expired", "{host} found the lease of {range} expired"),
            notable("lease.transferred", "{host} transferred the lease of {range} to {to}"),
            notable(
                    "liveness.epoch_bumped",
                    "{host} ended the epoch leases of {node}[ (new epoch {epoch})]"),
            routine("liveness.heartbeat_failed", "a liveness heartbeat of {host} failed"),
            routine("liveness.support_kept", "{host} kept supporting {peer} for {left}"),
            notable("node.booted", "{host} started with release {version}"),
            routine("node.disk_refused", "{host} refused its disk: {reason}"),
            notable("node.joined", "{host} joined the cluster[ as node {node}]"),
            routine("node.moved", "{node} moved from {from} to {host}"),
            notable("node.state", "{node} is now considered {state}[ by {host}]"),
            routine("plan.cold", "{host} planned a new statement of {tenant}"),
            notable("raft.leader", "{host} was elected leader of {range} in term {term}"),
            routine("raft.stepdown", "{host} stepped down as leader of {range}"),
            routine("range.garbage_collected", "{host} collected old versions of {range}"),
            notable("range.replicas", "the replicas of {range} are now {replicas}[ (on {host})]"),
            routine("range.snapshot", "{host} sent a snapshot of {range} to {to}"),
            routine("range.snapshot_delivered", "the snapshot of {range} from {host} reached {to}"),
            routine(
                    "range.snapshot_failed",
                    "the snapshot of {range} from {host} to {to} failed: {reason}"),
            notable(
                    "range.split",
                    "{range} was split at {at}; the right half is {right}[ (on {host})]"),
            routine(
                    "range.transfer_refused",
                    "{host} did not transfer the lease of {range} to {to}: {reason}"),
            notable(
                    "replication.failback_started",
                    "the failback of virtual cluster {tenant_id} began[ on {host}, reverting to {divergence_time}]"),
            notable(
                    "replication.failover_started",
                    "the failover of virtual cluster {tenant_id} began[ on {host}, to {failover_time}]"),
            routine(
                    "replication.reader_starting",
                    "{host} began to start virtual cluster {tenant_id} as a reader of virtual cluster {standby_id}"),
            routine(
                    "replication.replicated",
                    "virtual cluster {tenant_id} is replicated up to {replicated_time}[ (on {host})]"),
            notable(
                    "replication.status",
                    "the stream into virtual cluster {tenant_id} is now: {status}[ (on {host})]"),
            routine(
                    "session.closed",
                    "the session of {client} in {tenant} on {host} ended ({reason})"),
            routine("session.moved", "{client} moved from {from} to {to}"),
            routine("session.opened", "{client} opened a session of {tenant} on {host}"),
            notable("setting.changed", "{name} was set to {value} in {tenant}"),
            routine("statistics.flushed", "{host} wrote the statistics of {tenant}"),
            notable("tenant.crashed", "the SQL server of {name} crashed on {host}"),
            notable("tenant.started", "the SQL server of {name} started on {host}"),
            notable("tenant.stopped", "the SQL server of {name} stopped on {host}"),
            notable(
                    "txn.deadlocked",
                    "{host} aborted a transaction to end a deadlock[ ({txn}, which waited for {waited_for})]"),
            routine("txn.pushed", "{host} aborted {txn} after a push"),
            routine("txn.recovered", "{host} recovered {txn} as {outcome}"),
            notable("version.finalized", "{scope} was finalized at version {version}[ on {host}]"),
            notable("version.refused", "{host} refused a version for {scope}: {reason}"),
            routine(
                    "wall.refused",
                    "{batches} batches of {tenant} for the keys of {against} were refused"));

    private static final Map<String, EventSentence> BY_KIND = new TreeMap<>();

    static {
        ALL.forEach(sentence -> BY_KIND.put(sentence.kind(), sentence));
    }

    private static EventSentence notable(String kind, String template) {
        return new EventSentence(kind, template, true);
    }

    private static EventSentence routine(String kind, String template) {
        return new EventSentence(kind, template, false);
    }

    /** Empty for a kind without a sentence. */
    public static Optional<EventSentence> of(String kind) {
        return Optional.ofNullable(BY_KIND.get(kind));
    }

    /** A whole sentence without the details. Hosts that report one change may give equal ones. */
    public String brief(UnaryOperator<String> fields) {
        String words = DETAIL.matcher(template).replaceAll("");
        return fill(Character.toUpperCase(words.charAt(0)) + words.substring(1), fields) + ".";
    }

    /** A line for a list, with each detail whose fields have values. */
    public String detailed(UnaryOperator<String> fields) {
        String words = DETAIL.matcher(template)
                .replaceAll(detail -> isKnown(detail.group(1), fields) ? "$1" : "");
        return fill(words, fields);
    }

    private static boolean isKnown(String words, UnaryOperator<String> fields) {
        return FIELD.matcher(words)
                .results()
                .noneMatch(field -> fields.apply(field.group(1)).isEmpty());
    }

    private static String fill(String words, UnaryOperator<String> fields) {
        return FIELD.matcher(words)
                .replaceAll(field -> Matcher.quoteReplacement(
                        inWords(field.group(1), fields.apply(field.group(1)))));
    }

    private static String inWords(String field, String value) {
        return switch (field) {
            case "state" -> value.toLowerCase(Locale.ROOT);
            case "up" -> Boolean.parseBoolean(value) ? "up" : "down";
            default -> value;
        };
    }
}
