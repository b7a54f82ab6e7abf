package io.biplane.sql.codec;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.ByteWriter;
import io.biplane.base.codec.CorruptDataException;
import io.biplane.base.codec.CorruptDataException.Reason;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.catalog.TableFields;
import io.biplane.sql.privilege.Acl;

/** A table as a plan sees it. */
final class TableCodec {
    /**
     * Most columns times indexes: each index keeps something for each column. Our choice, far above
     * any use.
     */
    private static final int CELLS_MAX = 100_000;

    private TableCodec() {}

    static void write(TableDescriptor table, PlanWriter out) {
        ByteWriter fields = new ByteWriter(256);
        TableFields.write(fields, table.with(Acl.OF_ROOT, table.version()));
        out.number(table.id()).number(table.version()).bytes(fields.toBytes());
    }

    static TableDescriptor read(PlanReader in) {
        long id = in.longNumber();
        long version = in.longNumber();
        TableDescriptor table = TableFields.read(new ByteReader(in.bytes()), id, version);
        long cells = (long) table.columns().size() * (table.indexes().size() + 1);
        if (cells > CELLS_MAX) {
            throw new CorruptDataException(
                    Reason.OVERSIZED, cells + " columns in the indexes of one table");
        }
        return table;
    }
}
