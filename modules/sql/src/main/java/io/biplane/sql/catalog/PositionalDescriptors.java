package io.biplane.sql.catalog;

import io.biplane.base.codec.ByteReader;
import io.biplane.sql.ast.IndexOptions;
import io.biplane.sql.privilege.Acl;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.registry.KindCodec;
import io.biplane.sql.types.registry.Types;

import org.jspecify.annotations.NullMarked;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Reads the descriptor formats 1 to 10, which backups and stores of releases up to 0.2.0 hold. */
@NullMarked
final class PositionalDescriptors {
    /** Of tables that never had a secondary index. */
    private static final int FORMAT = 1;
    /** Format 2 adds the secondary indexes, and this one their predicates. */
    private static final int FORMAT_WITH_PREDICATES = 3;
    /** The same, each index with whether queries may use it: while one is made or dropped. */
    private static final int FORMAT_WITH_STATES = 4;
    /** The same, then the id of its database. The earlier formats mean {@code defaultdb}. */
    private static final int FORMAT_WITH_DATABASE = 5;
    /** A database: its name. */
    static final int FORMAT_OF_DATABASE = 6;
    /** A built-in database that was dropped. */
    static final int FORMAT_OF_DROPPED_DATABASE = 7;
    /** A table as in {@link #FORMAT_WITH_DATABASE}, then its owner and grants. Before, root's. */
    private static final int FORMAT_WITH_ACL = 8;
    /** A database: its name, then its privileges. */
    static final int FORMAT_OF_DATABASE_WITH_ACCESS = 9;
    /** A table as in {@link #FORMAT_WITH_ACL}, with sections before the grants. */
    static final int FORMAT_WITH_SECTIONS = 10;

    /** Each section is its tag, by position, and its bytes. */
    private enum Tag {
        NEXT_COLUMN_ID,
        STATES,
        PRIMARY_INDEX,
        CONSTRAINTS,
        INFO,
        CHANGE
    }

    private PositionalDescriptors() {}

    /** @param in after the version */
    static DatabaseDescriptor database(int format, long id, long version, ByteReader in) {
        return format == FORMAT_OF_DATABASE_WITH_ACCESS
                ? new DatabaseDescriptor(
                        id,
                        in.text(),
                        version,
                        AclCodec.access(in),
                        in.atEnd() ? Comments.NONE : Comments.read(in),
                        Optional.empty())
                : new DatabaseDescriptor(
                        id, new String(in.raw(in.remaining()), StandardCharsets.UTF_8));
    }

    static TableDescriptor table(byte[] bytes) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            int format = in.readUnsignedByte();
            long id = in.readLong();
            long version = in.readLong();
            String name = in.readUTF();
            int columnCount = in.readUnsignedShort();
            List<ColumnDescriptor> columns = new ArrayList<>(columnCount);
            for (int i = 0; i < columnCount; i++) {
                columns.add(readColumn(in));
            }
            int keyCount = in.readUnsignedShort();
            List<Integer> keyOrdinals = new ArrayList<>(keyCount);
            for (int i = 0; i < keyCount; i++) {
                keyOrdinals.add(in.readUnsignedShort());
            }
            if (format == FORMAT) {
                return new TableDescriptor(id, version, name, columns, keyOrdinals);
            }
            long nextIndexId = in.readLong();
            List<IndexDescriptor> indexes = readIndexes(in, format);
            long databaseId = format >= FORMAT_WITH_DATABASE
                    ? in.readLong()
                    : DatabaseDescriptor.DEFAULT.id();
            byte[] sections =
                    format == FORMAT_WITH_SECTIONS ? in.readNBytes(in.readInt()) : new byte[0];
            Acl acl = format >= FORMAT_WITH_ACL
                    ? AclCodec.acl(new ByteReader(in.readAllBytes()))
                    : Acl.OF_ROOT;
            return withSections(
                    sections,
                    new TableDescriptor(
                                    id,
                                    version,
                                    databaseId,
                                    name,
                                    columns,
                                    keyOrdinals,
                                    indexes,
                                    nextIndexId)
                            .with(acl, version));
        } catch (IOException malformed) {
            throw DescriptorCodec.damaged(malformed.toString());
        }
    }

    private static ColumnDescriptor readColumn(DataInputStream in) throws IOException {
        int id = in.readInt();
        String name = in.readUTF();
        SqlType type = new SqlType(readKind(in), in.readInt(), in.readInt());
        boolean isNullable = in.readBoolean();
        boolean isHidden = in.readBoolean();
        Optional<String> defaultSql = readText(in);
        return new ColumnDescriptor(id, name, type, isNullable, isHidden, defaultSql);
    }

    /** A built-in kind by its name; an enum by an empty name and its definition. */
    private static Kind readKind(DataInputStream in) throws IOException {
        String name = in.readUTF();
        return name.isEmpty()
                ? KindCodec.read(new ByteReader(in.readNBytes(in.readInt())))
                : Types.named(name.toLowerCase(Locale.ROOT))
                        .orElseThrow(() -> DescriptorCodec.damaged("unknown type " + name));
    }

    private static Optional<String> readText(DataInputStream in) throws IOException {
        return in.readBoolean() ? Optional.of(in.readUTF()) : Optional.empty();
    }

    private static List<IndexDescriptor> readIndexes(DataInputStream in, int format)
            throws IOException {
        int count = in.readUnsignedShort();
        List<IndexDescriptor> indexes = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            long id = in.readLong();
            String name = in.readUTF();
            boolean isUnique = in.readBoolean();
            int columnCount = in.readUnsignedShort();
            List<IndexDescriptor.Column> columns = new ArrayList<>(columnCount);
            for (int c = 0; c < columnCount; c++) {
                columns.add(new IndexDescriptor.Column(in.readUnsignedShort(), in.readBoolean()));
            }
            int storedCount = in.readUnsignedShort();
            List<Integer> stored = new ArrayList<>(storedCount);
            for (int s = 0; s < storedCount; s++) {
                stored.add(in.readUnsignedShort());
            }
            Optional<String> predicate =
                    format >= FORMAT_WITH_PREDICATES ? readText(in) : Optional.empty();
            boolean isReadable = format < FORMAT_WITH_STATES || in.readBoolean();
            indexes.add(new IndexDescriptor(
                    id,
                    name,
                    columns,
                    stored,
                    isUnique,
                    predicate,
                    isReadable ? ElementState.PUBLIC : ElementState.WRITE_ONLY,
                    // These formats do not tell a constraint from CREATE UNIQUE INDEX.
                    isUnique ? IndexOptions.PLAIN.explicit() : IndexOptions.PLAIN));
        }
        return indexes;
    }

    private static TableDescriptor withSections(byte[] sections, TableDescriptor plain) {
        TableDescriptor table = plain;
        ByteReader all = new ByteReader(sections);
        while (!all.atEnd()) {
            table = with(table, all.constant(Tag.values()), all.varBytes()).build();
        }
        return table;
    }

    private static TableDescriptor.Builder with(TableDescriptor table, Tag tag, byte[] body) {
        ByteReader in = new ByteReader(body);
        TableDescriptor.Builder builder = table.toBuilder();
        return switch (tag) {
            case NEXT_COLUMN_ID -> builder.nextColumnId(in.varint32());
            case STATES -> {
                List<ColumnDescriptor> columns = table.columns().stream()
                        .map(column -> column.withState(in.constant(ElementState.values())))
                        .toList();
                yield builder.columns(columns)
                        .indexes(table.indexes().stream()
                                .map(index -> index.withState(in.constant(ElementState.values())))
                                .toList());
            }
            case PRIMARY_INDEX -> builder.primaryIndexId(in.varint()).primaryKeyName(in.text());
            case CONSTRAINTS -> builder.constraints(Constraints.decode(body));
            case CHANGE -> builder.change(Optional.of(PendingChange.decode(in)));
            case INFO -> builder.info(ObjectInfo.decode(body));
        };
    }
}
