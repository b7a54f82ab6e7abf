package io.biplane.kv.feed;

import io.biplane.base.key.Span;
import io.biplane.kv.api.BatchReply;
import io.biplane.kv.api.KeyVersion;
import io.biplane.kv.api.KvRequest;
import io.biplane.kv.api.KvResponse;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A rangefeed over spans of any number of ranges. It keeps one stream per range, and finds the
 * ranges from the answers. A stream asks for its next page only when the consumer has taken the
 * previous one.
 *
 * <p>The KV client routes each request, so it follows leases and avoids dead nodes. A replica that
 * does not know a stream's cursor restarts it from its resolved time.
 */
public final class RangeFeedClient {
    /** After the KV client has given up on a range. Our choice. */
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    /** The actor that owns the feed. */
    public interface Owner {
        /** Sends a batch of one request, and passes its reply on later. */
        void send(KvRequest.Feed request, Consumer<BatchReply> onReply);

        void after(Duration delay, Runnable action);

        /** {@link #take} has events. */
        void onEvents();

        /** The feed has ended with an error that a retry would not fix. */
        void onFailure(BatchReply reply);
    }

    private final Owner owner;
    private final List<KeyVersion> versions = new ArrayList<>();
    private final List<Frontier.Entry> resolved = new ArrayList<>();

    /** The next request of each stream whose page has not been taken. */
    private final List<KvRequest.Feed> held = new ArrayList<>();

    private boolean isClosed;

    public RangeFeedClient(Owner owner) {
        this.owner = owner;
    }

    /** Follows each span from above its own time. */
    public void start(List<Frontier.Entry> spans) {
        spans.forEach(from -> send(new KvRequest.Feed(from.span(), from.at(), Optional.empty())));
    }

    /** The events since the last call, if there are any. Their streams continue. */
    public Optional<FeedEvents> take() {
        if (held.isEmpty()) {
            return Optional.empty();
        }
        FeedEvents events = new FeedEvents(versions, resolved);
        List<KvRequest.Feed> next = List.copyOf(held);
        versions.clear();
        resolved.clear();
        held.clear();
        next.forEach(this::send);
        return Optional.of(events);
    }

    /** Sends no further request. The replicas drop the idle streams by themselves. */
    public void close() {
        isClosed = true;
    }

    private void send(KvRequest.Feed request) {
        if (!isClosed) {
            owner.send(request, reply -> onReply(request, reply));
        }
    }

    private void onReply(KvRequest.Feed request, BatchReply reply) {
        if (isClosed) {
            return;
        }
        if (reply instanceof BatchReply.Ok ok) {
            onPage(request, (KvResponse.FeedPage) ok.responses().get(0));
        } else if (reply instanceof BatchReply.Unavailable
                || reply instanceof BatchReply.Ambiguous
                || reply instanceof BatchReply.ClockUntrusted) {
            owner.after(RETRY_DELAY, () -> send(request));
        } else {
            close();
            owner.onFailure(reply);
        }
    }

    private void onPage(KvRequest.Feed request, KvResponse.FeedPage page) {
        Span asked = request.span();
        Span served = new Span(asked.start(), page.beyond().orElse(asked.end()));
        page.beyond()
                .ifPresent(rest -> start(
                        List.of(new Frontier.Entry(new Span(rest, asked.end()), request.after()))));
        KvRequest.Feed next =
                new KvRequest.Feed(served, page.resolved(), Optional.of(page.cursor()));
        boolean hasAdvanced = page.resolved().isAfter(request.after());
        if (page.versions().isEmpty() && !hasAdvanced) {
            send(next);
            return;
        }
        versions.addAll(page.versions());
        if (hasAdvanced) {
            resolved.add(new Frontier.Entry(served, page.resolved()));
        }
        held.add(next);
        owner.onEvents();
    }
}
