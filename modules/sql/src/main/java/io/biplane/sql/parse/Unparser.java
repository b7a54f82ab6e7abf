package io.biplane.sql.parse;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.sql.ast.BackupStatement;
import io.biplane.sql.ast.ChangefeedStatement;
import io.biplane.sql.ast.ConnectionStatement;
import io.biplane.sql.ast.ControlStatement;
import io.biplane.sql.ast.CreateSchedule;
import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.IndexOptions;
import io.biplane.sql.ast.JobStatement;
import io.biplane.sql.ast.ObjectStatement;
import io.biplane.sql.ast.PrivilegeStatement;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Query.TableName;
import io.biplane.sql.ast.RangeStatement;
import io.biplane.sql.ast.ReplicationStatement;
import io.biplane.sql.ast.ShowDefinitions;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.ast.StatusStatement;
import io.biplane.sql.ast.TableChange;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Syntax trees to canonical text: keywords in upper case, one space, parentheses round operators.
 */
public final class Unparser {
    static final ControlStatement.Quoting QUOTING = new ControlStatement.Quoting() {
        @Override
        public String name(String name) {
            return Unparser.name(name);
        }

        @Override
        public String dotted(String name) {
            return Unparser.dotted(name);
        }

        @Override
        public String literal(String value) {
            return ExprUnparser.quoted(value);
        }
    };

    private Unparser() {}

    /** Text that parses to {@code statement} again, positions aside. */
    public static String unparse(Statement statement) {
        return switch (statement) {
            case Statement.Select select -> QueryUnparser.unparse(select);
            case Statement.Insert insert -> ChangeUnparser.insert(insert);
            case Statement.Update update -> ChangeUnparser.update(update);
            case Statement.Delete delete -> ChangeUnparser.delete(delete);
            case Statement.WithChanges with -> ChangeUnparser.with(with);
            case Statement.Schema schema -> schema(schema);
            case Statement.Session session -> session(session);
            case BackupStatement backup -> BackupUnparser.unparse(backup);
            case CreateSchedule create -> ScheduleSyntax.unparse(create);
            case StatusStatement status -> StatusSyntax.unparse(status);
            case JobStatement jobs -> jobs.tag() + " " + QueryUnparser.unparse(jobs.ids());
            case ChangefeedStatement changefeed -> ChangefeedSyntax.unparse(changefeed);
            case ConnectionStatement connection -> ConnectionSyntax.unparse(connection);
            case ReplicationStatement replication -> ReplicationUnparser.unparse(replication);
            case RangeStatement ranges -> RangeUnparser.unparse(ranges);
            case ControlStatement control -> control.text(QUOTING);
            case Statement.SplitPoints _ ->
                throw new InvariantViolation("split points are only a part of a statement");
        };
    }

    /** Text of an expression; see {@link ExprUnparser}. */
    public static String unparse(Expr expr) {
        return ExprUnparser.unparse(expr);
    }

    private static String schema(Statement.Schema schema) {
        return switch (schema) {
            case ObjectStatement object -> ObjectUnparser.unparse(object);
            case PrivilegeStatement privileges -> GrantSyntax.unparse(privileges);
            case Statement.CreateTable create -> {
                List<String> elements = new ArrayList<>();
                create.columns().forEach(column -> elements.add(TableUnparser.column(column)));
                create.constraints()
                        .forEach(one -> elements.add(TableUnparser.constraint(one, false)));
                create.indexes()
                        .forEach(index -> elements.add(
                                indexWords(index.isUnique(), index.options()) + index(index)));
                List<String> parameters = new ArrayList<>();
                create.ignored().forEach(one -> parameters.add(name(one.text())));
                create.parameters().forEach(one -> parameters.add(TableUnparser.parameter(one)));
                yield "CREATE TABLE " + (create.isIfNotExists() ? "IF NOT EXISTS " : "")
                        + table(create.name()) + " (" + String.join(", ", elements) + ")"
                        + (parameters.isEmpty()
                                ? ""
                                : " WITH (" + String.join(", ", parameters) + ")")
                        + create.locality()
                                .map(one -> " LOCALITY " + RegionSyntax.unparse(one))
                                .orElse("");
            }
            case Statement.CreateIndex create -> {
                Statement.IndexDefinition index = create.index();
                yield "CREATE " + indexWords(index.isUnique(), index.options())
                        + (create.isIfNotExists() ? " IF NOT EXISTS" : "")
                        + index.name().map(name -> " " + name(name.text())).orElse("")
                        + " ON " + table(create.table()) + columns(index);
            }
            case TableChange change -> AlterSyntax.unparse(change);
            case Statement.DropTable drop ->
                "DROP TABLE " + (drop.isIfExists() ? "IF EXISTS " : "")
                        + list(drop.names(), Unparser::table)
                        + (drop.isCascade() ? " CASCADE" : "");
            case Statement.ShowCreateTable(TableName name) -> "SHOW CREATE TABLE " + table(name);
            case ShowDefinitions show -> TableUnparser.show(show);
            case Statement.ShowConstraints show -> "SHOW CONSTRAINTS FROM " + table(show.name());
            case Statement.ShowColumns(TableName name) -> "SHOW COLUMNS FROM " + table(name);
            case Statement.CreateDatabase create ->
                "CREATE DATABASE " + (create.isIfNotExists() ? "IF NOT EXISTS " : "")
                        + name(create.name().text()) + RegionSyntax.unparse(create.regions());
            case Statement.DropDatabase drop ->
                "DROP DATABASE " + (drop.isIfExists() ? "IF EXISTS " : "")
                        + name(drop.name().text())
                        + (drop.behavior() == Statement.DropBehavior.DEFAULT
                                ? ""
                                : " " + drop.behavior());
            case Statement.ShowTables show ->
                "SHOW TABLES" + show.from().map(from -> " FROM " + table(from)).orElse("");
            case Statement.ShowDatabases _ -> "SHOW DATABASES";
        };
    }

    private static String index(Statement.IndexDefinition index) {
        return index.name().map(name -> " " + name(name.text())).orElse("") + columns(index);
    }

    /** Stored text as an element of an index's key: in parentheses, unless it is a plain call. */
    public static String indexElement(String sql) {
        return SqlParser.expression(sql) instanceof Expr.FunctionCall ? sql : "(" + bare(sql) + ")";
    }

    /** Stored text without the parentheses that canonical text has around an operator. */
    public static String bare(String sql) {
        if (!sql.startsWith("(") || !sql.endsWith(")")) {
            return sql;
        }
        Expr expr = SqlParser.expression(sql);
        return expr instanceof Expr.Row || !closesAtEnd(sql)
                ? sql
                : sql.substring(1, sql.length() - 1);
    }

    private static boolean closesAtEnd(String sql) {
        String unquoted = sql.replaceAll("'[^']*+'|\"[^\"]*+\"", "");
        int depth = 0;
        for (int i = 0; i < unquoted.length() - 1; i++) {
            depth += unquoted.charAt(i) == '(' ? 1 : unquoted.charAt(i) == ')' ? -1 : 0;
            if (depth == 0) {
                return false;
            }
        }
        return true;
    }

    /** The words before the name of an index. */
    public static String indexWords(boolean isUnique, IndexOptions options) {
        return (isUnique ? "UNIQUE " : "") + (options.isInverted() ? "INVERTED INDEX" : "INDEX");
    }

    static String columns(Statement.IndexDefinition index) {
        return " ("
                + list(
                        index.columns(),
                        column -> column.expression()
                                        .map(expr -> "(" + ExprUnparser.unparse(expr) + ")")
                                        .orElseGet(() -> name(column.name().text()))
                                + (column.isDescending() ? " DESC" : ""))
                + (index.options().method() == IndexOptions.Method.TRIGRAM ? " gin_trgm_ops)" : ")")
                + (index.options().bucketCount() > 0 ? " USING HASH" : "")
                + (index.storing().isEmpty() ? "" : " STORING " + names(index.storing()))
                + bucketCount(index.options())
                + clause(" WHERE ", index.where())
                + (index.options().isHidden() ? " NOT VISIBLE" : "");
    }

    /** The clause after the columns of a primary key; empty unless it is hash-sharded. */
    public static String sharding(IndexOptions options) {
        return options.bucketCount() > 0 ? " USING HASH" + bucketCount(options) : "";
    }

    /** The WITH clause of an index; empty unless it is hash-sharded. */
    public static String bucketCount(IndexOptions options) {
        return options.bucketCount() > 0
                ? " WITH (bucket_count=" + options.bucketCount() + ")"
                : "";
    }

    private static String session(Statement.Session session) {
        return switch (session) {
            case Statement.Begin begin -> "BEGIN" + TransactionSyntax.unparse(begin.modes());
            case Statement.Savepoint(Statement.SavepointAction action, Name name) ->
                action.text() + " " + name(name.text());
            case Statement.Commit _ -> "COMMIT";
            case Statement.Rollback _ -> "ROLLBACK";
            case Statement.SetVariable set -> {
                String variable = dotted(set.variable().text());
                String value = set.value().map(ExprUnparser::quoted).orElse("DEFAULT");
                yield set.value().isEmpty() && !set.isLocal()
                        ? "RESET " + variable
                        : "SET " + (set.isLocal() ? "LOCAL " : "") + variable + " = " + value;
            }
            case Statement.SetFromParameter set ->
                "SET " + (set.isLocal() ? "LOCAL " : "") + dotted(set.variable().text()) + " = $"
                        + set.number();
            case Statement.ResetAll _ -> "RESET ALL";
            case Statement.SetTransaction set ->
                (set.isForSession()
                                ? "SET SESSION CHARACTERISTICS AS TRANSACTION"
                                : "SET TRANSACTION")
                        + TransactionSyntax.unparse(set.modes());
            case Statement.ShowStatus show -> "SHOW " + show + " STATUS";
            case Statement.ShowVariable(Optional<Name> variable) ->
                "SHOW " + variable.map(name -> dotted(name.text())).orElse("ALL");
            case Statement.Prepare prepare -> {
                String types = prepare.types().isEmpty()
                        ? ""
                        : " (" + list(prepare.types(), ExprUnparser::type) + ")";
                yield "PREPARE " + name(prepare.name().text()) + types + " AS "
                        + unparse(prepare.statement());
            }
            case Statement.Execute execute -> {
                String arguments = execute.arguments().isEmpty()
                        ? ""
                        : " (" + list(execute.arguments(), ExprUnparser::unparse) + ")";
                yield "EXECUTE " + name(execute.name().text()) + arguments;
            }
            case Statement.Deallocate deallocate ->
                "DEALLOCATE " + deallocate.name().map(name -> name(name.text())).orElse("ALL");
            case Statement.OnCursor cursor -> CursorSyntax.unparse(cursor);
            case Statement.PoolReset reset -> reset.text();
            case Statement.Maintenance maintenance -> maintenance.name();
            case Statement.CreateExtension(String extension) ->
                "CREATE EXTENSION " + name(extension);
            case Statement.Discard discard -> "DISCARD " + discard;
            case Statement.Explain explain -> {
                String options = explain.options().stream()
                        .map(Enum::name)
                        .collect(Collectors.joining(", "));
                yield "EXPLAIN " + (options.isEmpty() ? "" : "(" + options + ") ")
                        + unparse(explain.statement());
            }
        };
    }

    static String dotted(String path) {
        List<String> parts = List.of(path.split("\\."));
        return parts.stream().map(Unparser::name).reduce((a, b) -> a + "." + b).orElse("");
    }

    static String table(TableName table) {
        return table.parts().stream()
                .map(Unparser::name)
                .reduce((a, b) -> a + "." + b)
                .orElse("");
    }

    /** A schema as it has to be written. {@code public} is a keyword that needs no quotes. */
    public static String schema(String name) {
        return name.equals("public") ? name : name(name);
    }

    static String names(List<Name> names) {
        return "(" + list(names, name -> name(name.text())) + ")";
    }

    static String clause(String keyword, Optional<Expr> expr) {
        return expr.map(value -> keyword + ExprUnparser.unparse(value)).orElse("");
    }

    static <T> String list(List<T> items, Function<T, String> text) {
        StringBuilder joined = new StringBuilder();
        for (T item : items) {
            joined.append(joined.isEmpty() ? "" : ", ").append(text.apply(item));
        }
        return joined.toString();
    }

    /**
     * A name as it has to be written: quoted unless it is a plain lower-case word and no keyword.
     */
    public static String name(String name) {
        return ExprUnparser.isPlainName(name) ? name : "\"" + name.replace("\"", "\"\"") + "\"";
    }
}
