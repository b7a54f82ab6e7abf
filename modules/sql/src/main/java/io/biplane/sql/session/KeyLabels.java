package io.biplane.sql.session;

import io.biplane.base.key.Key;
import io.biplane.base.key.Span;
import io.biplane.sql.catalog.StoredIndex;
import io.biplane.sql.catalog.StoredTable;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.types.KeyEncoding;
import io.biplane.sql.types.KeyReader;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;

import org.jspecify.annotations.NullMarked;

import java.time.DateTimeException;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Keys as range statements show them: with the values of key columns in their SQL types. */
@NullMarked
final class KeyLabels {
    private static final String ELISION = "…";

    private final Function<Key, String> printer;

    /** The indexes of the tables concerned, by prefix. */
    private final TreeMap<Key, StoredIndex> indexes = new TreeMap<>();

    KeyLabels(Function<Key, String> printer, Key tenantPrefix, Collection<TableDescriptor> tables) {
        this.printer = printer;
        for (TableDescriptor table : tables) {
            StoredTable stored = new StoredTable(tenantPrefix, table);
            indexes.put(stored.primary().prefix(), stored.primary());
            stored.secondary().forEach(index -> indexes.put(index.prefix(), index));
        }
    }

    /** The index that holds a key. */
    Optional<StoredIndex> index(Key key) {
        return Optional.ofNullable(indexes.floorEntry(key))
                .filter(below -> key.startsWith(below.getKey()))
                .map(Map.Entry::getValue);
    }

    /** The whole path, such as {@code /Tenant/3/Table/104/1/"m"}. */
    String full(Key key) {
        Optional<StoredIndex> index = index(key);
        if (index.isEmpty()) {
            return printer.apply(key);
        }
        try {
            return printer.apply(index.get().prefix()) + values(index.get(), key);
        } catch (SqlException | DateTimeException otherTypes) {
            // A scenario's initial ranges begin at integers, whatever the table's key is.
            return printer.apply(key);
        }
    }

    /** The path below {@code prefix}, which {@code key} begins with. */
    String below(Key prefix, Key key) {
        return full(key).substring(printer.apply(prefix).length());
    }

    /**
     * The path relative to a table or an index. Source: CockroachDB
     * {@code delegate/show_ranges.go}.
     *
     * @param kind {@code Table} or {@code Index}
     */
    String relative(Span span, String kind, Key key) {
        if (key.equals(span.start())) {
            return ELISION + "/<" + kind + "Min>";
        }
        if (key.equals(span.end())) {
            return ELISION + "/<" + kind + "Max>";
        }
        if (span.contains(key)) {
            return ELISION + below(span.start(), key);
        }
        return (key.compareTo(span.start()) < 0 ? "<before:" : "<after:") + full(key) + ">";
    }

    private static String values(StoredIndex index, Key key) {
        StringBuilder text = new StringBuilder();
        KeyReader reader = new KeyReader(key, index.prefix().length());
        for (int i = 0; i < index.keyLength() && !reader.isAtEnd(); i++) {
            Kind kind = index.table().column(index.keyOrdinal(i)).type().kind();
            Object value = index.isDescending(i)
                    ? KeyEncoding.readDescending(reader, kind)
                    : KeyEncoding.readValue(reader, kind);
            String quote = kind.category() == Kind.Category.STRING ? "\"" : "";
            text.append('/')
                    .append(value == Null.NULL ? "NULL" : quote + kind.format(value) + quote);
        }
        return text.toString();
    }
}
