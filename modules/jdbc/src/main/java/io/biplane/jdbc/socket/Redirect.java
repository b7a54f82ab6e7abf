package io.biplane.jdbc.socket;

import io.biplane.jdbc.thread.Turns;

import org.jspecify.annotations.Nullable;

import java.net.URI;
import java.util.Objects;
import java.util.Properties;

/**
 * Sends a run's pgjdbc connections to the simulated cluster, whatever host their URL names. Each
 * keeps its database, user and parameters.
 */
public final class Redirect {
    /** The host of a redirected connection, whose database and user are created on first use. */
    static final String HOST = "redirected.invalid";

    private Redirect() {}

    /**
     * Applies to the calling thread's run or instance, from now on. The URL is a
     * {@link JdbcAddress}'s.
     */
    public static void allTo(String url) {
        URI address = URI.create(url.substring("jdbc:".length()));
        Properties target = target(Objects.requireNonNull(Turns.current()));
        target.setProperty("PGHOST", HOST);
        target.setProperty("PGPORT", String.valueOf(address.getPort()));
        for (String parameter : address.getQuery().split("&")) {
            String[] pair = parameter.split("=", 2);
            target.setProperty(pair[0], pair[1]);
        }
        target.remove("user");
    }

    /**
     * The agent passes the defaults of each URL through this, before pgjdbc parses it. pgjdbc's own
     * default user is the operating system's, which would make a run depend on the machine.
     */
    public static @Nullable Properties defaults(@Nullable Properties given) {
        Turns turns = Turns.current();
        // Only Driver.connect passes a user, in a copy of the caller's properties.
        if (turns == null
                || target(turns).isEmpty()
                || given == null
                || given.getProperty("user") == null) {
            return given;
        }
        given.putIfAbsent("user", "root");
        return given;
    }

    /**
     * The agent passes each URL that pgjdbc has parsed through this. Parameters that a
     * {@link JdbcAddress} does not have, such as timeouts and {@code options}, stay.
     */
    public static @Nullable Properties apply(@Nullable Properties parsed) {
        Turns turns = Turns.current();
        if (turns == null || parsed == null) {
            return parsed;
        }
        if (!SimSocketFactory.class.getName().equals(parsed.getProperty("socketFactory"))) {
            parsed.putAll(target(turns));
        }
        // In the cluster, admin is a role that cannot log in.
        if (HOST.equals(parsed.getProperty("PGHOST"))
                && "admin".equalsIgnoreCase(parsed.getProperty("user"))) {
            parsed.setProperty("user", "root");
        }
        Object virtualCluster = parsed.remove(JdbcAddress.VIRTUAL_CLUSTER);
        if (virtualCluster != null) {
            // Of two options that name a virtual cluster, the later one counts.
            String options = parsed.getProperty("options", "") + " -ccluster=" + virtualCluster;
            parsed.setProperty("options", options.stripLeading());
        }
        return parsed;
    }

    private static Properties target(Turns turns) {
        return turns.processLocal(Redirect.class, Properties.class, Properties::new);
    }
}
