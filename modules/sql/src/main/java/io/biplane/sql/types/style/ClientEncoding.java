package io.biplane.sql.types.style;

import org.jspecify.annotations.NullMarked;

import java.util.Locale;
import java.util.Optional;

/** The encodings that a client can ask for. Text is UTF-8 in both. */
@NullMarked
public enum ClientEncoding {
    /** Means no conversion; libpq asks for it in the C locale. */
    SQL_ASCII(0),
    UTF8(6);

    private final long id;

    ClientEncoding(long id) {
        this.id = id;
    }

    /** The number in PostgreSQL's catalogs. */
    public long id() {
        return id;
    }

    /** Only letters and digits count. Source: PostgreSQL's {@code clean_encoding_name}. */
    public static Optional<ClientEncoding> named(String name) {
        return switch (name.replaceAll("[^A-Za-z0-9]", "").toLowerCase(Locale.ROOT)) {
            case "utf8", "unicode" -> Optional.of(UTF8);
            case "sqlascii" -> Optional.of(SQL_ASCII);
            default -> Optional.empty();
        };
    }
}
