package io.biplane.recovery.backup;

import io.biplane.base.async.Promise;
import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.key.Span;
import io.biplane.recovery.collection.BackupCollection;
import io.biplane.sql.types.Bytes;
import io.biplane.sqlserver.context.ControlContext;
import io.biplane.sqlserver.rpc.JobNodes;
import io.biplane.sqlserver.rpc.RpcService;

import org.jspecify.annotations.NullMarked;

/** Writes data files for the backups that other nodes coordinate. It keeps no state. */
@NullMarked
public final class BackupService implements RpcService {
    static final String NAME = "backup";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean isOfEveryTenant() {
        return true;
    }

    /** Asks for the file at the start of a span. The reply is a {@link FileExport.Result}. */
    static ByteWriter request(
            String user, BackupPlan plan, String folder, long tableId, Span span) {
        return new ByteWriter(256)
                .text(user)
                .varBytes(plan.encode())
                .text(folder)
                .varint(tableId)
                .varSpan(span);
    }

    @Override
    public Handler open(ControlContext context) {
        return request -> request.equals(JobNodes.PING)
                ? Promise.ready(JobNodes.PING)
                : export(context, new ByteReader(request.array()));
    }

    private static Promise<Bytes> export(ControlContext node, ByteReader in) {
        ControlContext context = node.as(in.text());
        BackupPlan plan = BackupPlan.decode(in.varBytes());
        String folder = in.text();
        long tableId = in.varint();
        Span span = in.varSpan();
        return BackupCollection.open(plan.uri(), context)
                .flatMap(collection ->
                        new FileExport(context, plan, collection, folder).export(tableId, span))
                .map(result -> {
                    ByteWriter out = new ByteWriter(128);
                    result.write(out);
                    return Bytes.wrap(out.toBytes());
                });
    }
}
