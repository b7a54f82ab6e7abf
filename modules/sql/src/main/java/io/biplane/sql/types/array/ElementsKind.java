package io.biplane.sql.types.array;

import io.biplane.sql.error.DataErrors;
import io.biplane.sql.types.Conversion;
import io.biplane.sql.types.KeyReader;
import io.biplane.sql.types.KeyWriter;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** What arrays and vectors share: values that are lists of values of another kind. */
public abstract class ElementsKind extends Kind {
    /** Before each element of a key, and behind the last one: in the order they compare. */
    private static final int END = 0;

    private static final int NULL_ELEMENT = 1;
    private static final int ELEMENT = 2;

    private final Kind element;
    private final int firstSubscript;

    ElementsKind(Entry entry, Kind element, int firstSubscript) {
        super(entry, SqlArray.class);
        this.element = element;
        this.firstSubscript = firstSubscript;
    }

    @Override
    public final Optional<Kind> element() {
        return Optional.of(element);
    }

    /** A list, in which NULL is null. */
    @Override
    public final List<Object> toJava(Object value) {
        return ((SqlArray) value)
                .elements().stream()
                        .map(one -> one == Null.NULL ? null : element.toJava(one))
                        .toList();
    }

    @Override
    public final Object at(Object value, long subscript) {
        List<Object> elements = ((SqlArray) value).elements();
        long index = subscript - firstSubscript;
        return index < 0 || index >= elements.size() ? Null.NULL : elements.get((int) index);
    }

    /**
     * How arrays of {@code from} become those of {@code to}: element by element, where elements do.
     */
    public static Conversion conversion(Kind from, Kind to, Conversion ofElements) {
        return new Conversion(
                from,
                to,
                ofElements.context(),
                ofElements.isSame()
                        ? Conversion.SAME
                        : value -> {
                            List<Object> converted = new ArrayList<>();
                            for (Object item : ((SqlArray) value).elements()) {
                                converted.add(
                                        item == Null.NULL
                                                ? item
                                                : ofElements.function().apply(item));
                            }
                            return new SqlArray(converted);
                        });
    }

    /** Dimensions, whether there are NULLs, the elements' type, length and first subscript. */
    @Override
    public byte[] toBinary(Object value) {
        List<Object> elements = ((SqlArray) value).elements();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            boolean isVector = firstSubscript == 0;
            out.writeInt(elements.isEmpty() && !isVector ? 0 : 1);
            out.writeInt(elements.contains(Null.NULL) ? 1 : 0);
            out.writeInt(element.oid());
            if (!elements.isEmpty() || isVector) {
                out.writeInt(elements.size());
                out.writeInt(firstSubscript);
            }
            for (Object item : elements) {
                byte[] itemBytes = item == Null.NULL ? new byte[0] : element.toBinary(item);
                out.writeInt(item == Null.NULL ? -1 : itemBytes.length);
                out.write(itemBytes);
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return bytes.toByteArray();
    }

    @Override
    public Object fromBinary(byte[] bytes) {
        return read(bytes, element::fromBinary);
    }

    @Override
    public Object fromParameter(byte[] bytes) {
        return read(bytes, element::fromParameter);
    }

    private Object read(byte[] bytes, Function<byte[], Object> readElement) {
        try {
            ByteBuffer buffer = ByteBuffer.wrap(bytes);
            int dimensions = buffer.getInt();
            buffer.getInt(); // whether there are NULLs: the elements say so themselves
            if (buffer.getInt() != element.oid() || dimensions < 0 || dimensions > 1) {
                throw DataErrors.invalidBinary(sqlName());
            }
            int count = dimensions == 0 ? 0 : buffer.getInt();
            if (dimensions == 1 && buffer.getInt() != firstSubscript) {
                throw DataErrors.invalidBinary(sqlName());
            }
            List<Object> elements = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                elements.add(item(buffer, readElement));
            }
            return new SqlArray(elements);
        } catch (BufferUnderflowException tooShort) {
            throw DataErrors.invalidBinary(sqlName());
        }
    }

    private Object item(ByteBuffer buffer, Function<byte[], Object> readElement) {
        int length = buffer.getInt();
        if (length < 0) {
            return Null.NULL;
        }
        if (length > buffer.remaining()) {
            throw DataErrors.invalidBinary(sqlName());
        }
        byte[] bytes = new byte[length];
        buffer.get(bytes);
        return readElement.apply(bytes);
    }

    /** By the first elements that differ, then by length. */
    @Override
    public final int compare(Object left, Object right) {
        Iterator<Object> others = ((SqlArray) right).elements().iterator();
        for (Object item : ((SqlArray) left).elements()) {
            if (!others.hasNext()) {
                return 1;
            }
            Object other = others.next();
            int order = item == Null.NULL || other == Null.NULL
                    ? Boolean.compare(item != Null.NULL, other != Null.NULL)
                    : element.compare(item, other);
            if (order != 0) {
                return order;
            }
        }
        return others.hasNext() ? -1 : 0;
    }

    @Override
    public final boolean isIndexable() {
        return element.isIndexable();
    }

    @Override
    public final boolean hasCompositeKey() {
        return element.hasCompositeKey();
    }

    @Override
    public final boolean hasEqualVariants() {
        return element.hasEqualVariants();
    }

    @Override
    public final void writeKey(KeyWriter writer, Object value) {
        for (Object item : ((SqlArray) value).elements()) {
            writer.uvarint(item == Null.NULL ? NULL_ELEMENT : ELEMENT);
            if (item != Null.NULL) {
                element.writeKey(writer, item);
            }
        }
        writer.uvarint(END);
    }

    @Override
    public final Object readKey(KeyReader reader) {
        List<Object> elements = new ArrayList<>();
        for (long marker = reader.varint(); marker != END; marker = reader.varint()) {
            elements.add(marker == NULL_ELEMENT ? Null.NULL : element.readKey(reader));
        }
        return new SqlArray(elements);
    }

    @Override
    public final void writeValue(KeyWriter writer, Object value) {
        for (Object item : ((SqlArray) value).elements()) {
            writer.uvarint(item == Null.NULL ? NULL_ELEMENT : ELEMENT);
            if (item != Null.NULL) {
                element.writeValue(writer, item);
            }
        }
        writer.uvarint(END);
    }

    @Override
    public final Object readValue(KeyReader reader) {
        List<Object> elements = new ArrayList<>();
        for (long marker = reader.varint(); marker != END; marker = reader.varint()) {
            elements.add(marker == NULL_ELEMENT ? Null.NULL : element.readValue(reader));
        }
        return new SqlArray(elements);
    }
}
