package io.biplane.sql.parse;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.sql.ast.AlterSessionDefault;
import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.ObjectStatement;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Query.TableName;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.error.Unsupported;
import io.biplane.sql.types.enums.EnumType;
import io.biplane.sql.variable.SessionDefaults;

import org.antlr.v4.runtime.ParserRuleContext;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Parse trees of whole statements to {@link Statement}. One builder per text. */
final class AstBuilder {
    private final ExprBuilder exprs;
    private final ChangeBuilder changes;

    AstBuilder(ExprBuilder exprs) {
        this.exprs = exprs;
        this.changes = new ChangeBuilder(exprs.queries());
    }

    int placeholderCount() {
        return exprs.placeholderCount();
    }

    List<Query.Shown> shown() {
        return exprs.queries().shown();
    }

    Statement statement(BiplaneSqlParser.StatementContext context) {
        ParserRuleContext kind = (ParserRuleContext) context.getChild(0);
        if (kind instanceof BiplaneSqlParser.SelectContext select) {
            return changes.select(select);
        }
        if (kind instanceof BiplaneSqlParser.InsertContext insert) {
            return changes.insert(insert);
        }
        if (kind instanceof BiplaneSqlParser.UpdateContext update) {
            return changes.update(update);
        }
        if (kind instanceof BiplaneSqlParser.DeleteContext delete) {
            return changes.delete(delete);
        }
        if (kind instanceof BiplaneSqlParser.WithChangeContext with) {
            return changes.withChange(with);
        }
        if (kind instanceof BiplaneSqlParser.ObjectStatementContext object) {
            return new ObjectBuilder(exprs).statement(object);
        }
        if (kind instanceof BiplaneSqlParser.CreateTableContext create) {
            return new TableBuilder(exprs).create(create);
        }
        if (kind instanceof BiplaneSqlParser.ShowIndexesContext show) {
            return IndexBuilder.show(show);
        }
        if (kind instanceof BiplaneSqlParser.ShowCreateAllContext show) {
            return TableBuilder.showAll(show);
        }
        if (kind instanceof BiplaneSqlParser.CreateIndexContext create) {
            return new IndexBuilder(exprs).create(create);
        }
        if (kind instanceof BiplaneSqlParser.TableChangeContext change) {
            return new AlterSyntax(exprs).build(change);
        }
        if (kind instanceof BiplaneSqlParser.DropIndexContext drop) {
            return IndexBuilder.drop(drop);
        }
        if (kind instanceof BiplaneSqlParser.RenameSchemaContext rename) {
            return ObjectBuilder.renameSchema(rename);
        }
        if (kind instanceof BiplaneSqlParser.RenameDatabaseContext rename) {
            return new ObjectStatement.RenameDatabase(
                    Names.name(rename.database), Names.name(rename.newName));
        }
        if (kind instanceof BiplaneSqlParser.AlterRegionsContext alter) {
            return RegionSyntax.alter(alter);
        }
        if (kind instanceof BiplaneSqlParser.ShowRegionsContext show) {
            return RegionSyntax.show(show);
        }
        if (kind instanceof BiplaneSqlParser.DropTableContext drop) {
            return dropTable(drop);
        }
        if (kind instanceof BiplaneSqlParser.DatabaseStatementContext database) {
            return DatabaseBuilder.statement(database);
        }
        if (kind instanceof BiplaneSqlParser.ShowTablesContext show) {
            return showTables(show);
        }
        if (kind instanceof BiplaneSqlParser.ShowRangesContext show) {
            return RangeBuilder.show(show);
        }
        if (kind instanceof BiplaneSqlParser.ShowFingerprintsContext show) {
            return RangeBuilder.fingerprints(show, exprs);
        }
        if (kind instanceof BiplaneSqlParser.AlterRangesContext alter) {
            return RangeBuilder.alter(alter, exprs);
        }
        if (kind instanceof BiplaneSqlParser.RelocateRangeContext relocate) {
            return RangeBuilder.relocate(relocate);
        }
        if (kind instanceof BiplaneSqlParser.MaintenanceContext words) {
            if (words.VACUUM() != null) {
                throw Unsupported.VACUUM.at(Names.position(words)).toException();
            }
            return Statement.Maintenance.ANALYZE;
        }
        if (kind instanceof BiplaneSqlParser.CreateExtensionContext create) {
            String name = Names.text(create.extension);
            if (!List.of("uuid-ossp", "pgcrypto", "pg_trgm").contains(name)) {
                throw Unsupported.EXTENSION
                        .at(Names.position(create.extension), name)
                        .toException();
            }
            return new Statement.CreateExtension(name);
        }
        if (kind instanceof BiplaneSqlParser.ShowZonesContext show) {
            return ZoneBuilder.show(show);
        }
        if (kind instanceof BiplaneSqlParser.ConfigureZoneContext configure) {
            return ZoneBuilder.configure(configure, exprs);
        }
        if (kind instanceof BiplaneSqlParser.BackupContext backup) {
            return BackupBuilder.backup(backup, exprs);
        }
        if (kind instanceof BiplaneSqlParser.RestoreContext restore) {
            return BackupBuilder.restore(restore, exprs);
        }
        if (kind instanceof BiplaneSqlParser.ShowBackupsContext show) {
            return BackupBuilder.show(show);
        }
        if (kind instanceof BiplaneSqlParser.CreateScheduleContext create) {
            return ScheduleSyntax.build(create, exprs);
        }
        if (kind instanceof BiplaneSqlParser.StatusStatementContext status) {
            return StatusSyntax.build(status, exprs);
        }
        if (kind instanceof BiplaneSqlParser.JobStatementContext jobs) {
            return new JobBuilder(exprs, jobs).statement(jobs);
        }
        if (kind instanceof BiplaneSqlParser.ExternalConnectionContext connection) {
            return ConnectionSyntax.build(connection);
        }
        if (kind instanceof BiplaneSqlParser.ChangefeedContext changefeed) {
            return ChangefeedSyntax.build(changefeed, exprs);
        }
        if (kind instanceof BiplaneSqlParser.ReplicationContext replication) {
            return new ReplicationBuilder(exprs).statement(replication);
        }
        if (kind instanceof BiplaneSqlParser.VirtualClusterContext cluster) {
            return ControlBuilder.virtualCluster(cluster);
        }
        if (kind instanceof BiplaneSqlParser.ClusterSettingContext setting) {
            return ControlBuilder.clusterSetting(setting);
        }
        if (kind instanceof BiplaneSqlParser.RoleGrantsContext grants) {
            return UserBuilder.members(grants);
        }
        if (kind instanceof BiplaneSqlParser.UserStatementContext users) {
            return UserBuilder.statement(users);
        }
        if (kind instanceof BiplaneSqlParser.SystemGrantContext grant) {
            return GrantSyntax.system(grant);
        }
        if (kind instanceof BiplaneSqlParser.ObjectGrantContext grant) {
            return GrantSyntax.object(grant);
        }
        if (kind instanceof BiplaneSqlParser.DefaultPrivilegesContext defaults) {
            return GrantSyntax.defaults(defaults);
        }
        if (kind instanceof BiplaneSqlParser.OwnerChangeContext owner) {
            return GrantSyntax.owner(owner);
        }
        return sessionStatement(kind);
    }

    private Statement sessionStatement(ParserRuleContext kind) {
        if (kind instanceof BiplaneSqlParser.TransactionContext transaction) {
            return TransactionSyntax.statement(transaction, exprs);
        }
        if (kind instanceof BiplaneSqlParser.SessionSettingContext setting) {
            return sessionSetting(setting);
        }
        if (kind instanceof BiplaneSqlParser.SetRoleContext set) {
            return new Statement.SetVariable(
                    new Name("role", Names.position(set.settingValue())),
                    Optional.of(set.settingValue())
                            .filter(value -> value.DEFAULT() == null)
                            .map(ControlBuilder::settingText),
                    set.LOCAL() != null);
        }
        if (kind instanceof BiplaneSqlParser.ShowStatusContext show) {
            if (!show.status.getText().equalsIgnoreCase("status")) {
                throw SqlParser.syntaxError(show.status);
            }
            return show.SAVEPOINT() != null
                    ? Statement.ShowStatus.SAVEPOINT
                    : Statement.ShowStatus.TRANSACTION;
        }
        if (kind instanceof BiplaneSqlParser.RoleSettingContext alter) {
            return roleSetting(alter);
        }
        if (kind instanceof BiplaneSqlParser.PrepareContext prepare) {
            return prepare(prepare);
        }
        if (kind instanceof BiplaneSqlParser.CursorStatementContext cursor) {
            return CursorSyntax.build(cursor, exprs);
        }
        if (kind instanceof BiplaneSqlParser.ExplainContext explain) {
            return explain(explain);
        }
        throw new InvariantViolation("no case for " + kind.getClass().getSimpleName());
    }

    private Statement explain(BiplaneSqlParser.ExplainContext context) {
        List<Statement.ExplainOption> options = new ArrayList<>();
        if (context.ANALYZE() != null) {
            options.add(Statement.ExplainOption.ANALYZE);
        }
        for (BiplaneSqlParser.NameContext name : context.name()) {
            String word = Names.name(name).text();
            if (word.matches(
                    "opt|vec|types|env|memo|redact|debug|plan|json|gist|shape|ddl|catalog|viz|fingerprint")) {
                throw Unsupported.CLAUSE
                        .at(Names.position(name), word.toUpperCase(Locale.ROOT))
                        .toException();
            }
            options.add(Arrays.stream(Statement.ExplainOption.values())
                    .filter(option -> option.name().equals(word.toUpperCase(Locale.ROOT)))
                    .findFirst()
                    .orElseThrow(() -> new SqlException(
                            SqlState.SYNTAX_ERROR,
                            "unrecognized EXPLAIN option \"" + word + "\"",
                            name.getStart().getStartIndex() + 1)));
        }
        return new Statement.Explain(
                options.stream().distinct().toList(), statement(context.statement()));
    }

    private static Statement dropTable(BiplaneSqlParser.DropTableContext context) {
        List<TableName> names = new ArrayList<>();
        for (BiplaneSqlParser.TableNameContext name : context.tableName()) {
            names.add(Names.table(name));
        }
        return new Statement.DropTable(context.IF() != null, names, context.CASCADE() != null);
    }

    private static Statement showTables(BiplaneSqlParser.ShowTablesContext context) {
        if (context.CREATE() != null) {
            return new Statement.ShowCreateTable(Names.table(context.tableName()));
        }
        if (context.CONSTRAINTS() != null) {
            return new Statement.ShowConstraints(Names.table(context.tableName()));
        }
        if (context.COLUMNS() != null) {
            return new Statement.ShowColumns(Names.table(context.tableName()));
        }
        return new Statement.ShowTables(Optional.ofNullable(context.tableName()).map(Names::table));
    }

    private Statement roleSetting(BiplaneSqlParser.RoleSettingContext context) {
        if (context.CURRENT_USER() != null || context.SESSION_USER() != null) {
            throw Unsupported.CLAUSE
                    .at(
                            Names.position(context),
                            context.CURRENT_USER() != null ? "CURRENT_USER" : "SESSION_USER")
                    .toException();
        }
        Optional<Statement.SetVariable> set = switch (sessionSetting(context.sessionSetting())) {
            case Statement.SetVariable one when !one.isLocal() -> Optional.of(one);
            case Statement.ResetAll _ -> Optional.empty();
            case Statement _ ->
                throw SqlParser.syntaxError(context.sessionSetting().getStart());
        };
        return new AlterSessionDefault(
                context.IF() != null,
                Optional.ofNullable(context.role).map(Names::name),
                Optional.ofNullable(context.database).map(Names::name),
                SessionDefaults.ANY_DATABASE,
                set.map(Statement.SetVariable::variable),
                set.flatMap(Statement.SetVariable::value));
    }

    private Statement sessionSetting(BiplaneSqlParser.SessionSettingContext context) {
        if (context.ALL() != null) {
            return context.SHOW() != null
                    ? new Statement.ShowVariable(Optional.empty())
                    : Statement.ResetAll.RESET_ALL;
        }
        if (!context.transactionMode().isEmpty()) {
            return new Statement.SetTransaction(
                    context.CHARACTERISTICS() != null,
                    TransactionSyntax.modes(context.transactionMode(), exprs),
                    Names.position(context));
        }
        Name variable = variable(context);
        if (context.SHOW() != null) {
            return new Statement.ShowVariable(Optional.of(variable));
        }
        // TIME ZONE LOCAL is the default, the other LOCAL is how long the value holds.
        boolean isLocal = context.getChild(1).getText().equalsIgnoreCase("local");
        if (context.PLACEHOLDER() != null) {
            return new Statement.SetFromParameter(
                    variable,
                    exprs.placeholder(context.PLACEHOLDER().getSymbol()).number(),
                    isLocal);
        }
        StringBuilder value = new StringBuilder();
        boolean isDefault = context.settingValue().isEmpty();
        for (BiplaneSqlParser.SettingValueContext part : context.settingValue()) {
            isDefault |= part.DEFAULT() != null;
            value.append(value.isEmpty() ? "" : ", ")
                    .append(part.DEFAULT() != null ? "" : settingText(variable, part));
        }
        if (context.INTERVAL() != null) {
            isDefault = false;
            value.append(IntervalLiterals.zone(context.string(), context.intervalFields()));
        }
        return new Statement.SetVariable(
                variable, isDefault ? Optional.empty() : Optional.of(value.toString()), isLocal);
    }

    /** A schema keeps the quotes that its case needs. A string may also be a whole path. */
    private static String settingText(Name variable, BiplaneSqlParser.SettingValueContext part) {
        String text = ControlBuilder.settingText(part);
        boolean isPath = part.string() != null
                && (text.isEmpty() || text.contains(",") || text.contains("\""));
        return variable.text().equals("search_path") && !isPath ? EnumType.quoted(text) : text;
    }

    private static Name variable(BiplaneSqlParser.SessionSettingContext context) {
        if (context.variable() != null) {
            return Names.dotted(context.variable());
        }
        if (context.TIME() != null) {
            return new Name("timezone", context.TIME().getSymbol().getStartIndex() + 1);
        }
        if (context.PRIORITY() != null) {
            return new Name("transaction_priority", Names.position(context));
        }
        return context.NAMES() != null
                ? new Name("client_encoding", context.NAMES().getSymbol().getStartIndex() + 1)
                : new Name("transaction_isolation", Names.position(context));
    }

    private Statement prepare(BiplaneSqlParser.PrepareContext context) {
        if (context.EXECUTE() != null) {
            return new Statement.Execute(Names.name(context.name()), exprs.exprs(context.expr()));
        }
        if (context.DISCARD() != null) {
            return discard(context);
        }
        if (context.DEALLOCATE() != null) {
            return new Statement.Deallocate(
                    context.name() == null
                            ? Optional.empty()
                            : Optional.of(Names.name(context.name())));
        }
        List<Expr.TypeName> types = new ArrayList<>();
        for (BiplaneSqlParser.TypeNameContext type : context.typeName()) {
            types.add(exprs.typeName(type));
        }
        return new Statement.Prepare(
                Names.name(context.name()), types, statement(context.statement()));
    }

    private static Statement.Discard discard(BiplaneSqlParser.PrepareContext context) {
        if (context.name() == null) {
            return Statement.Discard.ALL;
        }
        return switch (Names.name(context.name()).text()) {
            case "plans" -> Statement.Discard.PLANS;
            case "sequences" -> Statement.Discard.SEQUENCES;
            case "temp", "temporary" -> Statement.Discard.TEMP;
            default -> throw SqlParser.syntaxError(context.name().getStart());
        };
    }
}
