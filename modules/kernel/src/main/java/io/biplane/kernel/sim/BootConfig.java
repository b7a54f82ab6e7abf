package io.biplane.kernel.sim;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The configuration every booted actor system gets; {@code biplane-kernel.conf} on top of Akka's
 * defaults.
 *
 * <p>Akka's libraries each add to the lists of extensions that a system loads at its start, in the
 * order of the class path, and that is whatever the file system or the build tool makes of it. Here
 * the lists are in the order of their names, so that a system's start is the same on every machine.
 *
 * <p>Akka Cluster, where it is on the class path, brings serializers, one of which has a timer of
 * its own; its remoting brings more. Simulated systems are members of no cluster and run without
 * them, so that a run is the same whether the library is there or not.
 */
final class BootConfig {
    /** Lists to which each library's {@code reference.conf} adds. */
    private static final List<String> COLLECTED =
            List.of("akka.library-extensions", "akka.actor.typed.library-extensions");

    private static final String SERIALIZERS = "akka.actor.serializers";
    private static final String BINDINGS = "akka.actor.serialization-bindings";
    private static final List<String> CLUSTER = List.of("akka.cluster.", "akka.remote.");

    private static final List<String> WITH_THREADS = List.of("Dispatcher", "PinnedDispatcher");
    private static final List<String> DEFAULT_MAILBOXES = List.of(
            "akka.actor.default-mailbox.mailbox-type",
            "akka.actor.typed.default-mailbox.mailbox-type");

    /** Akka's defaults, which the kernel's stands in for. */
    private static final List<String> PLAIN_MAILBOXES = List.of(
            "akka.dispatch.UnboundedMailbox", "akka.dispatch.SingleConsumerOnlyUnboundedMailbox");

    private static final String BREAKERS = "akka.circuit-breaker";
    private static final String PROVIDER = "akka.actor.provider";
    private static final String LOG_LEVEL = "akka.loglevel";
    private static final String SCHEDULER = "akka.scheduler.implementation";

    private static final Config KERNEL =
            ConfigFactory.parseResources(BootConfig.class.getClassLoader(), "biplane-kernel.conf");

    /** Immutable, and the same for every simulation; parsing it takes a millisecond. */
    static final Config CONFIG = load();

    private BootConfig() {}

    private static Config load() {
        return over(ConfigFactory.defaultReferenceUnresolved(BootConfig.class.getClassLoader()));
    }

    private static Config over(Config defaults) {
        Config merged = KERNEL.withFallback(defaults).resolve();
        return withoutCluster(withoutOrderOfClassPath(withoutChanceAndThreads(merged)));
    }

    /**
     * What a system boots with. An overlay that has all of Akka's defaults, as
     * {@code ConfigFactory.load()} has, or dispatchers of its own, gets no threads by that.
     *
     * @throws IllegalArgumentException when it is not resolved
     */
    static Config of(Config overlay) {
        if (!overlay.isResolved()) {
            throw new IllegalArgumentException("the configuration has substitutions: resolve() it");
        }
        Config simulated = withOwnProvider(withErrorsLogged(withoutChanceAndThreads(overlay)));
        boolean hasAkkasDefaults = overlay.hasPath(SCHEDULER)
                && !overlay.getString(SCHEDULER).equals(CONFIG.getString(SCHEDULER));
        return (hasAkkasDefaults ? withMailboxesOf(overlay, over(simulated)) : simulated)
                .withFallback(CONFIG);
    }

    /** A default mailbox that is bounded, or has priorities, is part of what a service does. */
    private static Config withMailboxesOf(Config overlay, Config merged) {
        Config config = merged;
        for (String path : DEFAULT_MAILBOXES) {
            if (overlay.hasPath(path) && !PLAIN_MAILBOXES.contains(overlay.getString(path))) {
                config = config.withValue(path, overlay.getValue(path));
            }
        }
        return config;
    }

    /** Circuit breakers that are looked up by name would draw their jitter from real chance. */
    private static Config withoutChanceAndThreads(Config written) {
        Config config = withoutThreads(written.root()).toConfig();
        for (Map.Entry<String, Object> breaker : entries(written, BREAKERS)) {
            String factor = path(BREAKERS, breaker.getKey()) + ".random-factor";
            if (config.hasPath(factor) && config.getDouble(factor) != 0) {
                config = config.withValue(factor, ConfigValueFactory.fromAnyRef(0.0));
            }
        }
        return config;
    }

    /** Akka's local provider draws the uids of actors at random; the others open real ports. */
    private static Config withOwnProvider(Config overlay) {
        return overlay.hasPath(PROVIDER)
                ? overlay.withValue(PROVIDER, CONFIG.getValue(PROVIDER))
                : overlay;
    }

    /** What Akka catches and only logs is seen on its way to a logger. */
    private static Config withErrorsLogged(Config overlay) {
        boolean isOff =
                overlay.hasPath(LOG_LEVEL) && overlay.getString(LOG_LEVEL).equalsIgnoreCase("off");
        return isOff
                ? overlay.withValue(LOG_LEVEL, ConfigValueFactory.fromAnyRef("ERROR"))
                : overlay;
    }

    private static ConfigObject withoutThreads(ConfigObject section) {
        ConfigValue type = section.get("type");
        if (type != null && WITH_THREADS.contains(String.valueOf(type.unwrapped()))) {
            return section.withValue("type", KERNEL.getValue("akka.actor.default-dispatcher.type"));
        }
        ConfigObject simulated = section;
        // By keys: a set of entries hashes all that lies below them.
        for (String key : section.keySet()) {
            if (section.get(key) instanceof ConfigObject inner) {
                ConfigObject without = withoutThreads(inner);
                simulated = without == inner ? simulated : simulated.withValue(key, without);
            }
        }
        return simulated;
    }

    /** An object that has hidden a plain value ignores all further fallbacks. */
    static Config closed(Config overlay) {
        return of(overlay)
                .root()
                .withFallback(ConfigValueFactory.fromAnyRef(false))
                .toConfig();
    }

    /** Without serializers of Akka Cluster and its remoting, and what is bound to them. */
    static Config withoutCluster(Config merged) {
        Set<String> names = new TreeSet<>();
        Config config = merged;
        for (Map.Entry<String, Object> serializer : entries(merged, SERIALIZERS)) {
            if (CLUSTER.stream().anyMatch(String.valueOf(serializer.getValue())::startsWith)) {
                names.add(serializer.getKey());
                config = config.withoutPath(path(SERIALIZERS, serializer.getKey()));
            }
        }
        for (Map.Entry<String, Object> binding : entries(merged, BINDINGS)) {
            if (names.contains(String.valueOf(binding.getValue()))) {
                config = config.withoutPath(path(BINDINGS, binding.getKey()));
            }
        }
        return config;
    }

    private static Set<Map.Entry<String, Object>> entries(Config config, String path) {
        return config.hasPath(path) ? config.getObject(path).unwrapped().entrySet() : Set.of();
    }

    private static String path(String parent, String key) {
        return parent + "." + ConfigUtil.quoteString(key);
    }

    /** The same whatever the order in which libraries have added to a list. */
    static Config withoutOrderOfClassPath(Config merged) {
        Config config = merged;
        for (String path : COLLECTED) {
            if (config.hasPath(path)) {
                List<String> sorted =
                        config.getStringList(path).stream().sorted().distinct().toList();
                config = config.withValue(path, ConfigValueFactory.fromIterable(sorted));
            }
        }
        return config;
    }
}
