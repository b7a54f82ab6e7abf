package io.biplane.sql.codec;

import io.biplane.base.codec.ByteWriter;
import io.biplane.base.id.ClusterVersion;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.plan.PlanNode;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.scalar.Function;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.registry.KindCodec;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Writes what plans are made of. Notes on the way which release the reader has to have. State: the
 * tables that were written in full, to which later mentions refer by number.
 */
final class PlanWriter {
    private final ByteWriter out = new ByteWriter(512);
    private final List<TableDescriptor> tables = new ArrayList<>();
    private ClusterVersion since = Function.ALWAYS;

    byte[] toBytes() {
        return out.toBytes();
    }

    /** The oldest release that knows all that was written. */
    ClusterVersion since() {
        return since;
    }

    PlanWriter number(long value) {
        out.varint(value);
        return this;
    }

    PlanWriter flag(boolean value) {
        out.bool(value);
        return this;
    }

    PlanWriter text(String value) {
        out.text(value);
        return this;
    }

    PlanWriter bytes(byte[] value) {
        out.varBytes(value);
        return this;
    }

    PlanWriter constant(Enum<?> value) {
        out.constant(value);
        return this;
    }

    PlanWriter value(Object value) {
        ValueCodec.write(out, value);
        return this;
    }

    <T> PlanWriter list(List<T> items, BiConsumer<T, PlanWriter> item) {
        out.varint(items.size());
        for (T one : items) {
            item.accept(one, this);
        }
        return this;
    }

    <T> PlanWriter maybe(Optional<T> item, BiConsumer<T, PlanWriter> writer) {
        out.bool(item.isPresent());
        if (item.isPresent()) {
            writer.accept(item.get(), this);
        }
        return this;
    }

    PlanWriter kind(Kind kind) {
        KindCodec.write(out, kind);
        return this;
    }

    PlanWriter type(SqlType type) {
        KindCodec.write(out, type.kind());
        out.varint(type.width()).varint(type.scale());
        return this;
    }

    /** A function by its signature. */
    PlanWriter function(Function function) {
        if (!since.isAtLeast(function.since())) {
            since = function.since();
        }
        out.text(function.name());
        return list(function.kinds(), (kind, writer) -> writer.kind(kind));
    }

    PlanWriter scalar(Scalar scalar) {
        ScalarCodec.ALL.write(scalar, this);
        return this;
    }

    PlanWriter scalars(List<Scalar> scalars) {
        return list(scalars, (scalar, writer) -> writer.scalar(scalar));
    }

    PlanWriter maybeScalar(Optional<Scalar> scalar) {
        return maybe(scalar, (some, writer) -> writer.scalar(some));
    }

    PlanWriter rel(Rel rel) {
        RelCodec.ALL.write(rel, this);
        return this;
    }

    PlanWriter node(PlanNode node) {
        NodeCodec.ALL.write(node, this);
        return this;
    }

    /** The first time in full, then by number. */
    PlanWriter table(TableDescriptor table) {
        int known = tables.indexOf(table);
        out.varint(known + 1L);
        if (known < 0) {
            tables.add(table);
            TableCodec.write(table, this);
        }
        return this;
    }

    /** The primary index as 0, the others as they stand in the table. */
    PlanWriter index(StoredIndex index) {
        TableDescriptor table = index.table();
        int place = 0;
        for (int i = 0; i < table.indexes().size(); i++) {
            if (table.indexes().get(i).isReadable()
                    && table.indexes().get(i).name().equals(index.name())) {
                place = i + 1;
            }
        }
        return table(table).number(place);
    }
}
