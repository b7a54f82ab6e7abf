package io.biplane.recovery.storage;

import io.biplane.base.async.Promise;
import io.biplane.base.id.NodeId;
import io.biplane.kv.api.Capability;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.context.CoordinatorPort;
import io.biplane.sqlserver.files.FileReply;
import io.biplane.sqlserver.files.FileRequest;
import io.biplane.sqlserver.files.FileRequest.Operation;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A folder in any kind of storage. It checks names, and turns failed replies into SQL errors. */
final class Folder implements ExternalStorage {
    static final String UNAVAILABLE = "external storage unavailable: ";

    private final StorageUri uri;

    /** The path of the folder in the backend: empty, or ending with {@code /}. */
    private final String root;

    private final Function<FileRequest, Promise<FileReply>> backend;

    private Folder(StorageUri uri, String root, Function<FileRequest, Promise<FileReply>> backend) {
        this.uri = uri;
        this.root = root;
        this.backend = backend;
    }

    static Promise<ExternalStorage> open(StorageUri written, ControlContext context) {
        StorageUri uri = written.forUser(context.user());
        String folder = uri.folder();
        String inHost = uri.host() + "/" + folder;
        return switch (uri.scheme()) {
            case S3 -> Promise.ready(new Folder(uri, inHost, viaNode(context, Optional.empty())));
            case NODELOCAL -> {
                context.server().refusal(Capability.CAN_USE_NODELOCAL_STORAGE).ifPresent(reason -> {
                    throw SqlError.of(SqlState.INSUFFICIENT_PRIVILEGE, reason)
                            .hint("In the system virtual cluster, grant the capability "
                                    + Capability.CAN_USE_NODELOCAL_STORAGE + ".")
                            .toException();
                });
                NodeId node = new NodeId(Integer.parseInt(uri.host()));
                yield Promise.ready(new Folder(uri, folder, viaNode(context, Optional.of(node))));
            }
            case USERFILE -> Promise.ready(new Folder(uri, inHost, new UserFiles(context)::apply));
            case EXTERNAL ->
                new ExternalConnections(context)
                        .uriOf(uri.host())
                        .flatMap(target -> open(uri.below(target), context));
        };
    }

    private static Function<FileRequest, Promise<FileReply>> viaNode(
            ControlContext context, Optional<NodeId> holder) {
        return request ->
                context.coordinator().file(new CoordinatorPort.AccessFile(holder, request));
    }

    @Override
    public String uri() {
        return uri.toString();
    }

    @Override
    public Promise<Optional<Bytes>> read(String name) {
        return send(name, path -> FileRequest.of(Operation.READ, path))
                .map(reply -> reply instanceof FileReply.Content content
                        ? Optional.of(content.bytes())
                        : Optional.empty());
    }

    @Override
    public Promise<?> write(String name, Bytes content) {
        return send(name, path -> new FileRequest(Operation.WRITE, path, content));
    }

    @Override
    public Promise<Boolean> writeIfAbsent(String name, Bytes content) {
        return send(name, path -> new FileRequest(Operation.WRITE_IF_ABSENT, path, content))
                .map(reply -> reply == FileReply.Status.DONE);
    }

    @Override
    public Promise<List<String>> list(String prefix) {
        // A prefix is valid if a name can start with it.
        return send(prefix + "*", pattern -> FileRequest.of(Operation.LIST, root + prefix))
                .map(reply -> ((FileReply.Paths) reply)
                        .paths().stream()
                                .map(path -> path.substring(root.length()))
                                .toList());
    }

    @Override
    public Promise<?> delete(String name) {
        return send(name, path -> FileRequest.of(Operation.DELETE, path));
    }

    private Promise<FileReply> send(String name, Function<String, FileRequest> requestOfPath) {
        return Promise.ready(name)
                .map(unchecked -> root + StorageUri.checkName(uri.scheme(), unchecked))
                .flatMap(path -> backend.apply(requestOfPath.apply(path)).map(reply -> {
                    if (reply instanceof FileReply.Failed failed) {
                        throw new SqlException(
                                SqlState.UNCATEGORIZED,
                                (failed.isTransient() ? UNAVAILABLE : "cannot access ")
                                        + location(path) + ": " + failed.reason());
                    }
                    return reply;
                }));
    }

    private String location(String path) {
        return uri.scheme() + "://"
                + (uri.scheme() == StorageUri.Scheme.NODELOCAL ? uri.host() + "/" : "") + path;
    }
}
