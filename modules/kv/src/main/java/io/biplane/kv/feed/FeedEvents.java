package io.biplane.kv.feed;

import io.biplane.kv.api.KeyVersion;

import java.util.List;

/**
 * What a rangefeed delivers at a time.
 *
 * @param versions values and deletes in no particular order; a version may be delivered again
 * @param resolved every version of the span up to its time is in these or earlier events
 */
public record FeedEvents(List<KeyVersion> versions, List<Frontier.Entry> resolved) {
    public FeedEvents {
        versions = List.copyOf(versions);
        resolved = List.copyOf(resolved);
    }
}
