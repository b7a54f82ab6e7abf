package io.biplane.recovery.storage;

import io.biplane.base.async.Promise;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.redact.UriCredentials;
import io.biplane.sql.admin.ControlReply;
import io.biplane.sql.ast.ConnectionStatement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.types.SqlType;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.record.RowCodec;
import io.biplane.sqlserver.system.Transactions;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A virtual cluster's external connections: names for storage URIs and source clusters. */
public final class ExternalConnections {
    private static final List<ControlReply.Column> COLUMNS = List.of(
            new ControlReply.Column("connection_name", SqlType.STRING),
            new ControlReply.Column("connection_uri", SqlType.STRING),
            new ControlReply.Column("connection_type", SqlType.STRING));

    private final ControlContext context;
    private final TenantId owner;

    public ExternalConnections(ControlContext context) {
        this.context = context;
        this.owner = context.server().tenant();
    }

    public static List<ControlReply.Column> columns(ConnectionStatement statement) {
        return statement.isChange() ? List.of() : COLUMNS;
    }

    /** Whether a text may be the name of a connection. */
    public static boolean isName(String text) {
        return text.matches("[\\p{L}\\p{N}_.-]+");
    }

    /** @param logIn tries the URI of a source cluster */
    public Promise<ControlReply> run(
            ConnectionStatement statement, Function<String, Promise<?>> logIn) {
        return switch (statement) {
            case ConnectionStatement.Create create -> create(create, logIn);
            case ConnectionStatement.Drop(String name) ->
                Transactions.run(context.kv(), transaction -> drop(transaction, name));
            case ConnectionStatement.Show(Optional<String> name) ->
                Transactions.run(context.kv(), transaction -> show(transaction, name));
        };
    }

    private Promise<ControlReply> drop(KvTransaction transaction, String name) {
        return find(transaction, name)
                .then(_ -> transaction.delete(StorageTables.connection(owner, name)))
                .map(_ -> ControlReply.Done.DONE);
    }

    private Promise<ControlReply> show(KvTransaction transaction, Optional<String> only) {
        return only.map(name ->
                        find(transaction, name).map(uri -> List.<Object[]>of(row(name, uri))))
                .orElseGet(() -> all(transaction))
                .map(rows -> new ControlReply.Rows(COLUMNS, rows));
    }

    /** The URI is used once, so that a wrong one fails here and not in a backup or a stream. */
    private Promise<ControlReply> create(
            ConnectionStatement.Create statement, Function<String, Promise<?>> logIn) {
        if (!isName(statement.name())) {
            throw SqlError.of(
                            SqlState.INVALID_PARAMETER_VALUE,
                            "invalid external connection name \"" + statement.name() + "\"")
                    .hint("It is part of a URI: use letters, digits, '_', '.' and '-'.")
                    .toException();
        }
        Promise<String> checked = isCluster(statement.uri())
                ? logIn.apply(statement.uri()).map(done -> statement.uri())
                : checkStorage(StorageUri.parse(statement.uri()).forUser(context.user()));
        return checked.flatMap(uri ->
                Transactions.run(context.kv(), transaction -> insert(transaction, statement, uri)));
    }

    /** Whether a URI has the scheme of a source cluster, and not that of storage. */
    public static boolean isCluster(String uri) {
        return uri.matches("(?is)postgres(ql)?://.*");
    }

    private Promise<String> checkStorage(StorageUri uri) {
        if (uri.scheme() == StorageUri.Scheme.EXTERNAL) {
            throw SqlError.of(
                            SqlState.UNCATEGORIZED,
                            "unsupported scheme for an external connection: external")
                    .hint("Give the URI of the storage itself, such as 's3://bucket/path'.")
                    .toException();
        }
        return ImplicitAccess.check(uri.text(), context)
                .andThen(() -> Folder.open(uri, context))
                .flatMap(storage -> storage.read("connection-check"))
                .map(reached -> uri.toString());
    }

    private Promise<ControlReply> insert(
            KvTransaction transaction, ConnectionStatement.Create statement, String uri) {
        Key key = StorageTables.connection(owner, statement.name());
        return transaction.get(List.of(key)).map(values -> {
            if (values.get(0).isEmpty()) {
                transaction.put(key, RowCodec.encode(uri));
            } else if (!statement.isIfNotExists()) {
                throw new SqlException(
                        SqlState.DUPLICATE_OBJECT,
                        "external connection with connection name '" + statement.name()
                                + "' already exists");
            }
            return ControlReply.Done.DONE;
        });
    }

    private Promise<List<Object[]>> all(KvTransaction transaction) {
        return Transactions.scan(transaction, StorageTables.connections(owner), new ArrayList<>())
                .map(rows -> rows.stream()
                        .map(pair -> row(
                                StorageTables.connectionName(owner, pair.key()),
                                RowCodec.decodeOne(pair.value())))
                        .toList());
    }

    private static Object[] row(String name, String uri) {
        return new Object[] {
            name, UriCredentials.redact(uri), isCluster(uri) ? "FOREIGNDATA" : "STORAGE"
        };
    }

    /** The URI of a connection, which is never {@code external://}; fails with 42704. */
    Promise<StorageUri> uriOf(String name) {
        return textOf(name).map(StorageUri::parse);
    }

    /** The stored URI of a connection, with a source cluster's password; fails with 42704. */
    public Promise<String> textOf(String name) {
        return Transactions.run(context.kv(), transaction -> find(transaction, name));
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
