package io.biplane.recovery.producer;

import io.biplane.base.async.Promise;
import io.biplane.base.id.TenantId;
import io.biplane.kv.feed.Frontier;
import io.biplane.kv.keys.KeyPrinter;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.recovery.source.PullReply;
import io.biplane.recovery.source.SourceRequest;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sqlserver.context.ControlContext;

import java.time.Duration;
import java.util.TreeMap;

/** The partition streams that one node serves. */
final class Subscriptions {
    /**
     * A subscription that is not pulled for so long is dropped. Our choice: a standby that waits
     * for an unavailable range gives up sooner.
     */
    private static final Duration IDLE_MAX = Duration.ofMinutes(2);

    private static final SqlError CLOSED =
            SqlError.of(SqlState.CONNECTION_FAILURE, "the source has closed the stream");

    private final ControlContext context;
    /** By id. No id is used twice, so a standby cannot pull from a later process's subscription. */
    private final TreeMap<Long, Subscription> open = new TreeMap<>();

    Subscriptions(ControlContext context) {
        this.context = context;
    }

    /** Returns the subscription's id. */
    long open(TenantId tenant, SourceRequest.Subscribe request) {
        for (Frontier.Entry entry : request.spans()) {
            if (!TenantKeys.tables(tenant).contains(entry.span())) {
                throw new SqlException(
                        SqlState.INSUFFICIENT_PRIVILEGE,
                        "span " + KeyPrinter.print(entry.span())
                                + " is not part of replication stream " + request.stream());
            }
        }
        long id = context.server().uniqueId();
        open.put(id, new Subscription(context, request));
        closeWhenIdle(id);
        return id;
    }

    Promise<PullReply> pull(SourceRequest.Pull request) {
        Subscription subscription = open.get(request.subscription());
        return subscription == null ? Promise.failed(CLOSED) : subscription.pull(request);
    }

    void close(long id) {
        Subscription subscription = open.remove(id);
        if (subscription != null) {
            subscription.end(CLOSED);
        }
    }

    private void closeWhenIdle(long id) {
        Subscription subscription = open.get(id);
        if (subscription == null) {
            return;
        }
        long leftNanos = subscription.heardAtNanos()
                + IDLE_MAX.toNanos()
                - context.server().services().monotonicNanos();
        if (leftNanos <= 0) {
            close(id);
        } else {
            context.timers()
                    .sleep(Duration.ofNanos(leftNanos))
                    .then(woken -> closeWhenIdle(id))
                    .detach();
        }
    }
}
