package io.biplane.sql.parse;

import io.biplane.sql.ast.ConstraintDefinition;
import io.biplane.sql.ast.ConstraintDefinition.Action;
import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.IndexOptions;
import io.biplane.sql.ast.ObjectStatement;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.ShowDefinitions;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.ast.StorageParameter;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import org.antlr.v4.runtime.ParserRuleContext;
import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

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
        List<BiplaneSqlParser.FamilyElementContext> families = new ArrayList<>();
        for (BiplaneSqlParser.TableElementContext element : context.tableElement()) {
            List<ConstraintDefinition> found = new ArrayList<>();
            if (element instanceof BiplaneSqlParser.ColumnElementContext column) {
                columns.add(column(column.columnDefinition(), found));
            } else if (element instanceof BiplaneSqlParser.ConstraintElementContext constraint) {
                found.add(constraint(constraint));
            } else if (element instanceof BiplaneSqlParser.IndexElementContext index) {
                indexes.add(new IndexBuilder(exprs).index(index));
            } else if (element instanceof BiplaneSqlParser.FamilyElementContext family) {
                families.add(family);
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
        for (int i = 0; i < families.size(); i++) {
            assign(families.get(i), i, columns);
        }
        List<StorageParameter> parameters = context.storageParameters() == null
                ? List.of()
                : parameters(context.storageParameters());
        return new Statement.CreateTable(
                context.IF() != null,
                Names.table(context.tableName()),
                columns,
                constraints,
                indexes,
                parameters.stream()
                        .map(StorageParameter::name)
                        .filter(TableBuilder::isIgnored)
                        .toList(),
                parameters.stream().filter(one -> !isIgnored(one.name())).toList(),
                Optional.ofNullable(context.locality()).map(RegionSyntax::locality));
    }

    ObjectStatement.CreateTableAs createAs(BiplaneSqlParser.CreateTableAsContext context) {
        if (context.data != null) {
            RangeBuilder.expect("data", context.data);
        }
        List<Name> columns = new ArrayList<>();
        List<ConstraintDefinition.PrimaryKey> keys = new ArrayList<>();
        List<ObjectStatement.CreateTableAs.Family> families = new ArrayList<>();
        List<BiplaneSqlParser.CopiedElementContext> elements = context.copiedElements() == null
                ? List.of()
                : context.copiedElements().copiedElement();
        for (BiplaneSqlParser.CopiedElementContext element : elements) {
            List<Statement.IndexColumn> members;
            if (element.column == null) {
                members = IndexBuilder.keyColumns(element.nameList());
            } else {
                columns.add(Names.name(element.column));
                members = List.of(
                        new Statement.IndexColumn(columns.getLast(), Optional.empty(), false));
            }
            if (!element.PRIMARY().isEmpty()) {
                ConstraintDefinition.PrimaryKey key = IndexBuilder.primaryKey(
                        Optional.empty(), members, null, null, Names.position(element));
                rejectSecondPrimaryKey(keys, key);
                keys.add(key);
            }
            if (!element.FAMILY().isEmpty()) {
                List<Name> names =
                        members.stream().map(Statement.IndexColumn::name).toList();
                families.add(new ObjectStatement.CreateTableAs.Family(
                        element.family == null
                                ? familyName(names, families.size(), element)
                                : Names.name(element.family),
                        names));
            }
        }
        return new ObjectStatement.CreateTableAs(
                context.IF() != null,
                Names.table(context.tableName()),
                columns,
                keys.stream().findFirst(),
                families,
                exprs.queries().select(context.select()),
                context.NO() == null);
    }

    private static Name familyName(List<Name> members, int number, ParserRuleContext element) {
        return new Name(
                members.stream()
                        .map(Name::text)
                        .collect(Collectors.joining("_", "fam_" + number + "_", "")),
                Names.position(element));
    }

    /** NOT VALID has no effect, because the table has no rows. */
    private ConstraintDefinition constraint(BiplaneSqlParser.ConstraintElementContext element) {
        if (element.valid != null && !element.valid.getText().equalsIgnoreCase("valid")) {
            throw SqlParser.syntaxError(element.valid);
        }
        if (element.tableConstraint().constraintIfNotExists() != null) {
            throw SqlParser.syntaxError(
                    element.tableConstraint().constraintIfNotExists().getStart());
        }
        return constraint(element.tableConstraint());
    }

    /** Moves a FAMILY element to the columns that it lists. Source of the name: CockroachDB. */
    private static void assign(
            BiplaneSqlParser.FamilyElementContext element,
            int number,
            List<Statement.ColumnDefinition> columns) {
        List<Name> members = Names.names(element.nameList().name());
        Name family = element.name() == null
                ? familyName(members, number, element)
                : Names.name(element.name());
        List<String> names =
                columns.stream().map(column -> column.name().text()).toList();
        for (Name member : members) {
            int at = names.indexOf(member.text());
            if (at < 0) {
                throw new SqlException(
                        SqlState.UNDEFINED_COLUMN,
                        "column \"" + member.text() + "\" does not exist",
                        member.position());
            }
            if (columns.get(at).family().isPresent()) {
                throw new SqlException(
                        SqlState.INVALID_TABLE_DEFINITION,
                        "column \"" + member.text() + "\" is in two families",
                        member.position());
            }
            columns.set(at, columns.get(at).in(new Statement.Family(family, true, true)));
        }
    }

    static ShowDefinitions showAll(BiplaneSqlParser.ShowCreateAllContext context) {
        if (context.kind == null) {
            return context.TABLES() == null
                    ? ShowDefinitions.CreateAll.SCHEMAS
                    : ShowDefinitions.CreateAll.TABLES;
        }
        if (!context.kind.getText().equalsIgnoreCase("types")) {
            throw unsupported(
                    "SHOW CREATE ALL " + context.kind.getText(),
                    "Use TABLES, SCHEMAS or TYPES.",
                    context);
        }
        return ShowDefinitions.CreateAll.TYPES;
    }

    ConstraintDefinition.PrimaryKey primaryKey(BiplaneSqlParser.AlterPrimaryKeyContext context) {
        return IndexBuilder.primaryKey(
                Optional.empty(),
                IndexBuilder.keyColumns(context.nameList()),
                context.hashSharding(),
                context.indexParameters(),
                Names.position(context));
    }

    List<StorageParameter> parameters(BiplaneSqlParser.StorageParametersContext context) {
        return context.storageParameter().stream()
                .map(one -> new StorageParameter(
                        Names.name(one.name()),
                        one.expr() == null
                                ? new Expr.StringLiteral("on", Names.position(one))
                                : exprs.expr(one.expr())))
                .toList();
    }

    private static void rejectSecondPrimaryKey(
            List<? extends ConstraintDefinition> earlier, ConstraintDefinition next) {
        if (next instanceof ConstraintDefinition.PrimaryKey
                && earlier.stream().anyMatch(ConstraintDefinition.PrimaryKey.class::isInstance)) {
            throw new SqlException(
                    SqlState.INVALID_TABLE_DEFINITION,
                    "multiple primary keys for table are not allowed",
                    next.position());
        }
    }

    /** Source: CockroachDB takes the same without effect ("CREATE TABLE", storage parameters). */
    private static boolean isIgnored(Name parameter) {
        return parameter.text().equals("fillfactor") || parameter.text().startsWith("autovacuum_");
    }

    /** @param constraints takes those that are written on the column, except NOT NULL */
    Statement.ColumnDefinition column(
            BiplaneSqlParser.ColumnDefinitionContext context,
            List<ConstraintDefinition> constraints) {
        Name column = Names.name(context.name());
        boolean isNotNull = false;
        Optional<Expr> defaultValue = Optional.empty();
        Optional<Statement.Identity> identity = Optional.empty();
        Optional<Statement.Generation> generation = Optional.empty();
        Optional<Expr> onUpdate = Optional.empty();
        Optional<Statement.Family> family = Optional.empty();
        boolean isHidden = false;
        List<Statement.IndexColumn> alone =
                List.of(new Statement.IndexColumn(column, Optional.empty(), false));
        for (BiplaneSqlParser.ColumnConstraintContext part : context.columnConstraint()) {
            Optional<Name> name = Optional.ofNullable(part.name()).map(Names::name);
            int position = Names.position(part);
            rejectDeferred(part.constraintTiming());
            if (part.PRIMARY() != null) {
                constraints.add(IndexBuilder.primaryKey(
                        name, alone, part.hashSharding(), part.indexParameters(), position));
            } else if (part.UNIQUE() != null) {
                constraints.add(unique(name, alone, position));
            } else if (part.CHECK() != null) {
                constraints.add(
                        new ConstraintDefinition.Check(name, exprs.expr(part.expr()), position));
            } else if (part.references() != null) {
                constraints.add(foreignKey(name, List.of(column), part.references(), position));
            } else if (part.DEFAULT() != null) {
                defaultValue = Optional.of(exprs.expr(part.expr()));
            } else if (part.identity() != null) {
                identity = Optional.of(identity(part.identity()));
            } else if (part.computed() != null) {
                generation = Optional.of(generation(part.computed()));
            } else if (part.onUpdate() != null) {
                onUpdate = Optional.of(exprs.expr(part.onUpdate().expr()));
            } else if (part.notVisible() != null) {
                isHidden = true;
            } else if (part.columnFamily() != null) {
                family = Optional.of(family(part.columnFamily(), column));
            } else {
                isNotNull |= part.NOT() != null;
            }
        }
        return new Statement.ColumnDefinition(
                column,
                exprs.typeName(context.typeName()),
                isNotNull,
                defaultValue,
                identity,
                generation,
                onUpdate,
                isHidden,
                family);
    }

    private Statement.Generation generation(BiplaneSqlParser.ComputedContext context) {
        if (context.always != null) {
            RangeBuilder.expect("always", context.always);
        }
        return new Statement.Generation(exprs.expr(context.expr()), context.VIRTUAL() != null);
    }

    private static Statement.Family family(
            BiplaneSqlParser.ColumnFamilyContext context, Name column) {
        boolean isCreate = context.CREATE() != null;
        return new Statement.Family(
                context.name() == null
                        ? new Name("fam_" + column.text(), column.position())
                        : Names.name(context.name()),
                !isCreate || context.IF() != null,
                isCreate);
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
                            name,
                            true,
                            false,
                            context.indexColumns(),
                            context.indexOptions(),
                            position));
        }
        if (context.CHECK() != null) {
            return new ConstraintDefinition.Check(name, exprs.expr(context.expr()), position);
        }
        List<Name> columns = Names.names(context.nameList().name());
        if (context.references() != null) {
            return foreignKey(name, columns, context.references(), position);
        }
        return IndexBuilder.primaryKey(
                name,
                IndexBuilder.keyColumns(context.nameList()),
                context.hashSharding(),
                context.indexParameters(),
                position);
    }

    private static ConstraintDefinition unique(
            Optional<Name> name, List<Statement.IndexColumn> columns, int position) {
        return new ConstraintDefinition.Unique(new Statement.IndexDefinition(
                name, true, columns, List.of(), Optional.empty(), IndexOptions.PLAIN, position));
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
