package io.biplane.sql.session;

import io.biplane.sql.admin.ControlPlane;
import io.biplane.sql.admin.TableLeases;
import io.biplane.sql.exec.KvConnection;
import io.biplane.sql.exec.TimeSlice;
import io.biplane.sql.flow.FlowPort;

/**
 * What one session reaches the world through; no other session uses them.
 *
 * @param kv way to storage
 * @param flows way to the other instances of the virtual cluster
 * @param controlPlane the session's handle on the control plane
 * @param yielding lets others have their turn while a statement computes
 * @param leases make schema changes wait for the session
 */
public record SessionPorts(
        KvConnection kv,
        FlowPort flows,
        ControlPlane controlPlane,
        TimeSlice.Yielding yielding,
        TableLeases leases) {
    /** Of a session that no schema change waits for. */
    public SessionPorts(
            KvConnection kv,
            FlowPort flows,
            ControlPlane controlPlane,
            TimeSlice.Yielding yielding) {
        this(kv, flows, controlPlane, yielding, TableLeases.NONE);
    }

    /** Of a session whose thread has nothing else to do. */
    public SessionPorts(KvConnection kv, FlowPort flows, ControlPlane controlPlane) {
        this(kv, flows, controlPlane, TimeSlice.Yielding.NEVER);
    }
}
