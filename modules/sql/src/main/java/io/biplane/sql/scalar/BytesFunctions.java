package io.biplane.sql.scalar;

import io.biplane.sql.error.DataErrors;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Bytes;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.SqlType;

import org.jspecify.annotations.NullMarked;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;

/** Hashes, and bytes as text. Source: CockroachDB docs, "Functions and Operators". */
@NullMarked
final class BytesFunctions {
    private static final List<String> HASHES =
            List.of("md5", "sha1", "sha224", "sha256", "sha384", "sha512");

    private BytesFunctions() {}

    static List<Function> all() {
        List<Function> all = new ArrayList<>();
        for (Kind kind : List.of(Kind.STRING, Kind.BYTES)) {
            // Unlike PostgreSQL's sha256, these return hexadecimal text.
            for (String name : HASHES) {
                all.add(Function.strict(
                        name,
                        List.of(kind),
                        SqlType.STRING,
                        a -> HexFormat.of().formatHex(hash(name, kind.toBinary(a[0])))));
            }
            all.add(Function.strict(
                    "digest",
                    List.of(kind, Kind.STRING),
                    SqlType.BYTES,
                    a -> Bytes.wrap(hash(lower(a[1]), kind.toBinary(a[0])))));
        }
        all.add(Function.strict(
                "encode",
                List.of(Kind.BYTES, Kind.STRING),
                SqlType.STRING,
                a -> encode((Bytes) a[0], lower(a[1]))));
        all.add(Function.strict(
                "decode",
                List.of(Kind.STRING, Kind.STRING),
                SqlType.BYTES,
                a -> decode((String) a[0], lower(a[1]))));
        return all;
    }

    private static String lower(Object name) {
        return ((String) name).toLowerCase(Locale.ROOT);
    }

    private static byte[] hash(String name, byte[] bytes) {
        if (!HASHES.contains(name)) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE,
                    "cannot use \"" + name + "\", no such hash algorithm");
        }
        try {
            return MessageDigest.getInstance(name.replace("sha", "SHA-")).digest(bytes);
        } catch (NoSuchAlgorithmException missing) {
            throw new SqlException(SqlState.INTERNAL_ERROR, "this JVM has no " + name);
        }
    }

    private static String encode(Bytes bytes, String format) {
        String text = switch (format) {
            case "hex" -> HexFormat.of().formatHex(bytes.array());
            case "base64" -> Base64.getEncoder().encodeToString(bytes.array());
            case "escape" -> bytes.escaped();
            default -> throw unknownFormat();
        };
        DataErrors.checkLength(text.length());
        return text;
    }

    private static Object decode(String text, String format) {
        try {
            return switch (format) {
                case "hex" -> Bytes.wrap(HexFormat.of().parseHex(text));
                case "base64" ->
                    Bytes.wrap(Base64.getDecoder().decode(text.replaceAll("[\r\n]", "")));
                case "escape" -> Kind.BYTES.parse(text);
                default -> throw unknownFormat();
            };
        } catch (IllegalArgumentException malformed) {
            throw new SqlException(SqlState.INVALID_PARAMETER_VALUE, "invalid " + format + " data");
        }
    }

    private static SqlException unknownFormat() {
        return new SqlException(
                SqlState.INVALID_PARAMETER_VALUE,
                "only 'hex', 'escape', and 'base64' formats are supported");
    }
}
