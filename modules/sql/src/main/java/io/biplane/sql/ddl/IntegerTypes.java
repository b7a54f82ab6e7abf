package io.biplane.sql.ddl;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.ObjectStatement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.types.Kind;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;

/**
 * What INT and SERIAL mean in a column definition. Source: CockroachDB "SERIAL" and "INT".
 *
 * @param serialNormalization the session variable {@code serial_normalization}
 * @param intBytes the session variable {@code default_int_size}
 */
@NullMarked
public record IntegerTypes(String serialNormalization, long intBytes) {
    static final IntegerTypes DEFAULT = new IntegerTypes("rowid", 8);

    /** Source: CockroachDB's {@code sql.defaults.serial_sequences_cache_size}. */
    private static final long CACHED_VALUES = 256;

    /** {@code type} with the size of a plain INT settled. */
    Expr.TypeName sized(Expr.TypeName type) {
        return intBytes == 4 && (type.name().equals("int") || type.name().equals("integer"))
                ? new Expr.TypeName("int4", type.arguments(), type.isArray(), type.position())
                : type;
    }

    /** The real type of a SERIAL column; empty for any other type. */
    Optional<Kind> serial(Expr.TypeName type) {
        return Optional.ofNullable(
                        switch (type.name()) {
                            case "smallserial", "serial2" -> Kind.INT2;
                            case "serial" -> intBytes == 4 ? Kind.INT4 : Kind.INT8;
                            case "serial4" -> Kind.INT4;
                            case "bigserial", "serial8" -> Kind.INT8;
                            default -> null;
                        })
                .filter(_ -> !type.isArray() && type.arguments().isEmpty())
                .map(kind -> serialDefault(type).isPresent() ? Kind.INT8 : kind);
    }

    /** The DEFAULT of a SERIAL column; empty if it gets a sequence. */
    Optional<String> serialDefault(Expr.TypeName type) {
        return switch (serialNormalization) {
            case "rowid" -> Optional.of("unique_rowid()");
            case "unordered_rowid" -> Optional.of("unordered_unique_rowid()");
            case "sql_sequence", "sql_sequence_cached" -> Optional.empty();
            default ->
                throw SqlError.unsupported(
                                "SERIAL with serial_normalization = " + serialNormalization,
                                "Use rowid, unordered_rowid, sql_sequence or sql_sequence_cached.",
                                type.position())
                        .toException();
        };
    }

    /** The options of a SERIAL column's sequence. */
    List<ObjectStatement.SequenceOption> sequenceOptions() {
        return serialNormalization.equals("sql_sequence_cached")
                ? List.of(new ObjectStatement.Numeric(
                        ObjectStatement.Word.CACHE, false, Optional.of(CACHED_VALUES), 0))
                : List.of();
    }
}
