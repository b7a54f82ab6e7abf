package io.biplane.node.health;

import akka.actor.typed.ActorRef;

import io.biplane.kernel.host.WireMessage;
import io.biplane.kernel.trace.TraceName;

/**
 * Protocol of a node's health endpoint, the service {@value #SERVICE}: what a load balancer asks.
 *
 * <p>Source: docs/reference/operations.md §2 phase 1: {@code /health?ready=1} answers 503 from the
 * beginning of a drain, while the node still serves everything, and from when its liveness record
 * has run out. Which virtual cluster's readiness counts is chosen as for any HTTP request: by name,
 * else the default target (docs/reference/cockroachdb-virtual-clusters.md §8).
 */
public final class Health {
    /** Service name on each node. */
    public static final String SERVICE = "health";

    /** The node can take connections. */
    public static final int OK = 200;
    /** It cannot, or soon will not. */
    public static final int UNAVAILABLE = 503;

    private Health() {}

    /** What a health endpoint takes. */
    public sealed interface Command {}

    /**
     * {@code GET /health?ready=1}.
     *
     * @param virtualCluster whose readiness is asked; empty means the default target
     * @param check comes back with the answer; it stands for the connection that each check has
     */
    @TraceName("health.ready")
    public record Ready(String virtualCluster, int check, ActorRef<Answer> replyTo)
            implements Command, WireMessage {
        /** A question that is not told from others. */
        public Ready(String virtualCluster, ActorRef<Answer> replyTo) {
            this(virtualCluster, 0, replyTo);
        }
    }

    /** {@code GET /health}: is the process there at all. */
    @TraceName("health.live")
    public record Live(ActorRef<Answer> replyTo) implements Command, WireMessage {}

    /**
     * The answer.
     *
     * @param node who answers, such as {@code n2}
     * @param status {@link #OK} or {@link #UNAVAILABLE}
     * @param reason empty when all is well
     * @param check that of the {@link Ready}; 0 for a {@link Live}
     */
    @TraceName("health.answer")
    public record Answer(String node, int status, String reason, int check) implements WireMessage {
        public boolean isOk() {
            return status == OK;
        }
    }
}
