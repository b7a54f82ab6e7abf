package io.biplane.recovery.storage;

import io.biplane.base.id.TenantId;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.exec.Promise;
import io.biplane.sqlserver.control.ControlContext;
import io.biplane.sqlserver.control.Transactions;
import io.biplane.sqlserver.record.RowCodec;

import java.util.List;

/** A virtual cluster's external connections: names for storage URIs. */
public final class ExternalConnections {
    private final ControlContext context;
    private final TenantId owner;

    public ExternalConnections(ControlContext context) {
        this.context = context;
        this.owner = context.server().tenant();
    }

    /** The URI of a connection, which is never {@code external://}; fails with 42704. */
    Promise<StorageUri> uriOf(String name) {
        return Transactions.run(context.kv(), transaction -> find(transaction, name))
                .map(StorageUri::parse);
    }

    private Promise<String> find(KvTransaction transaction, String name) {
        return transaction
                .get(List.of(StorageTables.connection(owner, name)))
                .map(values -> RowCodec.decodeOne(values.get(0)
                        .orElseThrow(() -> SqlError.of(
                                        SqlState.UNDEFINED_OBJECT,
                                        "external connection with name " + name + " does not exist")
                                .hint("SHOW EXTERNAL CONNECTIONS lists them.")
                                .toException())));
    }
}
