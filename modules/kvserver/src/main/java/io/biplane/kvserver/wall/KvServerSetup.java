package io.biplane.kvserver.wall;

import io.biplane.base.id.NodeId;
import io.biplane.kernel.host.HostServices;
import io.biplane.kv.address.AddressBook;
import io.biplane.kv.clock.HybridClock;
import io.biplane.kv.config.KvCostModel;
import io.biplane.kv.config.NodeView;
import io.biplane.kv.server.TenantDirectory;
import io.biplane.settings.registry.LiveSettings;

/**
 * What a kv-server is made from.
 *
 * @param nodes who is where, seen from its node
 * @param clock the node's hybrid clock
 * @param tenants what the node knows of the virtual clusters
 * @param settings the node's cluster settings
 * @param costs CPU time of its work
 * @param services the machine
 */
public record KvServerSetup(
        AddressBook nodes,
        HybridClock clock,
        NodeView<TenantDirectory> tenants,
        LiveSettings settings,
        KvCostModel costs,
        HostServices services) {
    NodeId self() {
        return nodes.self();
    }
}
