package io.biplane.sql.types.array;

import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Datums;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Moments;
import io.biplane.sql.types.Null;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.stream.IntStream;

/**
 * The Java value of {@link RecordKind}. Two are equal if their fields are, with NULL equal to NULL.
 *
 * @param kinds of the fields
 * @param isNumbered it is a row of {@code _pg_expandarray}, whose fields are named x and n
 */
@NullMarked
public record RecordValue(List<Kind> kinds, List<Object> fields, boolean isNumbered)
        implements Datums.Sized, Moments.Pair {
    /** Our choice: the encoding of values between nodes is limited in depth. */
    private static final int DEPTH_MAX = 4;

    public RecordValue {
        fields = List.copyOf(fields);
        if (depth(fields) > DEPTH_MAX) {
            throw new SqlException(
                    SqlState.STATEMENT_TOO_COMPLEX,
                    "rows nest deeper than " + DEPTH_MAX + " levels");
        }
    }

    private static int depth(List<Object> fields) {
        return 1
                + fields.stream()
                        .mapToInt(field ->
                                field instanceof RecordValue inner ? depth(inner.fields) : 0)
                        .max()
                        .orElse(0);
    }

    @Override
    public long heldBytes() {
        return 32 + fields.stream().mapToLong(Datums::bytesOf).sum();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof RecordValue that && hashable().equals(that.hashable());
    }

    @Override
    public int hashCode() {
        return hashable().hashCode();
    }

    private List<Object> hashable() {
        return IntStream.range(0, fields.size())
                .<Object>mapToObj(i -> fields.get(i) == Null.NULL
                        ? Null.NULL
                        : List.of(kinds.get(i).general(), Datums.hashable(fields.get(i))))
                .toList();
    }
}
