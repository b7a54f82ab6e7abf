package io.biplane.storage.journal;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigResolver;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;

import io.biplane.storage.chronicle.ChronicleSizing;
import io.biplane.storage.plugin.PluginFiles;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The configuration that gives a node's actor system its own journal and snapshot store. Lay it
 * over the system's own: {@code PersistencePlugins.simulated("n1").withFallback(...)}.
 *
 * <p>Beside the plugins it sets what makes Akka Persistence fit for virtual time: no
 * circuit-breaker timer, no replay filter, no recovery timer that fires, a bounded stash that fails
 * loudly.
 */
public final class PersistencePlugins {
    /** Form on the simulated disk of the host. */
    public static final String SIMULATED_DISK = "simulated-disk";
    /** Form in files. */
    public static final String FILES = "files";

    /** Key of a journal that stands in for an application's, and takes no short cuts. */
    static final String OF_APPLICATION = "of-application";

    /** Key of a journal that only event-sourced behaviours of Akka Typed write to. */
    static final String TYPED_WRITERS_ONLY = "typed-writers-only";

    private static final List<String> KEPT_OF_JOURNAL = List.of(
            "event-adapters",
            "event-adapter-bindings",
            "circuit-breaker",
            "recovery-event-timeout",
            "replay-filter");
    private static final List<String> KEPT_OF_SNAPSHOTS =
            List.of("only-one-snapshot", "circuit-breaker");

    private static final ConfigValue NONE = ConfigValueFactory.fromIterable(List.of());

    private PersistencePlugins() {}

    /** Id of the node's journal plugin. */
    public static String journalId(String node) {
        return "biplane.journal." + checked(node);
    }

    /** Id of the node's snapshot plugin. */
    public static String snapshotsId(String node) {
        return "biplane.snapshots." + checked(node);
    }

    /** Name of the journal's volume on a simulated disk. */
    public static String journalVolume(String node) {
        return "journal-" + node;
    }

    /** Name of the snapshot store's volume on a simulated disk. */
    public static String snapshotVolume(String node) {
        return "snapshots-" + node;
    }

    /** A node name becomes part of a configuration path. */
    private static String checked(String node) {
        if (!node.matches("[A-Za-z0-9_-]+")) {
            throw new IllegalArgumentException(
                    "a node name of letters, digits, - and _, not '" + node + "'");
        }
        return node;
    }

    /**
     * Plugins on the simulated disk of the host the system is booted on.
     *
     * @param node names the plugin instances and their volumes
     */
    public static Config simulated(String node) {
        Map<String, Object> journal = new LinkedHashMap<>();
        journal.put("form", SIMULATED_DISK);
        journal.put("volume", journalVolume(node));
        Map<String, Object> snapshots = new LinkedHashMap<>();
        snapshots.put("form", SIMULATED_DISK);
        snapshots.put("volume", snapshotVolume(node));
        return overlay(node, journal, snapshots);
    }

    /**
     * An application's configuration with its plugins on the simulated disk, resolved. It keeps
     * what decides how the application behaves: of the plugins that it names the event adapters,
     * circuit breakers, replay filter, limit of a recovery and {@code only-one-snapshot}; the stash
     * of its event-sourced actors; and whether Java serialization is allowed. A recovery waits for
     * the disk.
     *
     * @param node names the plugin instances and their volumes
     * @param application as it is in production
     */
    public static Config simulated(String node, Config application) {
        Config reference = ConfigFactory.defaultReference();
        // Akka's defaults stay out of the result: they would hide from a simulation what the
        // application has said.
        Config written = application.resolve(
                ConfigResolveOptions.defaults().appendResolver(new Defaults(reference)));
        Config own = written.withFallback(reference);
        Config journal = kept(own, "journal", KEPT_OF_JOURNAL)
                .withValue(OF_APPLICATION, ConfigValueFactory.fromAnyRef(true));
        Config plugins = own.withOnlyPath("akka.persistence.typed")
                .withFallback(own.withOnlyPath("akka.actor.allow-java-serialization"))
                // Those that an application starts early are the ones that these stand in for.
                .withValue("akka.persistence.journal.auto-start-journals", NONE)
                .withValue("akka.persistence.snapshot-store.auto-start-snapshot-stores", NONE)
                .withValue(journalId(node), journal.root())
                .withValue(
                        snapshotsId(node),
                        kept(own, "snapshot-store", KEPT_OF_SNAPSHOTS).root())
                .withFallback(simulated(node));
        // An entity may name its plugins by their ids.
        return plugins.withValue("biplane.persistence.journal", plugins.getValue(journalId(node)))
                .withValue(
                        "biplane.persistence.snapshot-store", plugins.getValue(snapshotsId(node)))
                .withFallback(written);
    }

    /** Some settings of the plugin that an application names, or else of Biplane's. */
    private static Config kept(Config application, String kind, List<String> keys) {
        String named = application.getString("akka.persistence." + kind + ".plugin");
        String id = !named.isEmpty() && application.hasPath(named)
                ? named
                : "biplane.persistence." + kind;
        Config plugin = application
                .getConfig(id)
                .withFallback(
                        application.getConfig("akka.persistence." + kind + "-plugin-fallback"));
        return keys.stream()
                .map(plugin::withOnlyPath)
                .reduce(Config::withFallback)
                .orElseThrow();
    }

    /**
     * Gives what a configuration refers to and does not have itself. It is the last to be asked.
     */
    private record Defaults(Config values) implements ConfigResolver {
        @Override
        public ConfigValue lookup(String path) {
            return values.hasPath(path) ? values.getValue(path) : null;
        }

        @Override
        public ConfigResolver withFallback(ConfigResolver fallback) {
            return this;
        }
    }

    /**
     * What a node's Raft logs need beside its plugins: only the newest snapshot of a log is kept,
     * and events are deleted right up to it. Raft never asks for an older one. The journal leaves
     * out the reply that only classic persistent actors read. Laid over them:
     * {@code forRaftLogs("n1").withFallback(simulated("n1"))}.
     */
    public static Config forRaftLogs(String node) {
        Map<String, Object> settings = new LinkedHashMap<>();
        settings.put(snapshotsId(node) + ".only-one-snapshot", true);
        settings.put(journalId(node) + "." + TYPED_WRITERS_ONLY, true);
        return ConfigFactory.parseMap(settings, "Raft logs on " + node);
    }

    /**
     * Plugins on files in {@code directory}, which is the node's own. The sizings are for new
     * files.
     */
    public static Config files(
            String node,
            Path directory,
            ChronicleSizing journalSizing,
            ChronicleSizing snapshotSizing) {
        Map<String, Object> journal = new LinkedHashMap<>();
        journal.put("form", FILES);
        journal.put("directory", directory.toString());
        journal.put(PluginFiles.ON_SIMULATED_HOSTS, true);
        journal.put("opening-dispatcher", "akka.actor.default-blocking-io-dispatcher");
        Map<String, Object> snapshots = new LinkedHashMap<>(journal);
        addSizing(journal, journalSizing);
        addSizing(snapshots, snapshotSizing);
        return overlay(node, journal, snapshots);
    }

    private static void addSizing(Map<String, Object> settings, ChronicleSizing sizing) {
        settings.put("sizing.entries", sizing.entries());
        settings.put("sizing.key-bytes", sizing.averageKeyBytes());
        settings.put("sizing.value-bytes", sizing.averageValueBytes());
        settings.put("sizing.bloat-factor", sizing.bloatFactor());
    }

    private static Config overlay(
            String node, Map<String, Object> journal, Map<String, Object> snapshots) {
        journal.put("class", BiplaneJournal.class.getName());
        journal.put("replay-dispatcher", "akka.actor.default-dispatcher");
        journal.put("recovery-event-timeout", "1d");
        journal.put("replay-filter.mode", "off");
        snapshots.put("class", "io.biplane.storage.snapshot.BiplaneSnapshotStore");
        snapshots.put("only-one-snapshot", false);
        Map<String, Object> all = new LinkedHashMap<>();
        addPlugin(all, journalId(node), journal);
        addPlugin(all, snapshotsId(node), snapshots);
        all.put("akka.persistence.journal.plugin", journalId(node));
        all.put("akka.persistence.snapshot-store.plugin", snapshotsId(node));
        all.put("akka.persistence.max-concurrent-recoveries", 10_000);
        all.put("akka.persistence.typed.stash-capacity", 256);
        all.put("akka.persistence.typed.stash-overflow-strategy", "fail");
        all.put("akka.actor.allow-java-serialization", false);
        return ConfigFactory.parseMap(all, "persistence plugins of " + node);
    }

    private static void addPlugin(
            Map<String, Object> all, String id, Map<String, Object> settings) {
        settings.forEach((name, value) -> all.put(id + "." + name, value));
        all.put(id + ".plugin-dispatcher", "akka.actor.default-dispatcher");
        // 0 schedules no timer at all; a slow disk is the simulation's business, not a reason to
        // stop the actor.
        all.put(id + ".circuit-breaker.call-timeout", "0s");
        all.put(id + ".circuit-breaker.max-failures", 1_000_000);
    }
}
