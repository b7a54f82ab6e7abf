package io.biplane.sqlserver.tenant;

import io.biplane.base.async.Async;
import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.KvRequest;
import io.biplane.settings.registry.Setting;
import io.biplane.settings.registry.SettingNames;
import io.biplane.settings.registry.SettingScope;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.TxnOptions;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.CoordinatorPort;
import io.biplane.sqlserver.control.VersionStatements;
import io.biplane.sqlserver.flow.FlowProtocol;
import io.biplane.sqlserver.record.InstanceRecord;
import io.biplane.sqlserver.record.SystemTables;
import io.biplane.sqlserver.system.LiveInstances;
import io.biplane.sqlserver.transaction.KvPort;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * What a tenant server does on its own account: its row in {@code system.sql_instances}, and
 * automatic upgrades.
 */
final class SqlInstance {
    private static final Setting<Boolean> AUTO_UPGRADE =
            Setting.bool(SettingNames.AUTO_UPGRADE, SettingScope.APPLICATION);

    /** Source: docs/reference/operations.md §1: SQL instance sessions live about 40 s. */
    static final long INSTANCE_LIFE_NANOS = 40_000_000_000L;

    private final TenantServerSetup setup;
    private final ControlContext context;
    private final KvPort kv;
    private final BooleanSupplier usesOldVersions;
    /** Whether this instance looks at versions or raises one; there is one attempt at a time. */
    private boolean isUpgrading;
    /** Whether its row says so to its peers; for good. */
    private boolean isDraining;
    /** Whether it has a row. None is written before: its form needs the version, read first. */
    private boolean isSignedOn;
    /** The row as this server last sent it; absent before the first write. */
    private Optional<byte[]> lastRow = Optional.empty();

    SqlInstance(
            TenantServerSetup setup,
            ControlContext context,
            KvPort kv,
            BooleanSupplier usesOldVersions) {
        this.usesOldVersions = usesOldVersions;
        this.setup = setup;
        this.context = context;
        this.kv = kv;
    }

    /**
     * Renews the instance's row. A failure is left to the next beat. A server that has not signed
     * on leaves the row of the one before it as it is.
     */
    Promise<Unit> heartbeat() {
        return isSignedOn ? putRow(kv).unit() : Promise.done();
    }

    /** Writes the first row, and tells the other servers of it. */
    Promise<BatchReply> signOn() {
        isSignedOn = true;
        return putRow(kv).then(answered -> tellOthers(FlowProtocol.InstancesChanged.INSTANCE));
    }

    /**
     * From here on the row says so, as far as its version knows the column; who plans distributed
     * queries is told. Source: CockroachDB sets it first of all when a drain begins.
     */
    void showDraining() {
        isDraining = true;
        if (isSignedOn && context.server().version().isAtLeast(InstanceRecord.HAS_DRAINING)) {
            putRow(kv)
                    .then(answered -> tellOthers(FlowProtocol.InstancesChanged.INSTANCE))
                    .detach();
        }
    }

    /**
     * Writes the row over {@code port}, unless it has been written since: one that waited out an
     * outage would take back time that the server's lease counts on.
     */
    Promise<BatchReply> putRow(KvPort port) {
        // By the clock that its lease is judged by, which a wall clock that was set back lags
        // behind.
        Timestamp now = setup.storage().clock().peek();
        InstanceRecord record = new InstanceRecord(
                setup.binary(),
                now.wallNanos() + INSTANCE_LIFE_NANOS,
                isDraining,
                usesOldVersions.getAsBoolean());
        Key key = SystemTables.sqlInstance(context.server().tenant(), setup.node());
        // Now, on the clock that is furthest ahead.
        Timestamp sentBy = now.plusNanos(setup.storage().maxOffsetNanos());
        byte[] row = record.encode(context.server().version());
        lastRow = Optional.of(row);
        return port.send(
                List.of(new KvRequest.Refresh(Span.of(key), sentBy), new KvRequest.Put(key, row)));
    }

    /** Takes the row back. The answer, good or bad, ends the server. */
    Promise<Unit> signOff() {
        if (lastRow.isEmpty()) {
            return Promise.done();
        }
        return deleteRow(lastRow.get())
                .then(answered -> tellOthers(FlowProtocol.InstancesChanged.INSTANCE));
    }

    /**
     * Deletes the row if it equals {@code expected}. The request may arrive after this server has
     * crashed and the next has written its row under the same key. A refusal that reaches this
     * server shows that there is no next one yet, so the row is from another of its heartbeats.
     */
    private Promise<Unit> deleteRow(byte[] last) {
        Key key = SystemTables.sqlInstance(context.server().tenant(), setup.node());
        return Async.pages(
                last,
                expected -> kv.send(List.of(
                                new KvRequest.ConditionalPut(key, expected, expected),
                                new KvRequest.Delete(key)))
                        .map(reply -> reply instanceof BatchReply.ConditionFailed failed
                                ? failed.actual()
                                : Optional.empty()));
    }

    /** The system's servers are known by what they say of themselves. */
    void gossip(boolean draining) {
        if (context.server().tenant().isSystem()) {
            tellOthers(new FlowProtocol.Gossip(setup.node(), draining));
        }
    }

    private void tellOthers(FlowProtocol.ToServer message) {
        FlowProtocol.tellOthers(setup.nodes(), context.server().tenant(), message);
    }

    /**
     * Raises the version when every SQL server of the virtual cluster can run the next one and no
     * setting holds it back. Of all nodes the lowest one that runs does it. Source:
     * docs/reference/operations.md §4: target = min(lowest SQL instance binary, storage version);
     * for the system itself every node must be there, with the same binary.
     */
    void upgrade() {
        if (isUpgrading || !mayUpgrade()) {
            return;
        }
        isUpgrading = true;
        KvTransaction transaction = kv.begin(TxnOptions.implicit(true, 0));
        LiveInstances.binaries(context, transaction).onComplete(outcome -> {
            transaction.rollback();
            isUpgrading = false;
            if (outcome instanceof Promise.Success<TreeMap<NodeId, ClusterVersion>> read) {
                raiseIfBehind(read.value());
            }
        });
    }

    private boolean mayUpgrade() {
        return AUTO_UPGRADE.in(context.server().settings())
                && VersionStatements.PRESERVE_DOWNGRADE
                        .in(context.server().settings())
                        .isEmpty();
    }

    private void raiseIfBehind(TreeMap<NodeId, ClusterVersion> binaries) {
        boolean isMine = !binaries.isEmpty() && binaries.firstKey().equals(setup.node());
        boolean isSystem = context.server().tenant().isSystem();
        boolean isComplete = !isSystem
                || binaries.keySet().containsAll(setup.nodes().members())
                        && binaries.values().stream().allMatch(setup.binary()::equals);
        if (!isMine || !isComplete) {
            return;
        }
        ClusterVersion target = isSystem ? setup.binary() : context.server().storageVersion();
        for (ClusterVersion binary : binaries.values()) {
            target = target.isAtLeast(binary) ? binary : target;
        }
        if (!context.server().version().isAtLeast(target)) {
            raise(target);
        }
    }

    /** It cannot be undone, so not by settings from before a pause or a cut. */
    private void raise(ClusterVersion target) {
        isUpgrading = true;
        context.coordinator()
                .ask(CoordinatorPort.ReadSettings.INSTANCE)
                .flatMap(late -> late.isEmpty() && mayUpgrade()
                        ? VersionStatements.raise(context, target).unit()
                        : Promise.done())
                .onComplete(outcome -> isUpgrading = false);
    }
}
