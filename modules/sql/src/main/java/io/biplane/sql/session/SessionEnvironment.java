package io.biplane.sql.session;

import io.biplane.base.id.ClusterVersion;
import io.biplane.base.key.Timestamp;
import io.biplane.base.random.SimRandom;
import io.biplane.sql.pgcatalog.SqlRole;
import io.biplane.sql.scalar.Function;

import java.util.List;
import java.util.Optional;

/** What a session asks its surroundings: the time of the node it runs on, and unique numbers. */
public interface SessionEnvironment {
    /** Microseconds since 1970-01-01 UTC on the node's own clock, for {@code now()}. */
    long nowMicros();

    /** A new reading of the node's hybrid clock. By default it has no logical part. */
    default Timestamp now() {
        return Timestamp.of(nowMicros() * 1_000);
    }

    /**
     * A number unique in the virtual cluster, for tables without a primary key and
     * {@code unique_rowid()}. Source of the usual form: CockroachDB composes (time, node id).
     */
    long uniqueRowId();

    /** The server's stream for {@code random()} and {@code gen_random_uuid()}. */
    SimRandom random();

    /** How far {@code follower_read_timestamp()} trails a statement's start; 0 without replicas. */
    default long followerReadLagMicros() {
        return 0;
    }

    /** The id of the node that the session runs on. */
    default int nodeId() {
        return 1;
    }

    /** Whether READ COMMITTED may be used; otherwise it runs as SERIALIZABLE. */
    default boolean allowsReadCommitted() {
        return true;
    }

    /** The release whose SQL is spoken. */
    default ClusterVersion release() {
        return Function.ALWAYS;
    }

    /** The virtual cluster's users and roles by name, as far as this server knows them. */
    default List<SqlRole> roles() {
        return List.of();
    }

    /**
     * Whether schema changes elsewhere wait for this server, so that its copy of the catalog may be
     * used. Otherwise each statement reads the catalog.
     */
    default boolean hasDescriptorLease() {
        return true;
    }

    /**
     * In a reader virtual cluster, the replicated time at which statements read. It never falls.
     */
    default Optional<Timestamp> readerTime() {
        return Optional.empty();
    }

    /** {@code sql.optimizer.uniqueness_checks_for_gen_random_uuid.enabled}. */
    default boolean checksRandomUuids() {
        return false;
    }

    /**
     * Whether each plan is written and read again before it runs, as if another instance had made
     * it. A check that plans are data: it may change nothing but the time.
     */
    default boolean isCheckingPlans() {
        return false;
    }
}
