package io.biplane.recovery.storage;

import io.biplane.base.async.Promise;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.transaction.KvPort;

import java.util.List;
import java.util.Optional;

/**
 * A folder of files. Names are relative to it, with {@code /} between segments; a name that leaves
 * the folder fails the call.
 */
public interface ExternalStorage {
    /** Opens the folder of a URI. Nothing is read from it yet. */
    static Promise<ExternalStorage> open(String uri, ControlContext context) {
        return Promise.ready(uri).flatMap(text -> Folder.open(StorageUri.parse(text), context));
    }

    /** Whether a call that failed so can succeed later. A write may have happened nevertheless. */
    static boolean isUnavailable(SqlError error) {
        return error.message().startsWith(Folder.UNAVAILABLE) || KvPort.isUnavailable(error);
    }

    /** The URI of the folder, which is never {@code external://}. */
    String uri();

    /** The content of a file; empty if it does not exist. */
    Promise<Optional<Bytes>> read(String name);

    /** Creates or replaces a file atomically, and completes when it is durable. */
    Promise<?> write(String name, Bytes content);

    /** Creates a file; false if it exists, in which case it is unchanged. */
    Promise<Boolean> writeIfAbsent(String name, Bytes content);

    /** The names that start with {@code prefix}, in all subfolders, sorted. */
    Promise<List<String>> list(String prefix);

    /** Deletes a file if it exists. */
    Promise<?> delete(String name);
}
