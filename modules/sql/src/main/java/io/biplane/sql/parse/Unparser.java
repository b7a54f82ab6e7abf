package io.biplane.sql.parse;

import io.biplane.base.invariant.InvariantViolation;
import io.biplane.sql.ast.BackupStatement;
import io.biplane.sql.ast.ConnectionStatement;
import io.biplane.sql.ast.ControlStatement;
import io.biplane.sql.ast.CreateSchedule;
import io.biplane.sql.ast.Expr;
import io.biplane.sql.ast.JobStatement;
import io.biplane.sql.ast.ObjectStatement;
import io.biplane.sql.ast.PrivilegeStatement;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Query.TableName;
import io.biplane.sql.ast.RangeStatement;
import io.biplane.sql.ast.ReplicationStatement;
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
        if (statement instanceof Statement.Select select) {
            return QueryUnparser.unparse(select);
        }
        if (statement instanceof Statement.Insert insert) {
            return ChangeUnparser.insert(insert);
        }
        if (statement instanceof Statement.Update update) {
            return ChangeUnparser.update(update);
        }
        if (statement instanceof Statement.Delete delete) {
            return ChangeUnparser.delete(delete);
        }
        if (statement instanceof Statement.WithChanges with) {
            return ChangeUnparser.with(with);
        }
        if (statement instanceof Statement.Schema schema) {
            return schema(schema);
        }
        if (statement instanceof Statement.Session session) {
            return session(session);
        }
        if (statement instanceof BackupStatement backup) {
            return BackupUnparser.unparse(backup);
        }
        if (statement instanceof CreateSchedule create) {
            return ScheduleSyntax.unparse(create);
        }
        if (statement instanceof StatusStatement status) {
            return StatusSyntax.unparse(status);
        }
        if (statement instanceof JobStatement jobs) {
            return jobs.tag() + " " + QueryUnparser.unparse(jobs.ids());
        }
        if (statement instanceof ConnectionStatement connection) {
            return ConnectionSyntax.unparse(connection);
        }
        if (statement instanceof ReplicationStatement replication) {
            return ReplicationUnparser.unparse(replication);
        }
        if (statement instanceof RangeStatement ranges) {
            return RangeUnparser.unparse(ranges);
        }
        return ((ControlStatement) statement).text(QUOTING);
    }

    /** Text of an expression; see {@link ExprUnparser}. */
    public static String unparse(Expr expr) {
        return ExprUnparser.unparse(expr);
    }

    private static String schema(Statement.Schema schema) {
        if (schema instanceof ObjectStatement object) {
            return ObjectUnparser.unparse(object);
        }
        if (schema instanceof PrivilegeStatement privileges) {
            return GrantSyntax.unparse(privileges);
        }
        if (schema instanceof Statement.CreateTable create) {
            List<String> elements = new ArrayList<>();
            create.columns().forEach(column -> elements.add(TableUnparser.column(column)));
            create.constraints().forEach(one -> elements.add(TableUnparser.constraint(one)));
            create.indexes()
                    .forEach(index -> elements.add(
                            (index.isUnique() ? "UNIQUE INDEX" : "INDEX") + index(index)));
            return "CREATE TABLE " + (create.isIfNotExists() ? "IF NOT EXISTS " : "")
                    + table(create.name()) + " (" + String.join(", ", elements) + ")"
                    + (create.ignored().isEmpty() ? "" : " WITH " + names(create.ignored()));
        }
        if (schema instanceof Statement.CreateIndex create) {
            Statement.IndexDefinition index = create.index();
            return (index.isUnique() ? "CREATE UNIQUE INDEX" : "CREATE INDEX")
                    + (create.isIfNotExists() ? " IF NOT EXISTS" : "")
                    + index.name().map(name -> " " + name(name.text())).orElse("")
                    + " ON " + table(create.table()) + columns(index);
        }
        if (schema instanceof TableChange change) {
            return AlterSyntax.unparse(change);
        }
        if (schema instanceof Statement.DropTable drop) {
            return "DROP TABLE " + (drop.isIfExists() ? "IF EXISTS " : "")
                    + list(drop.names(), Unparser::table) + (drop.isCascade() ? " CASCADE" : "");
        }
        if (schema instanceof Statement.ShowCreateTable show) {
            return "SHOW CREATE TABLE " + table(show.name());
        }
        if (schema instanceof Statement.ShowConstraints show) {
            return "SHOW CONSTRAINTS FROM " + table(show.name());
        }
        if (schema instanceof Statement.ShowColumns show) {
            return "SHOW COLUMNS FROM " + table(show.name());
        }
        if (schema instanceof Statement.CreateDatabase create) {
            return "CREATE DATABASE " + (create.isIfNotExists() ? "IF NOT EXISTS " : "")
                    + name(create.name().text());
        }
        if (schema instanceof Statement.DropDatabase drop) {
            return "DROP DATABASE " + (drop.isIfExists() ? "IF EXISTS " : "")
                    + name(drop.name().text())
                    + (drop.behavior() == Statement.DropBehavior.DEFAULT
                            ? ""
                            : " " + drop.behavior());
        }
        if (schema instanceof Statement.ShowTables show) {
            return "SHOW TABLES"
                    + show.from().map(from -> " FROM " + table(from)).orElse("");
        }
        return "SHOW DATABASES";
    }

    private static String index(Statement.IndexDefinition index) {
        return index.name().map(name -> " " + name(name.text())).orElse("") + columns(index);
    }

    static String columns(Statement.IndexDefinition index) {
        return " ("
                + list(
                        index.columns(),
                        column ->
                                name(column.name().text()) + (column.isDescending() ? " DESC" : ""))
                + ")"
                + (index.storing().isEmpty() ? "" : " STORING " + names(index.storing()))
                + clause(" WHERE ", index.where());
    }

    private static String session(Statement.Session session) {
        if (session instanceof Statement.Begin begin) {
            return "BEGIN" + TransactionSyntax.unparse(begin.modes());
        }
        if (session instanceof Statement.Savepoint savepoint) {
            return savepoint.action().text() + " " + name(savepoint.name().text());
        }
        if (session instanceof Statement.Commit) {
            return "COMMIT";
        }
        if (session instanceof Statement.Rollback) {
            return "ROLLBACK";
        }
        if (session instanceof Statement.SetVariable set) {
            String variable = dotted(set.variable().text());
            String value = set.value().map(ExprUnparser::quoted).orElse("DEFAULT");
            return set.value().isEmpty() && !set.isLocal()
                    ? "RESET " + variable
                    : "SET " + (set.isLocal() ? "LOCAL " : "") + variable + " = " + value;
        }
        if (session instanceof Statement.ResetAll) {
            return "RESET ALL";
        }
        if (session instanceof Statement.SetTransaction set) {
            return (set.isForSession()
                            ? "SET SESSION CHARACTERISTICS AS TRANSACTION"
                            : "SET TRANSACTION")
                    + TransactionSyntax.unparse(set.modes());
        }
        if (session instanceof Statement.ShowVariable show) {
            return "SHOW " + show.variable().map(name -> dotted(name.text())).orElse("ALL");
        }
        if (session instanceof Statement.Prepare prepare) {
            String types = prepare.types().isEmpty()
                    ? ""
                    : " (" + list(prepare.types(), ExprUnparser::type) + ")";
            return "PREPARE " + name(prepare.name().text()) + types + " AS "
                    + unparse(prepare.statement());
        }
        if (session instanceof Statement.Execute execute) {
            String arguments = execute.arguments().isEmpty()
                    ? ""
                    : " (" + list(execute.arguments(), ExprUnparser::unparse) + ")";
            return "EXECUTE " + name(execute.name().text()) + arguments;
        }
        if (session instanceof Statement.Deallocate deallocate) {
            return "DEALLOCATE "
                    + deallocate.name().map(name -> name(name.text())).orElse("ALL");
        }
        if (session instanceof Statement.OnCursor cursor) {
            return CursorSyntax.unparse(cursor);
        }
        if (session instanceof Statement.PoolReset reset) {
            return reset.text();
        }
        if (session instanceof Statement.Maintenance maintenance) {
            return maintenance.name();
        }
        if (session instanceof Statement.Discard discard) {
            return "DISCARD " + discard;
        }
        if (session instanceof Statement.Explain explain) {
            String options =
                    explain.options().stream().map(Enum::name).collect(Collectors.joining(", "));
            return "EXPLAIN " + (options.isEmpty() ? "" : "(" + options + ") ")
                    + unparse(explain.statement());
        }
        throw InvariantViolation.noCase(session);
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
