package io.biplane.sql.admin;

import io.biplane.base.async.Promise;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.sql.ast.TenantSpec;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/** A session's access to digests of committed data, which do not depend on the tenant prefix. */
@NullMarked
public interface FingerprintPort {
    /** A virtual cluster's name and fingerprint. */
    record OfTenant(String name, long fingerprint) {}

    /** Of the rows in a span of the session's own, without table ids and version timestamps. */
    Promise<Long> rows(Span span, Timestamp at);

    /**
     * Of all rows of a virtual cluster, with their timestamps. Fails with 42704 if it is unknown.
     *
     * @param start if present, of all versions above it and up to {@code at}
     */
    Promise<OfTenant> virtualCluster(TenantSpec target, Optional<Timestamp> start, Timestamp at);
}
