package io.biplane.sql.parse;

import io.biplane.sql.ast.Expr;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import org.antlr.v4.runtime.ParserRuleContext;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;

/** {@code AS OF SYSTEM TIME} from its parse tree, with the rules on where it may stand. */
@NullMarked
final class AsOfClauses {
    private AsOfClauses() {}

    static Expr time(BiplaneSqlParser.AsOfClauseContext clause, ExprBuilder exprs) {
        RangeBuilder.expect("system", clause.system);
        int placeholders = exprs.placeholderCount();
        Expr time = exprs.expr(clause.expr());
        if (time instanceof Expr.Placeholder || exprs.placeholderCount() > placeholders) {
            throw SqlError.unsupported(
                            "a placeholder in AS OF SYSTEM TIME",
                            "Write the time into the statement: AS OF SYSTEM TIME '-10s'.",
                            Names.position(clause.expr()))
                    .toException();
        }
        return time;
    }

    /** The clause of a SELECT. One within a statement has to repeat that of the whole statement. */
    static Optional<Expr> of(BiplaneSqlParser.QueryPrimaryContext block, ExprBuilder exprs) {
        BiplaneSqlParser.AsOfClauseContext clause = block.asOfClause();
        if (clause == null) {
            return Optional.empty();
        }
        Expr time = time(clause, exprs);
        ParserRuleContext statement = block;
        while (!(statement instanceof BiplaneSqlParser.StatementContext)
                || statement.getParent() instanceof BiplaneSqlParser.CommonTableContext
                || statement.getParent() instanceof BiplaneSqlParser.TablePrimaryContext) {
            statement = statement.getParent();
        }
        BiplaneSqlParser.AsOfClauseContext outermost = outermost(
                        ((BiplaneSqlParser.StatementContext) statement).select())
                .orElseThrow(() -> syntax(
                                "AS OF SYSTEM TIME must be provided on a top-level statement",
                                clause)
                        .hint("Put it after the outermost FROM, or use BEGIN AS OF SYSTEM TIME.")
                        .toException());
        if (!outermost.expr().getText().equals(clause.expr().getText())) {
            throw new SqlException(
                    SqlState.FEATURE_NOT_SUPPORTED,
                    "cannot specify AS OF SYSTEM TIME with different timestamps",
                    Names.position(clause));
        }
        return Optional.of(time);
    }

    private static Optional<BiplaneSqlParser.AsOfClauseContext> outermost(
            BiplaneSqlParser.@Nullable SelectContext select) {
        if (select == null
                || select.unionArms().intersectArms().size() > 1
                || select.unionArms().intersectArms(0).queryPrimary().size() > 1) {
            return Optional.empty();
        }
        BiplaneSqlParser.QueryPrimaryContext only =
                select.unionArms().intersectArms(0).queryPrimary(0);
        return Optional.ofNullable(only.asOfClause()).or(() -> outermost(only.select()));
    }

    /** The clause among the modes of BEGIN or SET TRANSACTION. */
    static Optional<Expr> of(
            List<BiplaneSqlParser.TransactionModeContext> modes, ExprBuilder exprs) {
        Optional<Expr> time = Optional.empty();
        for (BiplaneSqlParser.TransactionModeContext mode : modes) {
            if (mode.asOfClause() == null) {
                continue;
            }
            if (time.isPresent()) {
                throw syntax("AS OF SYSTEM TIME specified multiple times", mode).toException();
            }
            if (modes.stream().anyMatch(other -> other.WRITE() != null)) {
                throw syntax("AS OF SYSTEM TIME specified with READ WRITE mode", mode)
                        .toException();
            }
            if (mode.getParent() instanceof BiplaneSqlParser.SessionSettingContext set
                    && set.CHARACTERISTICS() != null) {
                throw SqlError.unsupported(
                                "AS OF SYSTEM TIME for a whole session",
                                "Use BEGIN AS OF SYSTEM TIME.",
                                Names.position(mode))
                        .toException();
            }
            time = Optional.of(time(mode.asOfClause(), exprs));
        }
        return time;
    }

    private static SqlError syntax(String message, ParserRuleContext at) {
        return SqlError.of(SqlState.SYNTAX_ERROR, message).at(Names.position(at));
    }
}
