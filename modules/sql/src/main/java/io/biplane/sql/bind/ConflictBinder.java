package io.biplane.sql.bind;

import static io.biplane.sql.bind.BoundStatement.Insert.PRIMARY_KEY;

import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.catalog.IndexDescriptor;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.relation.Rel;
import io.biplane.sql.scalar.Scalar;
import io.biplane.sql.scalar.Scalars;
import io.biplane.sql.types.SqlType;

import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Binds ON CONFLICT. Source: PostgreSQL 15 manual, INSERT, "unique index inference". */
@NullMarked
final class ConflictBinder {
    private final BindingContext context;
    private final TableDescriptor table;
    private final Scope scope;
    private final Statement.OnConflict clause;

    /** @param scope the table's columns under its name or alias */
    ConflictBinder(
            BindingContext context,
            TableDescriptor table,
            Scope scope,
            Statement.OnConflict clause) {
        this.context = context;
        this.table = table;
        this.scope = scope;
        this.clause = clause;
    }

    /** See {@link BoundStatement.Insert#arbiters}. */
    List<Integer> arbiters() {
        if (clause.constraint().isPresent()) {
            return List.of(named(clause.constraint().get()));
        }
        List<Integer> target = clause.columns().stream()
                .map(column -> ChangeBinder.ordinal(table, column))
                .distinct()
                .sorted()
                .toList();
        List<Scalar> known = clause.predicate()
                .map(expr -> Scalars.conjuncts(new ExprBinder(
                                scope,
                                context.parameters(),
                                AggregateCollector.none("index predicates"))
                        .condition(expr, "WHERE")))
                .orElse(List.of());
        List<Integer> arbiters = new ArrayList<>();
        if (target.isEmpty() || table.isKeyedBy(target)) {
            arbiters.add(PRIMARY_KEY);
        }
        IntStream.range(0, table.indexes().size())
                .filter(number -> isInferred(table.indexes().get(number), target, known))
                .boxed()
                .sorted(Comparator.comparing(
                        number -> table.indexes().get(number).predicateSql().isPresent()))
                .forEach(arbiters::add);
        if (arbiters.isEmpty()) {
            throw new SqlException(
                    SqlState.INVALID_COLUMN_REFERENCE,
                    "there is no unique or exclusion constraint matching the ON CONFLICT specification",
                    clause.columns().get(0).position());
        }
        return arbiters;
    }

    /** A partial index counts if the clause repeats each part of its predicate. */
    private boolean isInferred(IndexDescriptor index, List<Integer> target, List<Scalar> known) {
        if (!index.isUnique() || !index.isReadable()) {
            return false;
        }
        return target.isEmpty()
                || (index.declaredOrdinals().stream().sorted().toList().equals(target)
                        && index.predicateSql()
                                .map(sql -> known.containsAll(
                                        Scalars.conjuncts(Binder.indexPredicate(table, sql))))
                                .orElse(true));
    }

    private int named(Name name) {
        if (name.text().equals(table.primaryKeyName())) {
            return PRIMARY_KEY;
        }
        if (table.constraints().has(name.text())) {
            throw new SqlException(
                    SqlState.WRONG_OBJECT_TYPE,
                    "constraint in ON CONFLICT clause has no associated index",
                    name.position());
        }
        return table.index(name.text())
                .filter(index -> index.isUnique()
                        && index.isReadable()
                        && index.predicateSql().isEmpty())
                .map(table.indexes()::indexOf)
                .orElseThrow(() -> new SqlException(
                        SqlState.UNDEFINED_OBJECT,
                        "constraint \"" + name.text() + "\" for table \"" + table.name()
                                + "\" does not exist",
                        name.position()));
    }

    /** Empty without DO UPDATE. */
    Optional<BoundStatement.ConflictUpdate> update() {
        if (clause.action() != Statement.ConflictAction.UPDATE) {
            return Optional.empty();
        }
        Scope both = scope.join(Scope.of(table, List.of(), "excluded"))
                .join(Scope.of(List.of(new BoundStatement.Output("", SqlType.INT8)), ""));
        int id = context.nextId();
        Rel conflicts = new Rel.WithScan(
                id,
                IntStream.range(0, both.width())
                        .mapToObj(i -> both.column(i).type())
                        .toList());
        Rel source = new ChangeBinder(context).filtered(conflicts, both, clause.where());
        return Optional.of(new BoundStatement.ConflictUpdate(
                id, new AssignmentBinder(context, table, source, both).bind(clause.assignments())));
    }
}
