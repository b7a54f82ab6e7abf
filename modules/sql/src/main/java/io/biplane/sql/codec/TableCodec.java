package io.biplane.sql.codec;

import io.biplane.base.codec.CorruptDataException;
import io.biplane.base.codec.CorruptDataException.Reason;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.ElementState;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.catalog.TableSections;

/** A table as a plan sees it. */
final class TableCodec {
    /**
     * Most columns times indexes: each index keeps something for each column. Our choice, far above
     * any use.
     */
    private static final int CELLS_MAX = 100_000;

    private TableCodec() {}

    static void write(TableDescriptor table, PlanWriter out) {
        // Version 0 announces sections, so a table without them costs no byte for that.
        byte[] sections = TableSections.encode(table);
        out.number(table.id());
        if (sections.length > 0 || table.version() == 0) {
            out.number(0).bytes(sections);
        }
        out.number(table.version())
                .number(table.databaseId())
                .text(table.name())
                .list(table.columns(), TableCodec::write)
                .list(table.keyOrdinals(), (ordinal, to) -> to.number(ordinal))
                .list(table.indexes(), TableCodec::write)
                .number(table.nextIndexId());
    }

    static TableDescriptor read(PlanReader in) {
        long id = in.longNumber();
        long version = in.longNumber();
        byte[] sections = version == 0 ? in.bytes() : new byte[0];
        TableDescriptor table = new TableDescriptor(
                id,
                version == 0 ? in.longNumber() : version,
                in.longNumber(),
                in.text(),
                in.list(TableCodec::column),
                in.list(PlanReader::number),
                in.list(TableCodec::index),
                in.longNumber());
        long cells = (long) table.columns().size() * (table.indexes().size() + 1);
        if (cells > CELLS_MAX) {
            throw new CorruptDataException(
                    Reason.OVERSIZED, cells + " columns in the indexes of one table");
        }
        return TableSections.decode(sections, table);
    }

    private static void write(ColumnDescriptor column, PlanWriter out) {
        out.number(column.id())
                .text(column.name())
                .type(column.type())
                .flag(column.isNullable())
                .flag(column.isHidden())
                .maybe(column.defaultSql(), (sql, to) -> to.text(sql));
    }

    private static ColumnDescriptor column(PlanReader in) {
        return new ColumnDescriptor(
                in.number(),
                in.text(),
                in.type(),
                in.flag(),
                in.flag(),
                in.maybe(PlanReader::text));
    }

    private static void write(IndexDescriptor index, PlanWriter out) {
        out.number(index.id())
                .text(index.name())
                .list(
                        index.columns(),
                        (column, to) -> to.number(column.ordinal()).flag(column.isDescending()))
                .list(index.stored(), (ordinal, to) -> to.number(ordinal))
                .flag(index.isUnique())
                .maybe(index.predicateSql(), (sql, to) -> to.text(sql))
                .flag(index.isReadable());
    }

    private static IndexDescriptor index(PlanReader in) {
        return new IndexDescriptor(
                in.longNumber(),
                in.text(),
                in.list(from -> new IndexDescriptor.Column(from.number(), from.flag())),
                in.list(PlanReader::number),
                in.flag(),
                in.maybe(PlanReader::text),
                in.flag() ? ElementState.PUBLIC : ElementState.WRITE_ONLY);
    }
}
