package io.biplane.recovery.source;

import io.biplane.base.async.Promise;
import io.biplane.base.codec.ByteReader;
import io.biplane.kernel.host.HostServices;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;

import java.time.Duration;

/**
 * The standby's end of one partition's stream. It pulls one batch ahead of its consumer, so a slow
 * consumer holds the source back.
 *
 * <p>Each pull grants a credit in bytes. The credit follows the link's speed, so that a batch
 * neither outlasts its timeout nor holds up the heartbeats behind it on a narrow link.
 */
public final class PartitionStream {
    private static final int CREDIT_BYTES_MIN = 4 * 1024;
    private static final int CREDIT_BYTES_FIRST = 16 * 1024;
    /** Source: the default batch size of CockroachDB's producer. */
    private static final int CREDIT_BYTES_MAX = 1024 * 1024;
    /** How long a batch should take to arrive. Our choice: well above any round trip. */
    private static final long TRANSIT_NANOS = 1_000_000_000L;
    /** Our choice: the source's longest hold, and twice as much for the link. */
    private static final Duration TIMEOUT = PullReply.HOLD_MAX.multipliedBy(3);

    /** Sends a request to a host. */
    interface Sender {
        Promise<ByteReader> send(String host, SourceRequest request, Duration timeout);
    }

    private record Subscription(String host, long id) {}

    private final HostServices services;
    private final Sender sender;
    private final Promise<Subscription> subscription;

    /** The batch that {@link #next} returns. */
    private Promise<PartitionBatch> ahead;

    private long pullCount;
    private int creditBytes = CREDIT_BYTES_FIRST;
    private boolean isClosed;

    PartitionStream(HostServices services, Sender sender, Promise<HedgedCall.Reply> subscribed) {
        this.services = services;
        this.sender = sender;
        this.subscription = subscribed.map(
                reply -> new Subscription(reply.host(), reply.body().varint()));
        this.ahead = subscription.flatMap(this::pull);
    }

    /** The next batch. It fails if the source is silent, and then so does every later call. */
    public Promise<PartitionBatch> next() {
        Promise<PartitionBatch> batch = ahead;
        ahead = batch.flatMap(arrived -> subscription).flatMap(this::pull);
        return batch;
    }

    /** Frees the source's end at once. Without this call the source frees it after a while. */
    public void close() {
        if (!isClosed) {
            isClosed = true;
            subscription
                    .flatMap(open -> sender.send(
                            open.host(), new SourceRequest.Unsubscribe(open.id()), TIMEOUT))
                    .ignoreFailure("the source closes an idle subscription");
        }
    }

    private Promise<PartitionBatch> pull(Subscription open) {
        if (isClosed) {
            return Promise.failed(SqlError.of(SqlState.CONNECTION_FAILURE, "the stream is closed"));
        }
        long sentAtNanos = services.monotonicNanos();
        return sender.send(
                        open.host(),
                        new SourceRequest.Pull(open.id(), pullCount++, creditBytes),
                        TIMEOUT)
                .map(PullReply::read)
                .then(reply -> {
                    services.charge(reply.batch().cpuNanos());
                    adaptCredit(
                            reply.batch().sizeBytes(),
                            services.monotonicNanos() - sentAtNanos - reply.heldNanos());
                })
                .map(PullReply::batch);
    }

    private void adaptCredit(long batchBytes, long transitNanos) {
        if (transitNanos > 2 * TRANSIT_NANOS) {
            creditBytes = Math.max(CREDIT_BYTES_MIN, creditBytes / 2);
        } else if (transitNanos < TRANSIT_NANOS && batchBytes >= creditBytes) {
            creditBytes = Math.min(CREDIT_BYTES_MAX, creditBytes * 2);
        }
    }
}
