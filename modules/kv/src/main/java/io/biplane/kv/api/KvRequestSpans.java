package io.biplane.kv.api;

import io.biplane.base.key.Key;
import io.biplane.base.key.Span;

import java.util.List;

/** Which keys a request touches; a point request's span holds its key alone. */
final class KvRequestSpans {
    private KvRequestSpans() {}

    static Span of(KvRequest request) {
        if (request instanceof KvRequest.Scan scan) {
            return scan.span();
        }
        if (request instanceof KvRequest.Refresh refresh) {
            return refresh.span();
        }
        if (request instanceof KvRequest.Resolve resolve) {
            return resolve.span();
        }
        if (request instanceof KvRequest.QueryLocks query) {
            return query.span();
        }
        if (request instanceof KvRequest.Export export) {
            return export.span();
        }
        if (request instanceof KvRequest.Feed feed) {
            return feed.span();
        }
        if (request instanceof KvRequest.Clear clear) {
            return clear.span();
        }
        if (request instanceof KvRequest.Revert revert) {
            return revert.span();
        }
        if (request instanceof KvRequest.Fence fence) {
            return fence.span();
        }
        if (request instanceof KvRequest.Ingest ingest) {
            List<KeyVersion> versions = ingest.versions();
            return new Span(
                    versions.get(0).key(),
                    versions.get(versions.size() - 1).key().next());
        }
        return Span.of(key(request));
    }

    private static Key key(KvRequest request) {
        if (request instanceof KvRequest.Get get) {
            return get.key();
        }
        if (request instanceof KvRequest.Put put) {
            return put.key();
        }
        if (request instanceof KvRequest.Delete delete) {
            return delete.key();
        }
        if (request instanceof KvRequest.PutIfAbsent put) {
            return put.key();
        }
        if (request instanceof KvRequest.ConditionalPut put) {
            return put.key();
        }
        if (request instanceof KvRequest.OfRecord ofRecord) {
            return ofRecord.txn().anchor();
        }
        if (request instanceof KvRequest.Probe probe) {
            return probe.txn().anchor();
        }
        if (request instanceof KvRequest.QueryIntent query) {
            return query.key();
        }
        if (request instanceof KvRequest.RangeStats stats) {
            return stats.key();
        }
        if (request instanceof KvRequest.Admin admin) {
            return admin.key();
        }
        throw new IllegalStateException("no key in " + request.getClass().getSimpleName());
    }
}
