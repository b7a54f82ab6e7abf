package io.biplane.sql.codec;

import io.biplane.base.codec.ByteReader;
import io.biplane.base.codec.CorruptDataException;
import io.biplane.base.codec.CorruptDataException.Reason;
import io.biplane.base.key.Key;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.plan.PlanNode;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.registry.KindCodec;
import io.biplane.sql.typing.Functions;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Reads what {@link PlanWriter} wrote. What this build does not know fails with
 * {@link Reason#UNKNOWN_TYPE}. State: the tables read so far, and how deep it is in the tree.
 */
final class PlanReader {
    /** Our choice: twice what the parser lets through, as rewriting wraps what it finds. */
    private static final int DEPTH_MAX = 1_000;

    private final ByteReader in;
    private final Key tenantPrefix;
    private final List<StoredTable> tables = new ArrayList<>();
    private int depth;

    /** @param tenantPrefix of the reader's virtual cluster: a plan names no keyspace */
    PlanReader(ByteReader in, Key tenantPrefix) {
        this.in = in;
        this.tenantPrefix = tenantPrefix;
    }

    int number() {
        return in.varint32();
    }

    long longNumber() {
        return in.varint();
    }

    boolean flag() {
        return in.bool();
    }

    String text() {
        return in.text();
    }

    byte[] bytes() {
        return in.varBytes();
    }

    <E extends Enum<E>> E constant(E[] values) {
        return in.constant(values);
    }

    Object value() {
        return ValueCodec.read(in);
    }

    /** Unchangeable; elements may not be null. */
    <T> List<T> list(Function<PlanReader, T> item) {
        int count = in.count(1);
        if (count == 0) {
            return List.of();
        }
        List<T> items = new ArrayList<>(in.room(count));
        for (int i = 0; i < count; i++) {
            items.add(item.apply(this));
        }
        return Collections.unmodifiableList(items);
    }

    <T> Optional<T> maybe(Function<PlanReader, T> item) {
        return in.bool() ? Optional.of(item.apply(this)) : Optional.empty();
    }

    Kind kind() {
        return KindCodec.read(in);
    }

    SqlType type() {
        Kind kind = kind();
        int width = in.varint32();
        int scale = in.varint32();
        return width == 0 && scale == 0 ? SqlType.of(kind) : new SqlType(kind, width, scale);
    }

    io.biplane.sql.scalar.Function function() {
        String name = in.text();
        List<Kind> kinds = list(PlanReader::kind);
        return Functions.find(name, kinds).orElseThrow(() -> unknown("function " + name + kinds));
    }

    Scalar scalar() {
        return deeper(() -> ScalarCodec.ALL.read(this));
    }

    List<Scalar> scalars() {
        return list(PlanReader::scalar);
    }

    Optional<Scalar> maybeScalar() {
        return maybe(PlanReader::scalar);
    }

    Rel rel() {
        return deeper(() -> RelCodec.ALL.read(this));
    }

    PlanNode node() {
        return deeper(() -> NodeCodec.ALL.read(this));
    }

    /** A node of one class. */
    <N extends PlanNode> N node(Class<N> wanted) {
        PlanNode node = node();
        if (!wanted.isInstance(node)) {
            throw new CorruptDataException(
                    Reason.MALFORMED,
                    node.getClass().getSimpleName() + " in the place of " + wanted.getSimpleName());
        }
        return wanted.cast(node);
    }

    private <T> T deeper(Supplier<T> read) {
        if (++depth > DEPTH_MAX) {
            throw new CorruptDataException(
                    Reason.OVERSIZED, "a plan nests deeper than " + DEPTH_MAX + " levels");
        }
        T value = read.get();
        depth--;
        return value;
    }

    StoredTable stored() {
        int known = in.varint32();
        if (known > 0) {
            return of(tables, known - 1, "table");
        }
        StoredTable table = new StoredTable(tenantPrefix, TableCodec.read(this));
        tables.add(table);
        return table;
    }

    TableDescriptor table() {
        return stored().descriptor();
    }

    StoredIndex index() {
        StoredTable table = stored();
        int place = in.varint32();
        return place == 0 ? table.primary() : of(table.secondary(), place - 1, "index");
    }

    private static <T> T of(List<T> items, int place, String what) {
        if (place >= items.size()) {
            throw new CorruptDataException(Reason.MALFORMED, "there is no " + what + " " + place);
        }
        return items.get(place);
    }

    static CorruptDataException unknown(String what) {
        return new CorruptDataException(Reason.UNKNOWN_TYPE, "this build has no " + what);
    }
}
