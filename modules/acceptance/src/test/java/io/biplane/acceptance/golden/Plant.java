package io.biplane.acceptance.golden;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.id.NodeId;
import io.biplane.base.id.TenantId;
import io.biplane.kernel.fault.HostFault;
import io.biplane.kernel.host.HostServices;
import io.biplane.kernel.sim.Simulation;
import io.biplane.kernel.trace.StateChange;
import io.biplane.node.health.Health;
import io.biplane.settings.registry.LiveSettings;
import io.biplane.settings.registry.SettingsSnapshot;
import io.biplane.sqlserver.change.SettingsKnown;
import io.biplane.sqlserver.change.SqlServerChange;

import java.util.TreeMap;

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
            default -> throw new IllegalArgumentException("nobody plants " + what);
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

    private static void change(Simulation simulation, StateChange change) {
        simulation.trace().stateChanged(simulation.nowNanos(), "n1", change);
    }
}
