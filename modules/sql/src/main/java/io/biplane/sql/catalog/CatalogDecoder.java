package io.biplane.sql.catalog;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Decodes one catalog after another, and reuses each table whose bytes are as in the one before. A
 * schema change reads the catalog about ten times, and changes few of its tables.
 *
 * <p>Bytes are compared, not versions: two transactions can each buffer the next version of a
 * table.
 */
@NullMarked
public final class CatalogDecoder {
    private record Decoded(byte[] bytes, TableDescriptor table) {}

    /** The tables of the last catalog, in the order of their rows. */
    private List<Decoded> last = List.of();

    /**
     * The catalog that the values of all descriptor rows describe; fails with XX001.
     *
     * @param values are not changed afterwards; tables are reused if they are ordered by id
     */
    public CatalogSnapshot catalog(List<byte[]> values) {
        List<byte[]> databases = new ArrayList<>();
        List<Decoded> decoded = new ArrayList<>(values.size());
        List<TableDescriptor> tables = new ArrayList<>(values.size());
        int next = 0;
        for (byte[] value : values) {
            if (next < last.size() && last.get(next).bytes() == value) {
                decoded.add(last.get(next));
                tables.add(last.get(next++).table());
                continue;
            }
            if (!DescriptorCodec.isTable(value)) {
                databases.add(value);
                continue;
            }
            long id = DescriptorCodec.id(value);
            while (next < last.size() && last.get(next).table().id() < id) {
                next++;
            }
            Decoded one = next < last.size() && Arrays.equals(last.get(next).bytes(), value)
                    ? new Decoded(value, last.get(next++).table())
                    : new Decoded(value, DescriptorCodec.decode(value));
            decoded.add(one);
            tables.add(one.table());
        }
        last = decoded;
        return new CatalogSnapshot(DescriptorCodec.databases(databases), tables);
    }
}
