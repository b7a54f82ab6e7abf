package io.biplane.sql.parse;

import io.biplane.sql.ast.ConstraintDefinition;
import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.ast.StorageParameter;
import io.biplane.sql.ast.TableChange;
import io.biplane.sql.ast.TableChange.Action;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.error.Unsupported;

import org.antlr.v4.runtime.ParserRuleContext;
import org.jspecify.annotations.NullMarked;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** ALTER TABLE, ALTER INDEX and TRUNCATE from their parse trees, and back to text. */
@NullMarked
public final class AlterSyntax {
    /** First words of PostgreSQL's other actions. */
    private static final List<String> OTHER_ACTIONS = List.of(
            "attach",
            "cluster",
            "detach",
            "disable",
            "enable",
            "expression",
            "force",
            "generated",
            "identity",
            "inherit",
            "no",
            "of",
            "partition",
            "replica",
            "reset",
            "restart",
            "set");

    private final ExprBuilder exprs;

    AlterSyntax(ExprBuilder exprs) {
        this.exprs = exprs;
    }

    TableChange build(BiplaneSqlParser.TableChangeContext context) {
        boolean isIfExists = context.IF() != null;
        if (context.TRUNCATE() != null) {
            if (context.counters != null) {
                throw Unsupported.TRUNCATE_IDENTITY
                        .at(Names.position(context.counters))
                        .toException();
            }
            return new TableChange.Truncate(
                    context.tableName().stream().map(Names::table).toList(),
                    context.CASCADE() != null);
        }
        if (context.indexName() != null) {
            if (context.otherAction() != null) {
                throw unsupported("ALTER INDEX", context.otherAction());
            }
            if (context.indexVisibility() != null) {
                return new TableChange.SetIndexHidden(
                        isIfExists,
                        index(context.indexName()),
                        IndexBuilder.isHidden(context.indexVisibility()));
            }
            return new TableChange.RenameIndex(
                    isIfExists, index(context.indexName()), Names.name(context.newName));
        }
        if (context.newName != null) {
            return new TableChange.RenameTable(
                    isIfExists, Names.table(context.tableName(0)), Names.name(context.newName));
        }
        if (context.alterAction().size() > 1
                && context.alterAction().stream().anyMatch(action -> action.locality() != null)) {
            throw SqlParser.syntaxError(context.COMMA(0).getSymbol());
        }
        return new TableChange.Alter(
                isIfExists,
                Names.table(context.tableName(0)),
                context.alterAction().stream().map(this::action).toList());
    }

    static TableChange.IndexName index(BiplaneSqlParser.IndexNameContext context) {
        return new TableChange.IndexName(
                Optional.ofNullable(context.table).map(Names::table), Names.table(context.index));
    }

    private Action action(BiplaneSqlParser.AlterActionContext context) {
        if (context.otherAction() != null) {
            throw unsupported("ALTER TABLE", context.otherAction());
        }
        if (context.locality() != null) {
            return new TableChange.SetLocality(RegionSyntax.locality(context.locality()));
        }
        TableBuilder tables = new TableBuilder(exprs);
        if (context.alterPrimaryKey() != null) {
            return new TableChange.AlterPrimaryKey(tables.primaryKey(context.alterPrimaryKey()));
        }
        BiplaneSqlParser.ParameterChangeContext parameters = context.parameterChange();
        if (parameters != null) {
            return parameters.SET() != null
                    ? new TableChange.SetParameters(
                            tables.parameters(parameters.storageParameters()))
                    : new TableChange.ResetParameters(
                            Names.names(parameters.nameList().name()));
        }
        if (context.tableConstraint() != null) {
            if (context.valid != null) {
                RangeBuilder.expect("valid", context.valid);
            }
            return new TableChange.AddConstraint(
                    tables.constraint(context.tableConstraint()),
                    context.valid != null,
                    context.tableConstraint().constraintIfNotExists() != null);
        }
        if (context.columnDefinition() != null) {
            List<ConstraintDefinition> constraints = new ArrayList<>();
            Statement.ColumnDefinition column =
                    tables.column(context.columnDefinition(), constraints);
            return new TableChange.AddColumn(context.IF() != null, column, constraints);
        }
        Name subject = Names.name(context.subject);
        boolean isConstraint = context.CONSTRAINT() != null;
        if (context.columnAction() != null) {
            return action(subject, context.columnAction());
        }
        if (context.VALIDATE() != null) {
            return new TableChange.ValidateConstraint(subject);
        }
        if (context.newName != null) {
            Name name = Names.name(context.newName);
            return isConstraint
                    ? new TableChange.RenameConstraint(subject, name)
                    : new TableChange.RenameColumn(subject, name);
        }
        boolean isCascade = context.CASCADE() != null;
        return isConstraint
                ? new TableChange.DropConstraint(context.IF() != null, subject, isCascade)
                : new TableChange.DropColumn(context.IF() != null, subject, isCascade);
    }

    private Action action(Name column, BiplaneSqlParser.ColumnActionContext context) {
        if (context.otherAction() != null) {
            throw unsupported("ALTER COLUMN", context.otherAction());
        }
        if (context.onUpdateChange() != null) {
            return new TableChange.SetOnUpdate(
                    column,
                    Optional.ofNullable(context.onUpdateChange().onUpdate())
                            .map(clause -> exprs.expr(clause.expr())));
        }
        if (context.visibilityChange() != null) {
            return new TableChange.SetHidden(column, context.visibilityChange().NOT() != null);
        }
        if (context.dropStored() != null) {
            return new TableChange.DropStored(column);
        }
        Optional<Expr> expr = Optional.ofNullable(context.expr()).map(exprs::expr);
        if (context.typeName() != null) {
            if (context.data != null) {
                RangeBuilder.expect("data", context.data);
            }
            return new TableChange.SetType(column, exprs.typeName(context.typeName()), expr);
        }
        if (context.DEFAULT() != null) {
            return new TableChange.SetDefault(column, expr);
        }
        return context.SET() != null
                ? new TableChange.SetNotNull(column)
                : new TableChange.DropNotNull(column);
    }

    private static SqlException unsupported(String statement, ParserRuleContext action) {
        if (action.getChildCount() > 1
                && action.getChild(1).getText().equalsIgnoreCase("locality")) {
            return SqlError.of(SqlState.SYNTAX_ERROR, "syntax error in SET LOCALITY")
                    .at(Names.position(action))
                    .hint(
                            "Write GLOBAL, REGIONAL BY TABLE [IN \"region\"] or REGIONAL BY ROW [AS column].")
                    .toException();
        }
        if (!OTHER_ACTIONS.contains(action.getStart().getText().toLowerCase(Locale.ROOT))) {
            return SqlParser.syntaxError(action.getStart());
        }
        String words = action.getChild(0).getText()
                + (action.getChildCount() > 1 ? " " + action.getChild(1).getText() : "");
        return SqlError.unsupported(
                        statement + " ... " + words.toUpperCase(Locale.ROOT),
                        "Leave it out: docs/schema-changes.md lists what can be altered.",
                        Names.position(action))
                .toException();
    }

    static String unparse(TableChange change) {
        return switch (change) {
            case TableChange.Alter alter ->
                "ALTER TABLE " + ifExists(alter.isIfExists()) + Unparser.table(alter.table()) + " "
                        + Unparser.list(alter.actions(), AlterSyntax::unparse);
            case TableChange.RenameTable rename ->
                "ALTER TABLE " + ifExists(rename.isIfExists()) + Unparser.table(rename.table())
                        + " RENAME TO " + name(rename.name());
            case TableChange.RenameIndex rename ->
                "ALTER INDEX " + ifExists(rename.isIfExists()) + unparse(rename.index())
                        + " RENAME TO " + name(rename.name());
            case TableChange.SetIndexHidden set ->
                "ALTER INDEX " + ifExists(set.isIfExists()) + unparse(set.index())
                        + (set.isHidden() ? " NOT VISIBLE" : " VISIBLE");
            case Statement.DropIndex drop ->
                "DROP INDEX " + ifExists(drop.isIfExists()) + unparse(drop.index())
                        + cascade(drop.isCascade());
            case Statement.CreateIndex create -> Unparser.unparse(create);
            case TableChange.Truncate truncate ->
                "TRUNCATE TABLE " + Unparser.list(truncate.tables(), Unparser::table)
                        + cascade(truncate.isCascade());
        };
    }

    private static String unparse(TableChange.IndexName index) {
        return index.table().map(table -> Unparser.table(table) + "@").orElse("")
                + Unparser.table(index.path());
    }

    /** The action that {@code text} stands for within ALTER TABLE. */
    public static Action parse(String text) {
        return ((TableChange.Alter) SqlParser.parse("ALTER TABLE t " + text).statement())
                .actions()
                .get(0);
    }

    /** The inverse of {@link #parse}. */
    public static String unparse(Action action) {
        return switch (action) {
            case TableChange.AddColumn add -> {
                StringBuilder text = new StringBuilder("ADD COLUMN ")
                        .append(add.isIfNotExists() ? "IF NOT EXISTS " : "")
                        .append(TableUnparser.column(add.column()));
                add.constraints().forEach(one -> text.append(' ').append(onColumn(one)));
                yield text.toString();
            }
            case TableChange.AddConstraint add ->
                "ADD " + TableUnparser.constraint(add.constraint(), add.isIfNotExists())
                        + (add.isNotValid() ? " NOT VALID" : "");
            case TableChange.DropColumn drop ->
                "DROP COLUMN " + ifExists(drop.isIfExists()) + name(drop.column())
                        + cascade(drop.isCascade());
            case TableChange.DropConstraint drop ->
                "DROP CONSTRAINT " + ifExists(drop.isIfExists()) + name(drop.constraint())
                        + cascade(drop.isCascade());
            case TableChange.RenameColumn(Name column, Name name) ->
                "RENAME COLUMN " + name(column) + " TO " + name(name);
            case TableChange.RenameConstraint(Name constraint, Name name) ->
                "RENAME CONSTRAINT " + name(constraint) + " TO " + name(name);
            case TableChange.ValidateConstraint(Name constraint) ->
                "VALIDATE CONSTRAINT " + name(constraint);
            case TableChange.SetDefault set ->
                "ALTER COLUMN " + name(set.column())
                        + set.value()
                                .map(value -> " SET DEFAULT " + Unparser.unparse(value))
                                .orElse(" DROP DEFAULT");
            case TableChange.SetType set ->
                "ALTER COLUMN " + name(set.column()) + " TYPE " + ExprUnparser.type(set.type())
                        + Unparser.clause(" USING ", set.using());
            case TableChange.SetOnUpdate set ->
                "ALTER COLUMN " + name(set.column())
                        + set.value()
                                .map(value -> " SET ON UPDATE " + Unparser.unparse(value))
                                .orElse(" DROP ON UPDATE");
            case TableChange.SetHidden(Name column, boolean isHidden) ->
                "ALTER COLUMN " + name(column) + (isHidden ? " SET NOT VISIBLE" : " SET VISIBLE");
            case TableChange.DropStored(Name column) ->
                "ALTER COLUMN " + name(column) + " DROP STORED";
            case TableChange.AlterPrimaryKey(ConstraintDefinition.PrimaryKey key) ->
                "ALTER "
                        + TableUnparser.constraint(key, false)
                                .replaceFirst("KEY ", "KEY USING COLUMNS ");
            case TableChange.SetParameters(List<StorageParameter> parameters) ->
                "SET (" + Unparser.list(parameters, TableUnparser::parameter) + ")";
            case TableChange.ResetParameters(List<Name> names) -> "RESET " + Unparser.names(names);
            case TableChange.SetLocality set ->
                "SET LOCALITY " + RegionSyntax.unparse(set.locality());
            case TableChange.SetNotNull(Name column) ->
                "ALTER COLUMN " + name(column) + " SET NOT NULL";
            case TableChange.DropNotNull(Name column) ->
                "ALTER COLUMN " + name(column) + " DROP NOT NULL";
        };
    }

    /** A constraint without the list that names its column. */
    private static String onColumn(ConstraintDefinition constraint) {
        String text = TableUnparser.constraint(constraint, false);
        return switch (constraint) {
            case ConstraintDefinition.ForeignKey key ->
                text.replace("FOREIGN KEY " + Unparser.names(key.columns()) + " ", "");
            case ConstraintDefinition.Check _ -> text;
            case ConstraintDefinition.PrimaryKey _, ConstraintDefinition.Unique _ ->
                constraint.name().map(name -> "CONSTRAINT " + name(name) + " ").orElse("")
                        + (constraint instanceof ConstraintDefinition.PrimaryKey key
                                ? "PRIMARY KEY" + Unparser.sharding(key.index().options())
                                : "UNIQUE");
        };
    }

    private static String name(Name name) {
        return Unparser.name(name.text());
    }

    private static String ifExists(boolean isWritten) {
        return isWritten ? "IF EXISTS " : "";
    }

    private static String cascade(boolean isWritten) {
        return isWritten ? " CASCADE" : "";
    }
}
