package io.biplane.sql.bind;

import io.biplane.sql.ast.Statement;
import io.biplane.sql.bind.BoundStatement.Output;
import io.biplane.sql.catalog.CatalogSnapshot;
import io.biplane.sql.catalog.SearchPath;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.catalog.ViewDefinition;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.parse.SqlParser;
import io.biplane.sql.parse.Unparser;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.types.style.CatalogNames;
import io.biplane.sql.types.style.TextSettings;
import io.biplane.sql.types.style.TextStyle;
import io.biplane.sql.typing.Parameters;
import io.biplane.sql.typing.UserTypes;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Binds the queries of views. */
@NullMarked
public final class Views {
    /** A query that is to become a view. */
    public record Defined(
            ViewDefinition definition, List<Output> outputs, List<TableDescriptor> reads) {}

    private Views() {}

    /** The enums that a session can name. */
    public static UserTypes types(CatalogSnapshot catalog, SearchPath path) {
        return new NameLookup(catalog, path);
    }

    /** Binds the query of CREATE VIEW, and fixes the meaning of its names. */
    public static Defined define(
            Statement.Select query,
            CatalogSnapshot catalog,
            SearchPath path,
            TextSettings settings) {
        BindingContext context =
                BindingContext.of(catalog, path, new Parameters(0, List.of(), settings));
        List<Output> outputs = new QueryBinder(context).bind(query).outputs();
        List<ViewDefinition.Source> sources = new ArrayList<>();
        context.names().named().forEach((written, object) -> {
            TreeMap<Integer, String> columns = new TreeMap<>();
            object.columns().stream()
                    .filter(column ->
                            column.isPublic() && !column.name().isEmpty() && !object.isSystem())
                    .forEach(column -> columns.put(column.id(), column.name()));
            sources.add(new ViewDefinition.Source(written, object.id(), columns));
        });
        return new Defined(
                new ViewDefinition(Unparser.unparse(query), sources, settings),
                outputs,
                List.copyOf(context.names().named().values()));
    }

    /** {@code view} with the columns of its query only. */
    static TableDescriptor keyless(TableDescriptor view) {
        return view.toBuilder()
                .columns(view.columns().subList(0, view.columns().size() - 1))
                .keyOrdinals(List.of())
                .build();
    }

    /** The query of {@code view}. Errors point at {@code position}. */
    static Rel bind(TableDescriptor view, BindingContext context, int position) {
        ViewDefinition definition = view.info().view().orElseThrow();
        Statement.Select query =
                (Statement.Select) SqlParser.parse(definition.sql()).statement();
        TextStyle outer = context.parameters().literals();
        context.parameters()
                .readLiteralsBy(new TextStyle(definition.literals(), CatalogNames.NONE));
        boolean wasStored = context.parameters().isOfStoredText();
        context.parameters().readStoredText(true);
        try {
            return context.names()
                    .within(view, () -> new QueryBinder(context.apart(position)).bind(query))
                    .rel();
        } catch (SqlException failure) {
            throw failure.error().at(position).toException();
        } finally {
            context.parameters().readLiteralsBy(outer);
            context.parameters().readStoredText(wasStored);
        }
    }

    /** Whether the query of {@code view} would mean something else without a column. */
    public static boolean usesColumn(
            CatalogSnapshot catalog, TableDescriptor view, long table, int column) {
        ViewDefinition whole = view.info().view().orElseThrow();
        List<ViewDefinition.Source> sources = new ArrayList<>();
        for (ViewDefinition.Source source : whole.sources()) {
            TreeMap<Integer, String> columns = new TreeMap<>(source.columns());
            if (source.id() == table) {
                columns.remove(column);
            }
            sources.add(new ViewDefinition.Source(source.written(), source.id(), columns));
        }
        if (sources.equals(whole.sources())) {
            return false;
        }
        TableDescriptor without = view.toBuilder()
                .info(view.info().with(whole.withSources(sources)))
                .build();
        try {
            return !alone(catalog, view).equals(alone(catalog, without));
        } catch (SqlException unbound) {
            return true;
        }
    }

    private static Rel alone(CatalogSnapshot catalog, TableDescriptor view) {
        SearchPath path = SearchPath.of(catalog.qualifiedName(view).database());
        return bind(view, BindingContext.of(catalog, path, new Parameters(0, List.of())), 0);
    }
}
