package io.biplane.gateway.live;

import io.biplane.gateway.console.StreamStatements;
import io.biplane.gateway.recording.PasswordMatch;
import io.biplane.gateway.recording.RecordedSession;
import io.biplane.sql.user.ScramVerifier;
import io.biplane.testbed.cluster.ClusterAddresses;
import io.biplane.testbed.cluster.SimCluster;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.cluster.SimNode;

import org.jspecify.annotations.NullMarked;

import java.net.InetAddress;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * What the replication URIs of a session mean. A loopback address with one of the session's SQL
 * ports leads to that simulated node or load balancer; no socket is opened for it.
 *
 * @param firstPorts the SQL port of each cluster's first node
 * @param passwordCheck whether a URI's password, or its stand-in, proves a user
 */
@NullMarked
record SourceUris(List<Integer> firstPorts, BiPredicate<ScramVerifier, String> passwordCheck) {
    /** Of a session without ports. */
    static final SourceUris NONE = new SourceUris(List.of(), ScramVerifier::matches);

    /** As they were when the session was recorded. */
    static SourceUris of(RecordedSession session) {
        return new SourceUris(
                session.firstPorts(),
                (verifier, given) ->
                        session.matches().contains(new PasswordMatch(given, verifier.toString()))
                                || verifier.matches(given));
    }

    void applyTo(SimClusters clusters) {
        ClusterAddresses addresses = clusters.addresses();
        addresses.passwordCheck((verifier, given) ->
                verifier.equals(StreamStatements.VERIFIER) || passwordCheck.test(verifier, given));
        for (int i = 0; i < firstPorts.size(); i++) {
            SimCluster cluster = clusters.all().get(i);
            Ports ports = new Ports(InetAddress.getLoopbackAddress(), firstPorts.get(i));
            addresses.alias("127.0.0.1:" + ports.balanced(), cluster.name());
            for (SimNode machine : cluster.machines()) {
                addresses.alias("127.0.0.1:" + ports.of(machine.name()), machine.name());
            }
        }
    }
}
