package io.biplane.sqlserver.bulk;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Sleeper;
import io.biplane.base.invariant.Invariant;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.feed.FeedEvents;
import io.biplane.kv.feed.Frontier;
import io.biplane.kv.feed.RangeFeedClient;
import io.biplane.sql.error.SqlError;
import io.biplane.sqlserver.transaction.KvPort;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A rangefeed as promises. It retries through splits, lease moves and outages. A consumer that does
 * not call {@link #next} holds the feed back.
 */
public final class RangeFeed {
    private final RangeFeedClient client;
    private Optional<Promise<FeedEvents>> waiting = Optional.empty();
    private Optional<SqlError> failure = Optional.empty();

    RangeFeed(KvPort kv, Sleeper timers, List<Frontier.Entry> spans) {
        this.client = new RangeFeedClient(new Owner(kv, timers));
        client.start(spans);
    }

    /**
     * The next events, once there are some. One call at a time. It fails if rangefeeds are
     * disabled, a span is not the caller's, or the history of a span was collected or changed.
     */
    public Promise<FeedEvents> next() {
        Invariant.check(waiting.isEmpty(), "a rangefeed has two consumers");
        if (failure.isPresent()) {
            return Promise.failed(failure.get());
        }
        Optional<FeedEvents> ready = client.take();
        if (ready.isPresent()) {
            return Promise.ready(ready.get());
        }
        Promise<FeedEvents> next = Promise.pending();
        waiting = Optional.of(next);
        return next;
    }

    /** Ends the feed. A pending {@link #next} never completes. */
    public void close() {
        client.close();
        waiting = Optional.empty();
    }

    private Optional<Promise<FeedEvents>> takeWaiting() {
        Optional<Promise<FeedEvents>> taken = waiting;
        waiting = Optional.empty();
        return taken;
    }

    private void fail(SqlError error) {
        client.close();
        failure = failure.or(() -> Optional.of(error));
        takeWaiting().ifPresent(next -> next.fail(error));
    }

    private final class Owner implements RangeFeedClient.Owner {
        private final KvPort kv;
        private final Sleeper timers;

        Owner(KvPort kv, Sleeper timers) {
            this.kv = kv;
            this.timers = timers;
        }

        @Override
        public void send(KvRequest.Feed request, Consumer<BatchReply> onReply) {
            follow(kv.send(List.of(request)), onReply);
        }

        @Override
        public void after(Duration delay, Runnable action) {
            follow(timers.sleep(delay), woken -> action.run());
        }

        private <T> void follow(Promise<T> promise, Consumer<? super T> then) {
            promise.onComplete(outcome -> {
                switch (outcome) {
                    case Promise.Success<T>(T value) -> then.accept(value);
                    case Promise.Failure<T>(var error) -> fail(SqlError.from(error));
                }
            });
        }

        @Override
        public void onEvents() {
            takeWaiting().ifPresent(next -> next.complete(client.take().orElseThrow()));
        }

        @Override
        public void onFailure(BatchReply reply) {
            fail(KvPort.errorOf(reply));
        }
    }
}
