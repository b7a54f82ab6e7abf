package io.biplane.recovery.changefeed;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.id.TenantId;
import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.base.key.Timestamp;
import io.biplane.kv.keys.TenantKeys;
import io.biplane.sql.ast.ChangefeedStatement;
import io.biplane.sql.catalog.CatalogKeys;
import io.biplane.sql.parse.SqlParser;
import io.biplane.sql.parse.Unparser;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.sqlserver.context.ServerView;

import java.util.List;
import java.util.stream.Stream;

/**
 * What CREATE CHANGEFEED has settled: the payload of its job.
 *
 * @param statement with the credentials of its sink redacted
 * @param owner the cluster and the virtual cluster in which it was created
 * @param start the time of the initial scan; the versions above it are changes
 * @param last no version above it is delivered
 */
record FeedPlan(
        ChangefeedStatement.Create statement,
        String owner,
        List<Target> targets,
        Timestamp start,
        Timestamp last) {
    private static final int FORMAT = 1;

    /** A table. Its names stay as they were at the start. */
    record Target(long id, String fullName, String topic) {}

    static String ownerOf(ServerView server) {
        return server.clusterId() + " " + server.tenant().value();
    }

    FeedOptions options() {
        return FeedOptions.of(statement);
    }

    Sink sink() {
        return Sink.of(statement.sink());
    }

    List<Long> tableIds() {
        return targets.stream().map(Target::id).toList();
    }

    /** What the feed needs the history of. */
    List<Span> protectedSpans(TenantId tenant) {
        Key prefix = TenantKeys.prefix(tenant);
        return Stream.concat(
                        Stream.of(CatalogKeys.descriptors(prefix)),
                        tableIds().stream().sorted().map(id -> KeyEncoding.tableSpan(prefix, id)))
                .toList();
    }

    byte[] encode() {
        ByteWriter out = new ByteWriter(256)
                .varint(FORMAT)
                .text(Unparser.unparse(statement))
                .text(owner);
        return out.list(
                        targets,
                        target -> out.varint(target.id())
                                .text(target.fullName())
                                .text(target.topic()))
                .timestamp(start)
                .timestamp(last)
                .toBytes();
    }

    static FeedPlan decode(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        in.version(FORMAT);
        return new FeedPlan(
                (ChangefeedStatement.Create) SqlParser.parse(in.text()).statement(),
                in.text(),
                in.list(() -> new Target(in.varint(), in.text(), in.text())),
                in.timestamp(),
                in.timestamp());
    }
}
