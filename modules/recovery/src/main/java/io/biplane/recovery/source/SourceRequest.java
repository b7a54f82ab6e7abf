package io.biplane.recovery.source;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.feed.Frontier;

import java.time.Duration;
import java.util.List;

/**
 * What a standby asks of a source node.
 *
 * <pre>
 *   Describe  ─▶ SourceTenant        Subscribe   ─▶ the subscription's id
 *   Create    ─▶ SourceStream        Pull 0, 1 … ─▶ PullReply, one at a time
 *   Plan      ─▶ StreamPlan          Unsubscribe ─▶ nothing
 *   Heartbeat ─▶ StreamStatus        Ping, Complete ─▶ nothing
 * </pre>
 *
 * <p>A pull and an unsubscription continue the connection that logged in with the subscription.
 * Every other request travels inside a {@link Login}.
 */
public sealed interface SourceRequest {
    /** What travels inside a {@link Login}. */
    sealed interface OfUser {}

    record Login(String user, String password, OfUser request) implements SourceRequest {
        @Override
        public String toString() {
            return "Login[" + user + ", " + request + "]";
        }
    }

    /** Only logs in. */
    enum Ping implements OfUser {
        INSTANCE
    }

    record Describe(String tenant) implements OfUser {}

    /** @param start zero for the present */
    record Create(String tenant, Timestamp start, Duration window, ClusterVersion standbyVersion)
            implements OfUser {}

    record Plan(long stream) implements OfUser {}

    record Heartbeat(long stream, Timestamp retained) implements OfUser {}

    record Complete(long stream, boolean isSuccessful) implements OfUser {}

    record Subscribe(long stream, Timestamp start, List<Frontier.Entry> spans) implements OfUser {}

    /** @param creditBytes the reply holds no further version once it has so many bytes */
    record Pull(long subscription, long sequence, int creditBytes) implements SourceRequest {}

    record Unsubscribe(long subscription) implements SourceRequest {}
}
