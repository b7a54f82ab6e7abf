package io.biplane.kvserver.liveness;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.kernel.host.HostServices;
import io.biplane.kv.address.AddressBook;
import io.biplane.kv.clock.HybridClock;
import io.biplane.kv.config.NodeView;
import io.biplane.settings.kv.KvConfig;

/**
 * What store liveness is made from.
 *
 * @param node the node, its peers, timings, clock, liveness view and machine
 * @param version active version: below {@link ClusterVersion#LEADER_LEASES} nothing needs support
 *     and none is asked for
 * @param view where replicas read support
 */
public record StoreLivenessSetup(
        NodeLivenessSetup node, NodeView<ClusterVersion> version, NodeView<SupportView> view) {
    NodeId self() {
        return node.self();
    }

    KvConfig.LivenessTimings timings() {
        return node.config().liveness();
    }

    /**
     * A ping and its timeout, then a dial and a heartbeat, which may take as long together: 13 s.
     * Source: CockroachDB {@code StoreLivenessWithdrawalGracePeriod}.
     */
    long reconnectNanos() {
        KvConfig.RoutingTimings routing = node.config().routing();
        return routing.probeNanos() + 2 * routing.sendTimeoutNanos();
    }

    HybridClock clock() {
        return node.clock();
    }

    HostServices services() {
        return node.services();
    }

    AddressBook nodes() {
        return node.nodes();
    }
}
