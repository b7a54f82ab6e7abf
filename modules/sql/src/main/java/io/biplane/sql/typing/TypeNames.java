package io.biplane.sql.typing;

import io.biplane.sql.ast.Expr.TypeName;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.error.Unsupported;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.enums.EnumType;
import io.biplane.sql.types.registry.Types;

import java.util.List;

/** What a type's name in a statement stands for. */
public final class TypeNames {
    private static final List<String> KNOWN_BUT_UNSUPPORTED = List.of(
            "bit",
            "box2d",
            "geography",
            "geometry",
            "tsquery",
            "tsvector",
            "serial",
            "serial2",
            "serial4",
            "serial8",
            "timetz",
            "varbit");

    /** Bits of the mantissas, by which FLOAT(p) chooses. Source: PostgreSQL 15 manual §8.1.3. */
    private static final int FLOAT4_BITS = 24;

    private static final int FLOAT8_BITS = 53;

    private TypeNames() {}

    /** The type {@code name} stands for; fails with 42704, 0A000 or 42601. */
    public static SqlType resolve(TypeName name) {
        return resolve(name, UserTypes.NONE);
    }

    public static boolean isBuiltIn(TypeName name) {
        return Types.named(name.name()).isPresent();
    }

    /** The same where it may be one of {@code userTypes}. */
    public static SqlType resolve(TypeName name, UserTypes userTypes) {
        if (name.name().equals("float") && name.arguments().size() == 1) {
            return resolve(new TypeName(floatOf(name), List.of(), name.isArray(), name.position()));
        }
        Kind kind = Types.named(name.name())
                .filter(known -> known != Kind.UNKNOWN)
                .or(() -> userTypes.find(name.name()).map(EnumType::kind))
                .orElseThrow(() -> unknown(name));
        Kind whole = name.isArray() ? Types.arrayOf(kind).orElseThrow(() -> unknown(name)) : kind;
        if (name.arguments().isEmpty()) {
            return SqlType.of(whole);
        }
        return whole.withModifiers(name.arguments())
                .orElseThrow(() -> new SqlException(
                        SqlState.SYNTAX_ERROR,
                        "invalid modifier for type " + kind.sqlName(),
                        name.position()));
    }

    private static SqlException unknown(TypeName name) {
        return KNOWN_BUT_UNSUPPORTED.contains(name.name())
                ? Unsupported.TYPE.at(name.position(), name.name()).toException()
                : new SqlException(
                        SqlState.UNDEFINED_OBJECT,
                        "type \"" + name.name() + "\" does not exist",
                        name.position());
    }

    private static String floatOf(TypeName name) {
        int bits = name.arguments().get(0);
        if (bits < 1 || bits > FLOAT8_BITS) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE,
                    "precision for type float must be between 1 and " + FLOAT8_BITS + " bits",
                    name.position());
        }
        return bits <= FLOAT4_BITS ? "float4" : "float8";
    }
}
