package io.biplane.sql.admin;

import io.biplane.base.async.Promise;
import io.biplane.base.async.Unit;
import io.biplane.sql.ast.ControlStatement;
import io.biplane.sql.ast.FingerprintStatement;
import io.biplane.sql.ast.RangeStatement;
import io.biplane.sql.ast.Restricted;
import io.biplane.sql.ast.ZoneStatement;
import io.biplane.sql.error.Notice;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.privilege.Principal;
import io.biplane.sql.privilege.SystemPrivilege;

import java.util.Optional;
import java.util.SortedMap;

/**
 * One session's handle on the control plane: it knows whose session it is, and carries statements
 * out with the session's own transactions. A session submits one statement at a time, on its own
 * thread, and waits.
 */
public interface ControlPlane {
    /**
     * Answers {@code statement}, which the session may make and which is
     * {@linkplain ControlStatement#check checked}. Expected refusals are
     * {@link ControlReply.Refused}; the promise itself fails only when the control plane cannot be
     * reached (08000) or the outcome is unknown (40003).
     */
    Promise<ControlReply> submit(ControlStatement statement);

    /** What the client is told beside the result of a statement that has succeeded. */
    default Optional<Notice> notice(ControlStatement statement) {
        return Optional.empty();
    }

    /**
     * Has the other SQL servers of the virtual cluster read its tables' descriptors anew. By
     * default there are no others.
     *
     * @param hasReplaced whether a descriptor has been changed or dropped. Then this is done when
     *     no server can use the old one any more, and fails with 40003 if that cannot be found out;
     *     otherwise when those have read that can be reached
     */
    default Promise<Unit> tellOfTables(boolean hasReplaced, TableRelease tables) {
        return Promise.done();
    }

    /**
     * Completes when each SQL server of the virtual cluster has read the descriptors again and its
     * sessions have released {@code tables}, or has lost its lease. By default there are no others.
     */
    default Promise<Unit> awaitLeases(TableRelease tables) {
        return Promise.done();
    }

    /**
     * The {@linkplain Principal#revision revision} of the session's user; fails with 28000 if it
     * has been dropped. By default it exists.
     */
    default Promise<Long> checkUser() {
        return Promise.ready(0L);
    }

    /** Later statements are authorized for this user, and run in its name. */
    default void actAs(String user) {}

    /** Reads all users and roles, by name. By default there are root and admin. */
    default Promise<SortedMap<String, Principal>> users() {
        return Promise.ready(Principal.builtIn());
    }

    /** The same within a transaction. */
    default Promise<SortedMap<String, Principal>> users(KvTransaction transaction) {
        return users();
    }

    /** Fails with 42501 unless the session's user may run the statement. By default it may. */
    default Promise<Unit> authorize(Restricted statement) {
        return Promise.done();
    }

    /** Fails with 42501 unless the session's user has the privilege. By default it has. */
    default Promise<Unit> require(SystemPrivilege privilege) {
        return Promise.done();
    }

    /**
     * The session's access to ranges; fails with 42501 if it may not run {@code statement}. By
     * default there are no ranges.
     */
    default Promise<RangePort> ranges(RangeStatement statement) {
        return Promise.failed(SqlError.unsupported(
                statement.tag() + " without a cluster", "Connect to a node.", 0));
    }

    /** The same for fingerprints. */
    default Promise<FingerprintPort> fingerprints(FingerprintStatement statement) {
        return Promise.failed(SqlError.unsupported(
                statement.tag() + " without a cluster", "Connect to a node.", 0));
    }

    /** The same for its zones. */
    default Promise<ZonePort> zones(ZoneStatement statement) {
        return Promise.failed(SqlError.unsupported(
                statement.tag() + " without a cluster", "Connect to a node.", 0));
    }

    /** The session's access to backups. By default there are none, and this throws 0A000. */
    default RecoveryPort recovery() {
        throw SqlError.unsupported("backup without a cluster", "Connect to a node.", 0)
                .toException();
    }

    /** The session's access to jobs. By default there are none, and this throws 0A000. */
    default JobPort jobs() {
        throw SqlError.unsupported("a statement on jobs without a cluster", "Connect to a node.", 0)
                .toException();
    }

    /** The same for sessions and nodes. */
    default StatusPort status() {
        throw SqlError.unsupported("cluster status without a cluster", "Connect to a node.", 0)
                .toException();
    }

    /** Present while the virtual cluster keeps an event log. */
    default Optional<EventSink> eventSink() {
        return Optional.empty();
    }

    /** Absent without a cluster: then a session runs its schema changes itself. */
    default Optional<SchemaJobs> schemaJobs() {
        return Optional.empty();
    }

    /** @param overridesZones the value of {@code override_multi_region_zone_config} */
    default RegionPort regions(boolean overridesZones) {
        return RegionPort.NONE;
    }

    default DroppedData droppedData() {
        return DroppedData.KEPT;
    }

    /** The value of {@code sql.schema.auto_unlock.enabled}. */
    default boolean unlocksSchema() {
        return true;
    }

    /** Throws 42501 if the session may not change tables. By default it may. */
    default void checkSchemaChange() {}
}
