package io.biplane.sql.admin;

import io.biplane.base.async.Promise;
import io.biplane.sql.ast.StatusStatement;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Locale;

/** A session's access to the sessions of its virtual cluster, to nodes, and to system tables. */
@NullMarked
public interface StatusPort {
    /** The built-in tables whose rows this port reads. */
    enum Table {
        CLUSTER_SESSIONS("crdb_internal"),
        NODE_SESSIONS("crdb_internal"),
        CLUSTER_QUERIES("crdb_internal"),
        NODE_QUERIES("crdb_internal"),
        GOSSIP_NODES("crdb_internal"),
        GOSSIP_LIVENESS("crdb_internal"),
        TENANTS("system"),
        EVENTLOG("system");

        private final String schema;

        Table(String schema) {
            this.schema = schema;
        }

        public String schema() {
            return schema;
        }

        public String tableName() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The rows that the session's user may see. */
    Promise<List<Object[]>> rows(Table table);

    /** Returns false if no such query or session runs. */
    Promise<Boolean> cancel(StatusStatement.Work work, String id);

    /** Returns the rows of the action, if it has any. */
    Promise<List<Object[]>> alter(StatusStatement.AlterNodes statement);
}
