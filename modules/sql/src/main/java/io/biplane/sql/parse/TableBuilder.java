package io.biplane.sql.parse;

import io.biplane.sql.ast.ConstraintDefinition;
import io.biplane.sql.ast.ConstraintDefinition.Action;
import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.error.Unsupported;

import org.antlr.v4.runtime.ParserRuleContext;
import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** CREATE TABLE, and the definitions of columns and constraints, from their parse trees. */
@NullMarked
final class TableBuilder {
    private final ExprBuilder exprs;

    TableBuilder(ExprBuilder exprs) {
        this.exprs = exprs;
    }

    Statement.CreateTable create(BiplaneSqlParser.CreateTableContext context) {
        List<Statement.ColumnDefinition> columns = new ArrayList<>();
        List<ConstraintDefinition> constraints = new ArrayList<>();
        List<Statement.IndexDefinition> indexes = new ArrayList<>();
        for (BiplaneSqlParser.TableElementContext element : context.tableElement()) {
            List<ConstraintDefinition> found = new ArrayList<>();
            if (element instanceof BiplaneSqlParser.ColumnElementContext column) {
                columns.add(column(column.columnDefinition(), found));
            } else if (element instanceof BiplaneSqlParser.ConstraintElementContext constraint) {
                found.add(constraint(constraint.tableConstraint()));
            } else if (element instanceof BiplaneSqlParser.IndexElementContext index) {
                indexes.add(new IndexBuilder(exprs).index(index));
            }
            for (ConstraintDefinition constraint : found) {
                if (constraint instanceof ConstraintDefinition.Unique unique) {
                    indexes.add(unique.index());
                } else {
                    rejectSecondPrimaryKey(constraints, constraint);
                    constraints.add(constraint);
                }
            }
        }
        return new Statement.CreateTable(
                context.IF() != null,
                Names.table(context.tableName()),
                columns,
                constraints,
                indexes,
                context.storageParameters() == null
                        ? List.of()
                        : ignored(context.storageParameters().storageParameter()));
    }

    private static void rejectSecondPrimaryKey(
            List<ConstraintDefinition> earlier, ConstraintDefinition next) {
        if (next instanceof ConstraintDefinition.PrimaryKey
                && earlier.stream().anyMatch(ConstraintDefinition.PrimaryKey.class::isInstance)) {
            throw new SqlException(
                    SqlState.INVALID_TABLE_DEFINITION,
                    "multiple primary keys for table are not allowed",
                    next.position());
        }
    }

    /** Source: CockroachDB takes the same without effect ("CREATE TABLE", storage parameters). */
    private static List<Name> ignored(List<BiplaneSqlParser.StorageParameterContext> parameters) {
        List<Name> names = new ArrayList<>();
        for (BiplaneSqlParser.StorageParameterContext parameter : parameters) {
            Name name = Names.name(parameter.name());
            if (!name.text().equals("fillfactor") && !name.text().startsWith("autovacuum_")) {
                throw Unsupported.TABLE_ELEMENT
                        .at(Names.position(parameter), name.text())
                        .toException();
            }
            names.add(name);
        }
        return names;
    }

    /** @param constraints takes those that are written on the column, except NOT NULL */
    Statement.ColumnDefinition column(
            BiplaneSqlParser.ColumnDefinitionContext context,
            List<ConstraintDefinition> constraints) {
        Name column = Names.name(context.name());
        boolean isNotNull = false;
        Optional<Expr> defaultValue = Optional.empty();
        Optional<Statement.Identity> identity = Optional.empty();
        for (BiplaneSqlParser.ColumnConstraintContext part : context.columnConstraint()) {
            Optional<Name> name = Optional.ofNullable(part.name()).map(Names::name);
            int position = Names.position(part);
            rejectDeferred(part.constraintTiming());
            if (part.PRIMARY() != null) {
                constraints.add(
                        new ConstraintDefinition.PrimaryKey(name, List.of(column), position));
            } else if (part.UNIQUE() != null) {
                constraints.add(
                        unique(name, List.of(new Statement.IndexColumn(column, false)), position));
            } else if (part.CHECK() != null) {
                constraints.add(
                        new ConstraintDefinition.Check(name, exprs.expr(part.expr()), position));
            } else if (part.references() != null) {
                constraints.add(foreignKey(name, List.of(column), part.references(), position));
            } else if (part.DEFAULT() != null) {
                defaultValue = Optional.of(exprs.expr(part.expr()));
            } else if (part.identity() != null) {
                identity = Optional.of(identity(part.identity()));
            } else {
                isNotNull |= part.NOT() != null;
            }
        }
        return new Statement.ColumnDefinition(
                column, exprs.typeName(context.typeName()), isNotNull, defaultValue, identity);
    }

    private Statement.Identity identity(BiplaneSqlParser.IdentityContext context) {
        if (context.always != null) {
            RangeBuilder.expect("always", context.always);
        }
        return new Statement.Identity(
                context.always != null,
                new ObjectBuilder(exprs).options(context.sequenceOption()),
                Names.position(context));
    }

    ConstraintDefinition constraint(BiplaneSqlParser.TableConstraintContext context) {
        Optional<Name> name = Optional.ofNullable(context.name()).map(Names::name);
        int position = Names.position(context);
        rejectDeferred(context.constraintTiming());
        if (context.UNIQUE() != null) {
            return new ConstraintDefinition.Unique(new IndexBuilder(exprs)
                    .definition(
                            name, true, context.indexColumns(), context.indexOptions(), position));
        }
        if (context.CHECK() != null) {
            return new ConstraintDefinition.Check(name, exprs.expr(context.expr()), position);
        }
        List<Name> columns = Names.names(context.nameList().name());
        if (context.references() != null) {
            return foreignKey(name, columns, context.references(), position);
        }
        if (!context.nameList().DESC().isEmpty()) {
            throw Unsupported.DESCENDING_KEY
                    .at(Names.position(context.nameList()))
                    .toException();
        }
        return new ConstraintDefinition.PrimaryKey(name, columns, position);
    }

    private static ConstraintDefinition unique(
            Optional<Name> name, List<Statement.IndexColumn> columns, int position) {
        return new ConstraintDefinition.Unique(new Statement.IndexDefinition(
                name, true, columns, List.of(), Optional.empty(), position));
    }

    private static ConstraintDefinition foreignKey(
            Optional<Name> name,
            List<Name> columns,
            BiplaneSqlParser.ReferencesContext context,
            int position) {
        if (context.kind != null) {
            if (Names.text(context.kind).equals("partial")) {
                throw unsupported("MATCH PARTIAL", "Use MATCH SIMPLE or MATCH FULL.", context.kind);
            }
            RangeBuilder.expect("simple", context.kind);
        }
        return new ConstraintDefinition.ForeignKey(
                name,
                columns,
                Names.table(context.tableName()),
                context.nameList() == null
                        ? List.of()
                        : Names.names(context.nameList().name()),
                context.FULL() != null,
                action(context.referentialAction(), true),
                action(context.referentialAction(), false),
                position);
    }

    private static Action action(
            List<BiplaneSqlParser.ReferentialActionContext> all, boolean isDelete) {
        List<BiplaneSqlParser.ReferentialActionContext> written =
                all.stream().filter(one -> (one.DELETE() != null) == isDelete).toList();
        if (written.isEmpty()) {
            return Action.NO_ACTION;
        }
        if (written.size() > 1) {
            throw SqlParser.syntaxError(written.get(1).getStart());
        }
        BiplaneSqlParser.ReferentialActionContext action = written.get(0);
        if (action.nameList() != null) {
            throw unsupported(
                    "a column list in a referential action",
                    "Leave it out: all columns of the foreign key are set.",
                    action.nameList());
        }
        if (action.SET() != null) {
            return action.NULL() != null ? Action.SET_NULL : Action.SET_DEFAULT;
        }
        if (action.NO() != null) {
            RangeBuilder.expect("action", action.name());
            return Action.NO_ACTION;
        }
        return action.CASCADE() != null ? Action.CASCADE : Action.RESTRICT;
    }

    private static void rejectDeferred(List<BiplaneSqlParser.ConstraintTimingContext> timings) {
        for (BiplaneSqlParser.ConstraintTimingContext timing : timings) {
            if (timing.NOT() == null && timing.IMMEDIATE() == null) {
                throw unsupported(
                        "a DEFERRABLE constraint",
                        "Leave it out: constraints are checked at the end of each statement.",
                        timing);
            }
        }
    }

    private static SqlException unsupported(String what, String remedy, ParserRuleContext at) {
        return SqlError.unsupported(what, remedy, Names.position(at)).toException();
    }
}
