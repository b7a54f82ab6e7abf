package io.biplane.sql.parse;

import io.biplane.sql.ast.Isolation;
import io.biplane.sql.ast.Query;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.ast.Statement.SavepointAction;
import io.biplane.sql.ast.Statement.TransactionModes;
import io.biplane.sql.exec.RowLock;
import io.biplane.sql.exec.TxnPriority;

import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.ParseTree;
import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** Parses and prints transaction statements, their modes, and locking clauses. */
@NullMarked
final class TransactionSyntax {
    private TransactionSyntax() {}

    static Statement statement(BiplaneSqlParser.TransactionContext context, ExprBuilder exprs) {
        if (context.name() != null) {
            SavepointAction action = context.ROLLBACK() != null
                    ? SavepointAction.ROLL_BACK
                    : context.RELEASE() != null ? SavepointAction.RELEASE : SavepointAction.CREATE;
            return new Statement.Savepoint(action, Names.name(context.name()));
        }
        if (context.COMMIT() != null || context.END() != null) {
            return Statement.Commit.COMMIT;
        }
        if (context.ROLLBACK() != null || context.ABORT() != null) {
            return Statement.Rollback.ROLLBACK;
        }
        return new Statement.Begin(modes(context.transactionMode(), exprs));
    }

    /** Of two modes of one kind the later one counts, as in PostgreSQL. */
    static TransactionModes modes(
            List<BiplaneSqlParser.TransactionModeContext> modes, ExprBuilder exprs) {
        Optional<Isolation> isolation = Optional.empty();
        Optional<TxnPriority> priority = Optional.empty();
        Optional<Boolean> isReadOnly = Optional.empty();
        for (BiplaneSqlParser.TransactionModeContext mode : modes) {
            if (mode.ONLY() != null || mode.WRITE() != null) {
                isReadOnly = Optional.of(mode.ONLY() != null);
            } else if (mode.PRIORITY() != null) {
                priority = Optional.of(
                        TxnPriority.valueOf(mode.getStop().getText().toUpperCase(Locale.ROOT)));
            } else if (mode.ISOLATION() != null) {
                String name = mode.children.stream()
                        .skip(2)
                        .map(ParseTree::getText)
                        .collect(Collectors.joining(" "));
                isolation = Optional.of(Isolation.named(name.toLowerCase(Locale.ROOT))
                        .orElseThrow(() -> SqlParser.syntaxError(mode.getStop())));
            }
        }
        return new TransactionModes(isolation, priority, isReadOnly, AsOfClauses.of(modes, exprs));
    }

    /** The modes, each with a space before it. */
    static String unparse(TransactionModes modes) {
        return modes.isolation()
                        .map(level -> " ISOLATION LEVEL " + level.text().toUpperCase(Locale.ROOT))
                        .orElse("")
                + modes.priority().map(priority -> " PRIORITY " + priority).orElse("")
                + modes.isReadOnly()
                        .map(is -> is ? " READ ONLY" : " READ WRITE")
                        .orElse("")
                + Unparser.clause(" AS OF SYSTEM TIME ", modes.asOf());
    }

    /** As in CockroachDB, NO KEY UPDATE locks like UPDATE, and KEY SHARE like SHARE. */
    static Query.Locking locking(BiplaneSqlParser.LockingClauseContext context) {
        if (context.no != null) {
            expect("no", context.no.getStart());
        }
        RowLock.Wait policy = RowLock.Wait.BLOCK;
        if (context.locked != null) {
            expect("skip", context.policy);
            expect("locked", context.locked);
            policy = RowLock.Wait.SKIP_LOCKED;
        } else if (context.policy != null) {
            expect("nowait", context.policy);
            policy = RowLock.Wait.NOWAIT;
        }
        RowLock.Strength strength =
                context.UPDATE() != null ? RowLock.Strength.EXCLUSIVE : RowLock.Strength.SHARED;
        return new Query.Locking(
                new RowLock(strength, policy),
                Names.names(context.tables),
                Names.position(context));
    }

    private static void expect(String word, Token token) {
        if (!token.getText().equalsIgnoreCase(word)) {
            throw SqlParser.syntaxError(token);
        }
    }

    static String unparse(Query.Locking locking) {
        String tables = locking.tables().isEmpty()
                ? ""
                : " OF " + Unparser.list(locking.tables(), table -> Unparser.name(table.text()));
        return locking.lock().clause() + tables + locking.lock().policyClause();
    }
}
