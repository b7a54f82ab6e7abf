package io.biplane.sql.bind;

import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.ColumnDescriptor;
import io.biplane.sql.catalog.QualifiedName;
import io.biplane.sql.catalog.SearchPath;
import io.biplane.sql.catalog.Securable;
import io.biplane.sql.catalog.SequenceNames;
import io.biplane.sql.catalog.TableDescriptor;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The literals of stored SQL that name an object with its database, as
 * {@code 'shop.public.t'::REGCLASS} does. They follow that object to another database. Other
 * strings are data.
 */
@NullMarked
public final class ObjectLiterals {
    private static final String LITERAL = "(?:'[^']*+')++";

    /** In canonical text: such a literal as group 1, or else something quoted. */
    private static final Pattern TOKEN = Pattern.compile(
            "(" + LITERAL + ")(?=(?: AS |::)reg(?:class|type)\\b(?!\\[))|\"[^\"]*+\"|" + LITERAL);

    private final CatalogSnapshot catalog;
    private final String ownDatabase;
    private final UnaryOperator<QualifiedName> names;

    private ObjectLiterals(
            CatalogSnapshot catalog, String ownDatabase, UnaryOperator<QualifiedName> names) {
        this.catalog = catalog;
        this.ownDatabase = ownDatabase;
        this.names = names;
    }

    /**
     * {@code object} with such literals changed, in its query and in all its expressions.
     *
     * @param catalog has the objects under their old names
     */
    public static TableDescriptor renamed(
            TableDescriptor object, CatalogSnapshot catalog, UnaryOperator<QualifiedName> names) {
        ObjectLiterals literals =
                new ObjectLiterals(catalog, catalog.qualifiedName(object).database(), names);
        return object.info()
                .view()
                .map(view -> StoredSql.withQuery(object, literals.inText(view.sql())))
                .orElseGet(() -> StoredSql.map(
                        object.toBuilder()
                                .columns(object.columns().stream()
                                        .map(literals::inBareDefault)
                                        .toList())
                                .build(),
                        (sql, _) -> literals.inText(sql)));
    }

    /** The default of a REGCLASS column needs no cast. */
    private ColumnDescriptor inBareDefault(ColumnDescriptor column) {
        return column.type().kind().standardName().matches("reg(class|type)")
                ? column.withDefault(
                        column.defaultSql().map(sql -> sql.matches(LITERAL) ? inLiteral(sql) : sql))
                : column;
    }

    private String inText(String sql) {
        return TOKEN.matcher(sql)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group(1) == null ? found.group() : inLiteral(found.group())));
    }

    private String inLiteral(String literal) {
        String text = literal.substring(1, literal.length() - 1).replace("''", "'");
        String array = text.endsWith("[]") ? "[]" : "";
        List<String> parts =
                SearchPath.identifiers(text.substring(0, text.length() - array.length()));
        // A single qualifier is a schema if the object is there, and else a database.
        boolean hasDatabase = parts.size() == 3
                || parts.size() == 2
                        && catalog.table(new QualifiedName(ownDatabase, parts.get(0), parts.get(1)))
                                .isEmpty();
        if (!hasDatabase) {
            return literal;
        }
        QualifiedName old = new QualifiedName(
                parts.getFirst(),
                parts.size() == 3 ? parts.get(1) : Securable.SCHEMA,
                parts.getLast());
        QualifiedName next = names.apply(old);
        return next.equals(old)
                ? literal
                : SequenceNames.literal(next).replaceFirst("'$", array + "'");
    }
}
