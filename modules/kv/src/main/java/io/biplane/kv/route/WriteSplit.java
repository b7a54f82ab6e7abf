package io.biplane.kv.route;

import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.kv.api.BatchRequest;
import io.biplane.kv.api.KvRequest;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Divides the requests of a batch that writes among the cached ranges. */
@NullMarked
final class WriteSplit {
    private final TreeMap<Key, List<KvRequest>> byRangeStart = new TreeMap<>();
    private Optional<Key> unknown = Optional.empty();

    WriteSplit(BatchRequest batch, RangeCache cache) {
        for (KvRequest request : batch.requests()) {
            Span span = request.span();
            for (Key from = span.start(); from.compareTo(span.end()) < 0; ) {
                Optional<RangeCache.Entry> entry = cache.find(from);
                if (entry.isEmpty()) {
                    unknown = Optional.of(from);
                    return;
                }
                Span range = entry.get().descriptor().span();
                Key to = range.end().compareTo(span.end()) < 0 ? range.end() : span.end();
                byRangeStart
                        .computeIfAbsent(range.start(), start -> new ArrayList<>())
                        .add(request.within(new Span(from, to)));
                from = to;
            }
        }
    }

    /** A key whose range must be looked up first. */
    Optional<Key> unknown() {
        return unknown;
    }

    /** The requests of each range, in the order of the batch. */
    List<List<KvRequest>> groups() {
        return List.copyOf(byRangeStart.values());
    }
}
