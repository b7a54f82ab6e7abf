package io.biplane.sql.catalog;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.codec.CorruptDataException;
import io.biplane.sql.types.KeyEncoding;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/**
 * The optional parts of a table descriptor, in stored descriptors and in encoded plans. Each is a
 * tag and its bytes, and is left out when it has the default value.
 */
@NullMarked
public final class TableSections {
    /** Stored by position: add new ones at the end. */
    private enum Tag {
        NEXT_COLUMN_ID,
        STATES,
        PRIMARY_INDEX,
        CONSTRAINTS,
        INFO,
        CHANGE
    }

    private TableSections() {}

    /** Empty for a table that needs no section. */
    public static byte[] encode(TableDescriptor table) {
        ByteWriter out = new ByteWriter(16);
        if (table.nextColumnId() != TableDescriptor.lastColumnId(table.columns()) + 1) {
            put(
                    out,
                    Tag.NEXT_COLUMN_ID,
                    new ByteWriter(4).varint(table.nextColumnId()).toBytes());
        }
        if (!table.columns().stream().allMatch(ColumnDescriptor::isPublic)
                || table.indexes().stream()
                        .anyMatch(index -> index.state() == ElementState.DELETE_ONLY)) {
            ByteWriter states = new ByteWriter(16);
            table.columns().forEach(column -> states.constant(column.state()));
            table.indexes().forEach(index -> states.constant(index.state()));
            put(out, Tag.STATES, states.toBytes());
        }
        if (table.primaryIndexId() != KeyEncoding.PRIMARY_INDEX_ID
                || !table.primaryKeyName().equals(table.name() + "_pkey")) {
            put(
                    out,
                    Tag.PRIMARY_INDEX,
                    new ByteWriter(32)
                            .varint(table.primaryIndexId())
                            .text(table.primaryKeyName())
                            .toBytes());
        }
        if (!table.constraints().equals(Constraints.NONE)) {
            put(out, Tag.CONSTRAINTS, table.constraints().encode());
        }
        if (!table.info().equals(ObjectInfo.NONE)) {
            put(out, Tag.INFO, table.info().encode());
        }
        table.change().ifPresent(change -> put(out, Tag.CHANGE, change.encode()));
        return out.toBytes();
    }

    private static void put(ByteWriter out, Tag tag, byte[] body) {
        out.constant(tag).varBytes(body);
    }

    /** {@code plain} with what {@code sections} say; throws {@link CorruptDataException}. */
    public static TableDescriptor decode(byte[] sections, TableDescriptor plain) {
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
