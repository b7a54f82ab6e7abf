package io.biplane.acceptance.golden;

import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.RangeId;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kernel.fault.HostFault;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.trace.StateChange;
import io.biplane.kernel.trace.TraceEvent;
import io.biplane.kv.api.BatchAnswer;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.TxnId;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.kv.server.KvServerProtocol;
import io.biplane.node.health.Health;
import io.biplane.recovery.change.ChangefeedChange;
import io.biplane.settings.registry.LiveSettings;
import io.biplane.settings.registry.SettingsSnapshot;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.sqlserver.change.SettingsKnown;
import io.biplane.sqlserver.change.SqlServerChange;

import java.util.List;
import java.util.TreeMap;
import java.util.function.LongFunction;

/**
 * Something no scenario can do, put into a run so that a check which no scenario can break is seen
 * broken.
 *
 * <ul>
 *   <li>{@code lose_syncs}: every disk says a write is durable and keeps none, so that logs come
 *       back shorter after a power cut.
 *   <li>{@code fail_syncs}: no disk makes anything durable any more, and says so.
 *   <li>{@code foreign_tenant}: a server called {@code main} starts for another virtual cluster, so
 *       that what {@code main} then reads is not its own.
 *   <li>{@code strange_process}: in place of {@code east.n1} something runs that asks
 *       {@code west.n1} what only its own cluster may.
 *   <li>{@code early_version}: {@code main} is finalized above the system's version.
 *   <li>{@code stale_setting}: the server of {@code main} goes on by a value that was reset.
 *   <li>{@code lost_index}: the first secondary index of the first table of {@code main} is cleared
 *       without a statement. There must be one node, and one range for tables.
 *   <li>{@code early_mark}: the next checkpoint of a changefeed is followed by one a minute ahead.
 * </ul>
 *
 * @param atNanos since zero, in whole tenths of a second
 * @param what one of the above
 */
record Plant(long atNanos, String what) {
    /** Reads {@code 2s lose_syncs}. */
    static Plant parse(String text) {
        String[] words = text.split(" ");
        long seconds = Long.parseLong(words[0].substring(0, words[0].length() - 1));
        return new Plant(seconds * 1_000_000_000L, words[1]);
    }

    void into(Simulation simulation) {
        switch (what) {
            case "lose_syncs" ->
                simulation.hosts().forEach(host -> host.begin(new HostFault.LostSyncs()));
            case "fail_syncs" ->
                simulation.hosts().forEach(host -> host.begin(new HostFault.FailingSyncs()));
            case "foreign_tenant" ->
                change(
                        simulation,
                        new SqlServerChange.TenantStarted(new TenantId(99), "main", new NodeId(1)));
            case "strange_process" -> {
                simulation.host("east.n1").kill();
                simulation.host("east.n1").boot(Plant::stranger);
            }
            case "early_version" ->
                change(
                        simulation,
                        new SqlServerChange.VersionFinalized("main", ClusterVersion.parse("26.2")));
            case "stale_setting" -> simulation.trace().measured("n1", staleSetting());
            case "lost_index" ->
                simulation
                        .host("n1")
                        .system()
                        .orElseThrow()
                        .systemActorOf(clearIndex(), "plant", Props.empty());
            case "early_mark" ->
                simulation.trace().onStateChange(event -> earlyMark(simulation, event));
            default -> throw new IllegalArgumentException("nobody plants " + what);
        }
    }

    private static void earlyMark(Simulation simulation, TraceEvent event) {
        if (event instanceof TraceEvent.StateChanged changed
                && changed.change()
                        instanceof ChangefeedChange.Checkpointed(var scope, var job, var mark)
                && mark.wallNanos() < simulation.wallEpochNanos() + simulation.nowNanos()) {
            StateChange early =
                    new ChangefeedChange.Checkpointed(scope, job, mark.plusNanos(60_000_000_000L));
            simulation.after(0, () -> change(simulation, early));
        }
    }

    private static SettingsKnown staleSetting() {
        TreeMap<String, String> none = new TreeMap<>();
        TreeMap<String, String> before = new TreeMap<>();
        before.put("sql.defaults.idle_in_session_timeout", "1m");
        return new SettingsKnown(
                new TenantId(3),
                "main",
                none,
                SettingsSnapshot.OperatorSettings.NONE,
                new LiveSettings(SettingsSnapshot.ofSystem(before)));
    }

    private static Behavior<Health.Answer> stranger(HostServices services) {
        return Behaviors.setup(context -> {
            services.transport()
                    .send("west.n1", Health.SERVICE, new Health.Ready("main", context.getSelf()));
            return Behaviors.empty();
        });
    }

    private static Behavior<BatchAnswer> clearIndex() {
        TenantId main = new TenantId(3);
        LongFunction<Key> index = id -> KeyEncoding.indexPrefix(
                TenantKeys.prefix(main), KeyEncoding.FIRST_USER_TABLE_ID, id);
        BatchRequest clear = new BatchRequest(
                main,
                new TxnId(1, Long.MAX_VALUE, 1),
                Timestamp.ZERO,
                Timestamp.ZERO,
                List.of(new KvRequest.Clear(
                        new Span(index.apply(2), index.apply(3)), Timestamp.ZERO, false)));
        return Behaviors.setup(context -> {
            ActorRefResolver.get(context.getSystem())
                    .resolveActorRef(context.getSystem().address() + "/user/kv-server")
                    .tell(new KvServerProtocol.Route(
                            new RangeId(7), new NodeId(1), clear, 1, context.getSelf(), false));
            return Behaviors.ignore();
        });
    }

    private static void change(Simulation simulation, StateChange change) {
        simulation.trace().stateChanged(simulation.nowNanos(), "n1", change);
    }
}
