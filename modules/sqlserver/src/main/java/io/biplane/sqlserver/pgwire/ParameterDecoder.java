package io.biplane.sqlserver.pgwire;

import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.types.registry.Types;
import io.biplane.sql.types.style.TextStyle;
import io.biplane.sql.types.style.Utf8;
import io.biplane.sqlserver.pgwire.message.FrontendMessage;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Makes values of the bytes a client binds. Stateless. */
final class ParameterDecoder {
    private ParameterDecoder() {}

    /** Declared types, UNKNOWN for those to be inferred; fails with 0A000 for others. */
    static List<SqlType> types(List<Integer> oids) {
        List<SqlType> types = new ArrayList<>(oids.size());
        for (int oid : oids) {
            // An enum is inferred, because its oid means nothing without the catalog.
            types.add(
                    oid == 0 || oid >= Kind.FIRST_USER_OID
                            ? SqlType.UNKNOWN
                            : SqlType.of(kind(oid)));
        }
        return types;
    }

    private static Kind kind(int oid) {
        return Types.declaredWith(oid)
                .orElseThrow(() -> SqlError.unsupported(
                                "a parameter of the type with OID " + oid,
                                "Declare none, or one that docs/reference/sql.md lists.",
                                0)
                        .toException());
    }

    /** The values of a Bind for parameters of these types; fails with 08P01, 22P02, 22P03 … */
    static List<Object> decode(FrontendMessage.Bind bind, List<SqlType> types, TextStyle style) {
        int count = bind.values().size();
        int formats = bind.parameterFormats().size();
        if (formats > 1 && formats != count) {
            throw new SqlException(
                    SqlState.PROTOCOL_VIOLATION,
                    "bind message has " + formats + " parameter formats but " + count
                            + " parameters");
        }
        if (count != types.size()) {
            throw new SqlException(
                    SqlState.PROTOCOL_VIOLATION,
                    "bind message supplies " + count + " parameters, but prepared statement \""
                            + bind.statement() + "\" requires " + types.size());
        }
        List<Object> values = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            boolean isBinary = RowEncoder.isBinary(bind.parameterFormats(), i);
            Optional<byte[]> bytes = bind.values().get(i);
            Kind kind = types.get(i).kind();
            values.add(bytes.isEmpty() ? Null.NULL : value(kind, bytes.get(), isBinary, style));
        }
        return values;
    }

    static Object value(Kind kind, byte[] bytes, boolean isBinary, TextStyle style) {
        if (kind.isUserDefined() && !isBinary) {
            // The plan parses it: the enum may have more labels by now.
            return Utf8.decode(bytes);
        }
        // Text is the same in both formats, and has to be right in both.
        boolean isText = !isBinary || kind.category() == Kind.Category.STRING;
        return isText ? kind.parse(Utf8.decode(bytes), style) : kind.fromParameter(bytes);
    }
}
