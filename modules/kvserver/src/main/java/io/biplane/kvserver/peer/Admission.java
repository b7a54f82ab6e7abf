package io.biplane.kvserver.peer;

import io.biplane.base.id.NodeId;
import io.biplane.settings.version.VersionRules;

import java.util.Optional;

/**
 * Whom a node listens to. Pure. Each refusal names both sides. Source of the first three and of
 * their texts: CockroachDB {@code pkg/rpc/heartbeat.go}.
 */
final class Admission {
    private Admission() {}

    /** A process as it is seen from outside. */
    record Process(Handshake says, String host) {
        @Override
        public String toString() {
            return says.node() + " at " + host;
        }
    }

    /**
     * Why {@code from} is not listened to; empty when it is.
     *
     * @param self who is asked
     * @param known the latest process of the same node that was listened to
     */
    static Optional<Refused> refusal(Process from, Process self, Optional<Process> known) {
        return reason(from, self, known)
                .map(reason -> refused(self, Refused.Kind.INCOMPATIBLE, reason, from.toString()))
                .or(() -> from.says()
                        .wanted()
                        .filter(wanted -> !wanted.equals(self.says().node()))
                        .map(wanted -> misdirected(wanted, from.toString(), self)));
    }

    /** The answer to who wants another node than the one that runs here. */
    static Refused misdirected(NodeId wanted, String from, Process self) {
        return refused(
                self,
                Refused.Kind.MISDIRECTED,
                "client requested node ID " + wanted + " doesn't match server node ID "
                        + self.says().node(),
                from);
    }

    /** The answer to a decommissioned node. */
    static Refused removed(Process from, Process self) {
        return refused(
                self,
                Refused.Kind.REMOVED,
                from.says().node() + " was permanently removed from the cluster; it is not"
                        + " allowed to rejoin the cluster",
                from.toString());
    }

    private static Refused refused(Process self, Refused.Kind kind, String reason, String from) {
        return new Refused(
                self.says().node(), kind, reason + " (" + from + ", refused by " + self + ")");
    }

    private static Optional<String> reason(Process from, Process self, Optional<Process> known) {
        Handshake client = from.says();
        Handshake server = self.says();
        if (!client.cluster().equals(server.cluster())) {
            return Optional.of("client cluster ID " + client.cluster()
                    + " doesn't match server cluster ID " + server.cluster()
                    + "; start a disk at the addresses of its own cluster, or wipe it to have it"
                    + " join another one");
        }
        return VersionRules.refusalToJoin(client.binary(), server.active())
                .or(() -> VersionRules.refusalToJoin(server.binary(), client.active()))
                .or(() -> known.filter(other -> isTwin(from, other))
                        .map(other -> "node " + client.node() + " runs at " + other.host()
                                + " by now; two processes must not run from one store: wipe the"
                                + " copy to have it join as a new node"));
    }

    /** A process of the node that is no older runs elsewhere. */
    private static boolean isTwin(Process from, Process known) {
        return known.says().incarnation() >= from.says().incarnation()
                && !known.host().equals(from.host());
    }
}
