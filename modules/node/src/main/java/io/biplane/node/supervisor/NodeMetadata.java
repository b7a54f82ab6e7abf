package io.biplane.node.supervisor;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.kernel.host.Disk;
import io.biplane.kv.address.NodeDescriptor;
import io.biplane.node.join.ClusterSeat;
import io.biplane.sqlserver.system.ControlState;
import io.biplane.sqlserver.system.ControlStateCodec;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * What a node keeps on its disk beside its store: whose disk it is, the active storage cluster
 * version it has promised to work by, and its last copy of the control state, so that a process
 * that starts knows its virtual clusters before the ranges answer.
 *
 * <p>Source: CockroachDB keeps cluster and node id ({@code StoreIdent}) and the version in each
 * store ({@code STORAGE_MIN_VERSION}) and caches system settings in store-local keys
 * ({@code settings_cache.go}). Three mutable fields; all are values, absent while nobody has the
 * disk.
 */
final class NodeMetadata {
    private static final String SEAT = "cluster-seat";
    private static final String VERSION = "cluster-version";
    private static final String CONTROL = "control-state";
    private static final String TOMBSTONES = "node-tombstones";
    private static final int FORMAT = 1;

    private final Disk disk;

    /** The settings that count until the disk has a copy of the control state. */
    private final SortedMap<String, String> firstSettings;
    /** Which cluster the node belongs to and its id there; empty until it has joined. */
    private Optional<ClusterSeat> seat;
    /** What it has promised to work by; empty: that of its seat. Never falls. */
    private Optional<ClusterVersion> version;
    /** Its last copy of the control state; empty: that of a new cluster. */
    private Optional<ControlState> control;

    private NodeMetadata(Disk disk, SortedMap<String, String> firstSettings) {
        this.disk = disk;
        this.firstSettings = firstSettings;
        this.seat = disk.records().read(SEAT).map(ClusterSeat::read);
        this.version = disk.records().read(VERSION).map(NodeMetadata::readVersion);
        this.control = disk.records().read(CONTROL).map(ControlStateCodec::decode);
    }

    /** What the disk has. */
    static NodeMetadata open(Disk disk, SortedMap<String, String> firstSettings) {
        return new NodeMetadata(disk, firstSettings);
    }

    private static ClusterVersion readVersion(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        in.version(FORMAT);
        return ClusterVersion.parse(in.text(ClusterVersion.TEXT_LENGTH_MAX));
    }

    /** Whose disk this is; empty when nobody's. All else may be asked only once it is known. */
    Optional<ClusterSeat> seat() {
        return seat;
    }

    /** The disk is that node's from now on; durable with the next sync. */
    void take(ClusterSeat taken) {
        seat = Optional.of(taken);
        disk.records().write(SEAT, taken.bytes());
    }

    /** Remembers who is where. It may be lost with the power: others tell it again. */
    void remember(List<NodeDescriptor> nodes) {
        take(seat.orElseThrow().with(nodes));
    }

    /** The nodes that are decommissioned. Source: CockroachDB {@code nodeTombstoneStorage}. */
    List<NodeId> tombstones() {
        return disk.records().read(TOMBSTONES).map(NodeMetadata::readTombstones).orElse(List.of());
    }

    private static List<NodeId> readTombstones(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        in.version(FORMAT);
        return in.list(() -> new NodeId(in.varint32()));
    }

    /** Remembers all that have left; durable with the next sync, which a heartbeat brings. */
    void rememberLeft(List<NodeId> nodes) {
        if (!nodes.equals(tombstones())) {
            ByteWriter out = new ByteWriter(16).varint(FORMAT);
            out.list(nodes, node -> out.varint(node.value()));
            disk.records().write(TOMBSTONES, out.toBytes());
        }
    }

    ClusterVersion version() {
        return version.orElseGet(() -> seat.orElseThrow().version());
    }

    ControlState control() {
        return control.orElseGet(
                () -> ControlState.initial(seat.orElseThrow().version(), firstSettings));
    }

    /**
     * Raises the version; {@code listener} hears when it is durable. A lower one changes nothing.
     */
    void raise(ClusterVersion to, Disk.SyncListener listener) {
        if (!version().isAtLeast(to)) {
            version = Optional.of(to);
            ByteWriter out = new ByteWriter(16).varint(FORMAT).text(to.toString());
            disk.records().write(VERSION, out.toBytes());
        }
        disk.sync(listener);
    }

    /** Remembers the control state. It may be lost with the power: it is a copy. */
    void remember(ControlState state) {
        control = Optional.of(state);
        disk.records().write(CONTROL, ControlStateCodec.encode(state));
    }
}
