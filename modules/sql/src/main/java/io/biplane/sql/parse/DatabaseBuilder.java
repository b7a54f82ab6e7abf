package io.biplane.sql.parse;

import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.ast.Statement.DropBehavior;
import io.biplane.sql.error.Unsupported;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Builds statements on databases from parse trees. */
@NullMarked
final class DatabaseBuilder {
    private DatabaseBuilder() {}

    static Statement statement(BiplaneSqlParser.DatabaseStatementContext context) {
        if (context.SHOW() != null) {
            return Statement.ShowDatabases.SHOW_DATABASES;
        }
        Name name = Names.name(context.name());
        if (context.USE() != null) {
            return new Statement.SetVariable(
                    new Name("database", name.position()), Optional.of(name.text()), false);
        }
        if (context.CREATE() != null) {
            context.databaseOption().forEach(DatabaseBuilder::check);
            return new Statement.CreateDatabase(
                    context.IF() != null, name, RegionSyntax.options(context.regionOption()));
        }
        return new Statement.DropDatabase(context.IF() != null, name, behavior(context));
    }

    private static DropBehavior behavior(BiplaneSqlParser.DatabaseStatementContext context) {
        if (context.CASCADE() != null) {
            return DropBehavior.CASCADE;
        }
        return context.RESTRICT() != null ? DropBehavior.RESTRICT : DropBehavior.DEFAULT;
    }

    /**
     * Accepts the options that restate a default, as migration tools send them. Source: CockroachDB
     * "CREATE DATABASE".
     */
    private static void check(BiplaneSqlParser.DatabaseOptionContext option) {
        String name = Names.text(option.name()) + (option.LIMIT() != null ? " limit" : "");
        List<String> accepted = switch (name) {
            case "encoding" -> List.of("utf8", "utf-8", "unicode");
            case "template" -> List.of("template0");
            case "lc_collate", "lc_ctype" -> List.of("c", "c.utf-8");
            case "connection limit" -> List.of("-1");
            default -> List.of();
        };
        String value = ControlBuilder.settingText(option.settingValue());
        if (!accepted.contains(value.toLowerCase(Locale.ROOT))) {
            throw Unsupported.DATABASE_OPTION
                    .at(Names.position(option), name.toUpperCase(Locale.ROOT) + " " + value)
                    .toException();
        }
    }
}
