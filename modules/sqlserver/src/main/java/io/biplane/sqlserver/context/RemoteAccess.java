package io.biplane.sqlserver.context;

import io.biplane.sql.user.ScramVerifier;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/**
 * How a node's surroundings interpret the URI of a source cluster or a sink. No real host is ever
 * looked up.
 */
@NullMarked
public interface RemoteAccess {
    /**
     * The simulated hosts behind an address, in the order to try them; none if it is unreachable.
     */
    List<String> hostsAt(String host, int port);

    /** Whether the password of a URI proves a user. */
    boolean isPassword(ScramVerifier verifier, String password);

    /** The simulated host behind every {@code kafka://} address. */
    String kafkaHost();

    /** Whether a changefeed was told to go back to its checkpoint since the last call. */
    boolean takeRestart(long changefeedJob);
}
