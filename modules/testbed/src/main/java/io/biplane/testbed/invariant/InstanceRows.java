package io.biplane.testbed.invariant;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.kernel.trace.Trace;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.kv.api.KvRequest;
import io.biplane.kvserver.replica.Replica;
import io.biplane.sqlserver.record.RowCodec;
import io.biplane.sqlserver.record.SystemTables;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Watches the form of the rows of {@code system.sql_instances}, which follows the version of their
 * own virtual cluster and not the system's. It reads the bytes that replicas are asked to write,
 * and asks no SQL server what it takes for active. A version counts as active from when a replica
 * is asked to write it: a server may read it before the one that wrote it has its answer. Source:
 * cockroach#128283 for the column {@code is_draining}.
 */
final class InstanceRows {
    private static final ClusterVersion DRAINING_COLUMN = new ClusterVersion(24, 3);
    private static final int FORM_BEFORE = 1;
    /** The binary, and the end of its session. */
    private static final int COLUMNS_BEFORE = 2;

    /** The highest that was written for each virtual cluster; it gets one when it is made. */
    private final Map<TenantId, ClusterVersion> active;

    private final FirstBreak broken;

    /** @param active versions at the start, the system's among them */
    InstanceRows(Map<TenantId, ClusterVersion> active, FirstBreak broken) {
        this.broken = broken;
        this.active = new TreeMap<>(active);
    }

    /** Hears of everything it needs from now on; of nothing when all have the newest form. */
    void watch(Trace trace, Predicate<String> isOurs) {
        if (active.values().stream().allMatch(version -> version.isAtLeast(DRAINING_COLUMN))) {
            return;
        }
        trace.onDelivery(List.of(Replica.Execute.class), event -> {
            if (event instanceof TraceEvent.Delivery delivery
                    && delivery.message() instanceof Replica.Execute execute
                    && isOurs.test(delivery.host())) {
                execute.batch().requests().forEach(this::onRequest);
            }
        });
    }

    /** A replica is asked for something. */
    void onRequest(KvRequest request) {
        if (request instanceof KvRequest.Put put) {
            onWrite(put.key(), put.value());
        } else if (request instanceof KvRequest.PutIfAbsent put) {
            onWrite(put.key(), put.value());
        } else if (request instanceof KvRequest.ConditionalPut put) {
            onWrite(put.key(), put.value());
        }
    }

    private void onWrite(Key key, byte[] value) {
        TenantId owner = TenantSpans.owner(key);
        if (key.equals(SystemTables.setting(owner, "version"))) {
            active.merge(
                    owner,
                    ClusterVersion.parse(RowCodec.decodeOne(value)),
                    (known, written) -> known.isAtLeast(written) ? known : written);
        } else if (SystemTables.sqlInstances(owner).contains(key)) {
            Optional.ofNullable(active.get(owner))
                    .filter(version -> !version.isAtLeast(DRAINING_COLUMN) && isNewer(value))
                    .map(version -> SystemTables.instanceOf(owner, key)
                            + " writes its row of sql_instances in the form of " + DRAINING_COLUMN
                            + ", while " + version + " is active in " + owner)
                    .ifPresent(broken::found);
        }
    }

    /** A row is the number of its form, and then its columns as texts. */
    private static boolean isNewer(byte[] row) {
        ByteReader in = new ByteReader(row);
        if (in.varint() > FORM_BEFORE) {
            return true;
        }
        for (int column = 0; column < COLUMNS_BEFORE && !in.atEnd(); column++) {
            in.text();
        }
        return !in.atEnd();
    }
}
