package io.biplane.kv.route;

import io.biplane.base.id.NodeId;
import io.biplane.kv.address.AddressBook;
import io.biplane.kv.address.Locality;
import io.biplane.kv.address.NodeDescriptor;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.RangeDescriptor;
import io.biplane.kv.api.ReplicaDescriptor;
import io.biplane.kv.clock.HybridClock;
import io.biplane.kv.config.ClosedTimestampSettings;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.settings.kv.Nanos;
import io.biplane.settings.registry.LiveSettings;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingScope;

import org.jspecify.annotations.NullMarked;

import java.util.Comparator;
import java.util.Optional;

/**
 * Which reads any replica may serve, and which replica is asked first. Source: CockroachDB's
 * {@code kvfollowerreadsccl} package.
 */
@NullMarked
public final class FollowerReads {
    /** How the refusal begins when the nearest replica cannot serve a bounded-staleness read. */
    public static final String UNSATISFIED_BOUND =
            "bounded staleness read with minimum timestamp bound of ";

    private static final Setting<Boolean> ENABLED =
            Setting.bool("kv.closed_timestamp.follower_reads.enabled", SettingScope.SYSTEM_VISIBLE);

    /** Source: the default of CockroachDB's {@code kv.closed_timestamp.propagation_slack}. */
    private static final long PROPAGATION_SLACK_NANOS = Nanos.SECONDS;

    private FollowerReads() {}

    /** How old a read must be for followers to have closed its time; 4.2 s by default. */
    public static long lagNanos(LiveSettings settings) {
        return settings.value(ClosedTimestampSettings.TARGET_DURATION).toNanos()
                + settings.value(ClosedTimestampSettings.SIDE_TRANSPORT_INTERVAL)
                        .toNanos()
                + PROPAGATION_SLACK_NANOS;
    }

    /** Whether a replica that has closed the batch's read time may serve it. */
    public static boolean isEligible(BatchRequest batch, LiveSettings settings) {
        return batch.isHistorical()
                && settings.value(ENABLED)
                && batch.requests().stream().allMatch(request -> isOwnRead(batch, request));
    }

    /** Whether a replica that has closed the future may serve a read or refresh of the present. */
    public static boolean isEligibleIfGlobal(BatchRequest batch, LiveSettings settings) {
        return !batch.isLockingRead()
                && !batch.onlySkipsLocked()
                && settings.value(ENABLED)
                && batch.requests().stream()
                        .allMatch(request -> isOwnRead(batch, request)
                                || (request instanceof KvRequest.Refresh
                                        && !batch.readAt().isZero()));
    }

    /** Another cluster's keys may be a standby's, whose history arrives below closed timestamps. */
    private static boolean isOwnRead(BatchRequest batch, KvRequest request) {
        return request.returnsRows()
                && TenantKeys.owner(request.span().start()).equals(batch.tenant());
    }

    /** Whether a batch is old enough to be sent to the nearest replica. */
    static boolean isLikely(BatchRequest batch, LiveSettings settings, HybridClock clock) {
        return isEligible(batch, settings)
                && (batch.hasBoundedStaleness()
                        || clock.peek().wallNanos() - batch.readAt().wallNanos()
                                >= lagNanos(settings));
    }

    /** The replica on this node, or else the nearest by locality; on a tie the leaseholder. */
    static Optional<NodeId> nearest(
            RangeDescriptor range, Optional<NodeId> leaseholder, AddressBook nodes) {
        Locality here = locality(nodes.self(), nodes);
        return range.replicas().stream()
                .filter(replica -> replica.isVoter() || replica.isNonVoter())
                .map(ReplicaDescriptor::node)
                .max(Comparator.<NodeId, Boolean>comparing(nodes.self()::equals)
                        .thenComparingInt(node -> here.tiersShared(locality(node, nodes)))
                        .thenComparing(node -> leaseholder.equals(Optional.of(node))));
    }

    private static Locality locality(NodeId node, AddressBook nodes) {
        return nodes.descriptor(node).map(NodeDescriptor::locality).orElse(Locality.UNKNOWN);
    }
}
