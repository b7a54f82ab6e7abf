package io.biplane.sql.parse;

import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.Unsupported;

import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.tree.ErrorNode;
import org.antlr.v4.runtime.tree.IterativeParseTreeWalker;
import org.antlr.v4.runtime.tree.ParseTree;
import org.antlr.v4.runtime.tree.ParseTreeListener;
import org.antlr.v4.runtime.tree.TerminalNode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;

/**
 * Rules of the grammar that no builder reads, and functions of features that are left out. A
 * statement that uses one is answered with 0A000.
 */
@NullMarked
final class RefusedClauses implements ParseTreeListener {
    private static final List<String> FULL_TEXT = List.of(
            "to_tsvector",
            "to_tsquery",
            "plainto_tsquery",
            "phraseto_tsquery",
            "websearch_to_tsquery",
            "ts_rank",
            "ts_parse");

    private RefusedClauses() {}

    static void check(ParseTree tree) {
        new IterativeParseTreeWalker().walk(new RefusedClauses(), tree);
    }

    private static @Nullable String feature(int rule) {
        return switch (rule) {
            // Tables
            // Schema changes
            // Expressions
            // Backups and roles
            case BiplaneSqlParser.RULE_backupDetail -> "this form of SHOW BACKUP";
            case BiplaneSqlParser.RULE_connectionTarget -> "a privilege on an external connection";
            // Queries and sessions
            case BiplaneSqlParser.RULE_columnCollation -> "a collation";
            default -> null;
        };
    }

    private static @Nullable Unsupported ofFunction(String name) {
        return switch (name) {
            case "rehome_row" -> Unsupported.REHOMING;
            case String _ when FULL_TEXT.contains(name) -> Unsupported.FULL_TEXT;
            case String _ when name.startsWith("jsonb_path_") -> Unsupported.JSON_PATH;
            case String _
            when name.startsWith("st_") || name.startsWith("postgis_") -> Unsupported.SPATIAL;
            default -> null;
        };
    }

    @Override
    public void enterEveryRule(ParserRuleContext context) {
        if (context instanceof BiplaneSqlParser.FunctionNameContext) {
            String name = context.getStop().getText().toLowerCase(Locale.ROOT);
            Unsupported refusal = ofFunction(name);
            if (refusal != null) {
                throw refusal.at(Names.position(context)).toException();
            }
        }
        String feature = feature(context.getRuleIndex());
        if (feature != null) {
            throw SqlError.unsupported(
                            feature,
                            "Leave it out: docs/reference/sql.md lists the supported SQL.",
                            Names.position(context))
                    .toException();
        }
    }

    @Override
    public void exitEveryRule(ParserRuleContext context) {}

    @Override
    public void visitTerminal(TerminalNode node) {}

    @Override
    public void visitErrorNode(ErrorNode node) {}
}
