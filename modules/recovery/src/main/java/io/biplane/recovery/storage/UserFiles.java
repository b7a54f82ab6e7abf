package io.biplane.recovery.storage;

import io.biplane.base.async.Promise;
import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.sql.exec.KvConnection;
import io.biplane.sql.exec.KvTransaction;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.files.FileReply;
import io.biplane.sqlserver.files.FileRequest;
import io.biplane.sqlserver.record.RowCodec;
import io.biplane.sqlserver.system.Transactions;

import java.util.ArrayList;
import java.util.List;

/**
 * The files of {@code userfile://}, as rows of the virtual cluster. Names and contents are in
 * separate tables, so that a listing reads no content.
 */
final class UserFiles {
    private static final int FORMAT = 1;

    private final KvConnection kv;
    private final TenantId owner;

    UserFiles(ControlContext context) {
        this.kv = context.kv();
        this.owner = context.server().tenant();
    }

    Promise<FileReply> apply(FileRequest request) {
        Key name = StorageTables.userFileName(owner, request.path());
        Key content = StorageTables.userFileContent(owner, request.path());
        return Transactions.run(kv, transaction -> switch (request.operation()) {
            case READ ->
                transaction
                        .get(List.of(content))
                        .map(values -> values.get(0)
                                .map(UserFiles::decode)
                                .orElse(FileReply.Status.MISSING));
            case WRITE -> write(transaction, name, content, request.content());
            case WRITE_IF_ABSENT ->
                transaction
                        .get(List.of(name))
                        .flatMap(values -> values.get(0).isPresent()
                                ? Promise.ready(FileReply.Status.EXISTS)
                                : write(transaction, name, content, request.content()));
            case LIST -> list(transaction, request.path());
            case DELETE -> {
                transaction.delete(name);
                transaction.delete(content);
                yield Promise.<FileReply>ready(FileReply.Status.DONE);
            }
        });
    }

    private static Promise<FileReply> write(
            KvTransaction transaction, Key name, Key content, Bytes bytes) {
        transaction.put(name, RowCodec.encode(String.valueOf(bytes.array().length)));
        transaction.put(
                content,
                new ByteWriter(bytes.array().length + 8)
                        .varint(FORMAT)
                        .varBytes(bytes.array())
                        .toBytes());
        return Promise.ready(FileReply.Status.DONE);
    }

    private static FileReply decode(byte[] value) {
        ByteReader in = new ByteReader(value);
        in.version(FORMAT);
        return new FileReply.Content(Bytes.wrap(in.varBytes()));
    }

    private Promise<FileReply> list(KvTransaction transaction, String prefix) {
        return Transactions.scan(transaction, StorageTables.userFileNames(owner), new ArrayList<>())
                .map(rows -> new FileReply.Paths(rows.stream()
                        .map(row -> StorageTables.userFilePath(owner, row.key()))
                        .filter(path -> path.startsWith(prefix))
                        .toList()));
    }
}
