package io.biplane.sql.bind;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.ObjectType;
import io.biplane.sql.ast.Query;
import io.biplane.sql.bind.BoundStatement.Output;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.error.Unsupported;
import io.biplane.sql.pgcatalog.CatalogTables;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.SetFunction;
import io.biplane.sql.types.SqlType;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Binds FROM. */
final class FromBinder {
    /** A relation, the names of its columns, and its tables whose rows are to be locked. */
    record Bound(Rel rel, Scope scope, List<LockingClauses.Target> locked) {
        Bound(Rel rel, Scope scope) {
            this(rel, scope, List.of());
        }
    }

    private final BindingContext context;
    private final LockingClauses locking;

    /** The borders to earlier tables of this FROM, which only its LATERAL items see. */
    private final List<Frame> earlier;

    FromBinder(BindingContext context) {
        this(context, new LockingClauses(List.of()));
    }

    FromBinder(BindingContext context, LockingClauses locking) {
        this(context, locking, List.of());
    }

    private FromBinder(BindingContext context, LockingClauses locking, List<Frame> earlier) {
        this.earlier = earlier;
        this.context = context;
        this.locking = locking;
    }

    Bound bind(Optional<Query.Source> source) {
        source.ifPresent(FromBinder::checkJoins);
        return source.isPresent()
                ? bind(source.get())
                : new Bound(new Rel.Values(List.of(List.of())), context.emptyScope());
    }

    /** Each join is a level for all that walks them; this does not, so that it cannot overflow. */
    private static void checkJoins(Query.Source source) {
        List<Query.Source> found = new ArrayList<>(List.of(source));
        for (int i = 0; i < found.size(); i++) {
            if (found.get(i) instanceof Query.Join join) {
                found.addAll(List.of(join.left(), join.right()));
            }
        }
        BindingContext.checkCount(found.size() / 2, "joins", 0);
    }

    private Bound bind(Query.Source source) {
        earlier.forEach(frame -> frame.setHiding(!isLateral(source)));
        Bound bound = item(source);
        earlier.forEach(frame -> frame.setHiding(true));
        return bound;
    }

    private Bound item(Query.Source source) {
        return switch (source) {
            case Query.Join join -> join(join);
            case Query.Derived derived -> derived(derived, context);
            case Query.Function function -> {
                Bound bound = function(function, context);
                yield new Bound(bound.rel(), bound.scope().within(context.frame()));
            }
            case Query.Shown shown -> {
                // The session has put the statement's rows into a common table.
                Query.TableName name = new Query.TableName(List.of(shown.text()), shown.position());
                if (context.commonTable(name).isEmpty()) {
                    throw SqlError.unsupported(
                                    shown.text() + " in this statement",
                                    "Read it with a SELECT of its own.",
                                    shown.position())
                            .toException();
                }
                yield bind(new Query.Table(name, shown.alias()));
            }
            case Query.Table(
                    Query.TableName name,
                    Optional<Query.Name> index,
                    Optional<Query.Alias> alias) -> {
                Optional<BindingContext.CommonTable> common = context.commonTable(name);
                if (common.isEmpty()) {
                    yield withWriteTimes(hinted(relation(context.table(name), name, alias), index));
                }
                if (index.isPresent()) {
                    throw noIndex(index.get());
                }
                List<SqlType> types =
                        common.get().outputs().stream().map(Output::type).toList();
                Bound bound = named(
                        new Rel.WithScan(common.get().id(), types),
                        common.get().outputs(),
                        alias.orElse(new Query.Alias(name.table(), List.of())),
                        name.position());
                yield new Bound(bound.rel(), bound.scope().within(context.frame()));
            }
        };
    }

    /** The table that a statement changes, under its alias; 42P01 if there is none of that name. */
    Bound table(Query.TableName name, Optional<Query.Alias> alias) {
        TableDescriptor table = context.table(name);
        if (table.info().view().isPresent()) {
            throw Unsupported.VIEW_CHANGE.at(name.position(), table.name()).toException();
        }
        return relation(table, name, alias);
    }

    private Bound relation(
            TableDescriptor table, Query.TableName name, Optional<Query.Alias> alias) {
        TableDescriptor seen = context.names()
                .asSeen(name, table.info().view().isPresent() ? Views.keyless(table) : table);
        Scope scope = alias.isPresent()
                ? Scope.of(seen, List.of(), alias.get().name())
                        .renamed(alias.get(), name.position())
                : Scope.of(seen, context.names().qualifiers(name, table), name.table());
        if (table.info().type() != ObjectType.TABLE
                && !locking.of(table, alias.map(Query.Alias::name).orElse(name.table()))
                        .isEmpty()) {
            throw new SqlException(
                    SqlState.WRONG_OBJECT_TYPE,
                    "cannot lock rows in " + table.info().type().word() + " \"" + table.name()
                            + "\"",
                    name.position());
        }
        if (table.info().view().isPresent()) {
            return new Bound(
                    Views.bind(table, context, name.position()), scope.within(context.frame()));
        }
        return new Bound(
                new Rel.Table(table),
                scope.within(context.frame()),
                locking.of(table, alias.map(Query.Alias::name).orElse(name.table())));
    }

    /**
     * {@code bound}, read by the index of a hint. A view keeps working if that index is dropped.
     */
    Bound hinted(Bound bound, Optional<Query.Name> index) {
        if (index.isEmpty()) {
            return bound;
        }
        String name = index.get().text();
        if (bound.rel() instanceof Rel.Table(TableDescriptor table, var _)
                && (name.equals(table.primaryKeyName())
                        || name.equals("primary")
                        || table.indexes().stream()
                                .anyMatch(one -> one.name().equals(name) && one.isReadable()))) {
            return new Bound(
                    new Rel.Table(table, Optional.of(name)), bound.scope(), bound.locked());
        }
        if (context.names().isInView()) {
            return bound;
        }
        throw noIndex(index.get());
    }

    /** A stored table with {@code crdb_internal_mvcc_timestamp}, if the statement uses that. */
    Bound withWriteTimes(Bound bound) {
        return context.hasWriteTimes()
                        && bound.rel() instanceof Rel.Table(TableDescriptor table, var _)
                        && !table.isSystem()
                ? new Bound(
                        new Rel.WriteTimes(bound.rel(), table),
                        bound.scope().withHidden(Rel.WriteTimes.COLUMN, SqlType.DECIMAL),
                        bound.locked())
                : bound;
    }

    private static SqlException noIndex(Query.Name index) {
        return new SqlException(
                SqlState.UNDEFINED_OBJECT,
                "index \"" + index.text() + "\" not found",
                index.position());
    }

    private Bound derived(Query.Derived derived, BindingContext within) {
        Query.Alias alias = derived.alias().orElse(new Query.Alias("", List.of()));
        BoundStatement.Select query = new QueryBinder(within.deeper(derived.position()))
                .bind(locking.into(derived.query(), alias.name()));
        Bound bound = named(query.rel(), query.outputs(), alias, derived.position());
        return new Bound(bound.rel(), bound.scope().within(within.frame()));
    }

    /**
     * A function's rows; one row if it is an ordinary function. The one column of a function is
     * called as the function is in this FROM. Source: PostgreSQL 15 manual §7.2.1.4.
     */
    private static Bound function(Query.Function function, BindingContext within) {
        Expr.FunctionCall call = function.call();
        Optional<TableDescriptor> view = CatalogTables.ofFunction(call.name());
        if (view.isPresent() && call.arguments().isEmpty() && !function.hasOrdinality()) {
            String shown = function.alias().map(Query.Alias::name).orElse(call.name());
            return new Bound(new Rel.Table(view.get()), Scope.of(view.get(), List.of(), shown));
        }
        ExprBinder exprs = new ExprBinder(
                within.emptyScope(), within, AggregateCollector.none("functions in FROM"));
        Rel one = new Rel.Values(List.of(List.of()));
        String name = function.alias().map(Query.Alias::name).orElse(call.name());
        List<Output> outputs = new ArrayList<>();
        Rel rel;
        Optional<Rel.SetCall> rows = exprs.setCall(call);
        if (rows.isPresent()) {
            rel = new Rel.ProjectSet(one, rows.get(), function.hasOrdinality());
            SetFunction called = rows.get().function();
            for (int i = 0; i < called.columns().size(); i++) {
                outputs.add(new Output(
                        called.names().isEmpty() ? name : called.names().get(i),
                        called.columns().get(i)));
            }
        } else {
            Scalar value = exprs.bind(call);
            outputs.add(new Output(name, value.type()));
            Scalar first = new Scalar.Constant(1L, SqlType.INT8);
            rel = new Rel.Project(
                    one, function.hasOrdinality() ? List.of(value, first) : List.of(value));
        }
        if (function.hasOrdinality()) {
            outputs.add(new Output("ordinality", SqlType.INT8));
        }
        Query.Alias alias = function.alias().orElse(new Query.Alias(name, List.of()));
        Bound bound = named(rel, outputs, alias, call.position());
        if (outputs.size() > 1
                || !alias.columns().isEmpty()
                || outputs.getFirst().name().equals(name)) {
            return bound;
        }
        // The only column has a name of its own, and the alias means it too.
        Scalar only = bound.scope().column(0);
        return new Bound(
                new Rel.Project(rel, List.of(only, only)),
                bound.scope().withHidden(name, only.type()));
    }

    private static Bound named(Rel rel, List<Output> outputs, Query.Alias alias, int position) {
        return new Bound(rel, Scope.of(outputs, alias.name()).renamed(alias, position));
    }

    private Bound join(Query.Join join) {
        Bound left = bind(join.left());
        if (!hasLateral(join.right())) {
            return new JoinBinder(context, join, left, bind(join.right())).bind(List.of());
        }
        Frame frame = new Frame(left.scope());
        List<Frame> frames = new ArrayList<>(earlier);
        frames.add(frame);
        Bound right = new FromBinder(context.within(frame), locking, frames).bind(join.right());
        return new JoinBinder(context, join, left, right).bind(frame.arguments());
    }

    private static boolean isLateral(Query.Source source) {
        return source instanceof Query.Function
                || source instanceof Query.Derived derived && derived.isLateral();
    }

    private static boolean hasLateral(Query.Source source) {
        return source instanceof Query.Join join
                ? hasLateral(join.right()) || hasLateral(join.left())
                : isLateral(source);
    }
}
