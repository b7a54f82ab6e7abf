package io.biplane.sql.session;

import io.biplane.sql.ast.Isolation;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.exec.TxnPriority;
import io.biplane.sql.exec.WorkCounters;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.variable.SessionVariables;
import io.biplane.sql.variable.SessionVariables.Scope;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Runs SET, RESET and SHOW in all their forms, and lets a transaction's end decide on what it has
 * set. Source: PostgreSQL 15 manual, pages SET and SET TRANSACTION.
 */
final class SettingStatements {
    private final SessionVariables variables;
    private final TransactionScope transaction;
    private final SessionEnvironment environment;

    SettingStatements(
            SessionVariables variables,
            TransactionScope transaction,
            SessionEnvironment environment) {
        this.environment = environment;
        this.variables = variables;
        this.transaction = transaction;
    }

    /** The database that a USE or SET database names. */
    static Optional<Name> chosenDatabase(Statement statement) {
        return statement instanceof Statement.SetVariable set
                        && set.variable()
                                .text()
                                .toLowerCase(Locale.ROOT)
                                .equals(SessionVariables.DATABASE)
                ? set.value().map(name -> new Name(name, set.variable().position()))
                : Optional.empty();
    }

    StatementResult set(Statement.Setting statement, WorkCounters work) {
        switch (statement) {
            case Statement.ResetAll _ -> variables.resetAll(scope(false));
            case Statement.SetTransaction set when set.isForSession() -> setDefaults(set.modes());
            case Statement.SetTransaction set -> setModes(set.modes(), set.position());
            case Statement.SetVariable set
            when set.value().isPresent() ->
                set(set.variable(), set.value().get(), scope(set.isLocal()));
            case Statement.SetVariable set -> variables.reset(set.variable(), scope(set.isLocal()));
        }
        boolean isReset = switch (statement) {
            case Statement.ResetAll _ -> true;
            case Statement.SetTransaction _ -> false;
            case Statement.SetVariable set -> set.value().isEmpty() && !set.isLocal();
        };
        return StatementResult.done(isReset ? "RESET" : "SET", work);
    }

    /** As {@code set_config} does: the rest of its statement may still fail, and undo it. */
    void setAmidStatement(Name variable, String value, boolean isLocal) {
        set(variable, value, isLocal ? Scope.TRANSACTION : Scope.SESSION_IN_TRANSACTION);
    }

    private void set(Name variable, String value, Scope scope) {
        variables.set(variable, value, scope);
        String name = variable.text().toLowerCase(Locale.ROOT);
        if (name.equals(SessionVariables.TRANSACTION_READ_ONLY)) {
            transaction.setReadOnly(variables.isOn(name), variable.position());
        } else if (name.equals(SessionVariables.TRANSACTION_ISOLATION)) {
            transaction.setIsolation(
                    allowed(Isolation.named(variables.value(name)).orElseThrow()),
                    variable.position());
        } else if (name.equals(SessionVariables.TRANSACTION_PRIORITY)) {
            transaction.setPriority(
                    TxnPriority.valueOf(value.toUpperCase(Locale.ROOT)), variable.position());
        }
    }

    /** Applies the modes of BEGIN or SET TRANSACTION, except its time. */
    void setModes(Statement.TransactionModes modes, int position) {
        modes.isolation().ifPresent(level -> transaction.setIsolation(allowed(level), position));
        modes.priority().ifPresent(priority -> transaction.setPriority(priority, position));
        modes.isReadOnly().ifPresent(isReadOnly -> transaction.setReadOnly(isReadOnly, position));
    }

    private void setDefaults(Statement.TransactionModes modes) {
        modes.isolation().ifPresent(level -> setDefault("isolation", level.text()));
        modes.priority().ifPresent(priority -> setDefault("priority", priority.text()));
        modes.isReadOnly().ifPresent(isReadOnly -> setDefault("read_only", isReadOnly.toString()));
    }

    private void setDefault(String mode, String value) {
        set(new Name("default_transaction_" + mode, 0), value, scope(false));
    }

    /** The level at which a transaction runs that names none. */
    Isolation defaultIsolation() {
        return allowed(variables.isolation());
    }

    private Isolation allowed(Isolation level) {
        return level == Isolation.READ_COMMITTED && environment.allowsReadCommitted()
                ? level
                : Isolation.SERIALIZABLE;
    }

    /** To be called before each statement of the session. */
    void statementBegins() {
        if (transaction.open().isPresent()) {
            variables.transactionRunsAt(transaction.isolation(), transaction.priority());
        } else {
            variables.transactionRunsAt(defaultIsolation(), variables.priority());
        }
    }

    private Scope scope(boolean isLocal) {
        if (isLocal) {
            return Scope.TRANSACTION;
        }
        return transaction.open().isPresent() ? Scope.SESSION_IN_TRANSACTION : Scope.SESSION;
    }

    /** To be called behind each statement of the session. */
    void statementEnded(StatementResult result) {
        if (transaction.open().isPresent()) {
            variables.transactionIsReadOnly(transaction.open().get().isReadOnly());
            return;
        }
        variables.transactionIsReadOnly(variables.isReadOnly());
        if (transaction.state() == SessionState.IDLE) {
            variables.transactionEnded(
                    result.isSuccess() && !result.commandTag().equals("ROLLBACK"));
        }
    }

    static StatementResult show(
            Statement.ShowVariable show, SessionVariables variables, WorkCounters work) {
        if (show.variable().isEmpty()) {
            List<Row> rows = new ArrayList<>();
            variables.all().forEach((name, value) -> rows.add(Row.of(name, value)));
            return result(List.of("variable", "value"), rows, work);
        }
        Name name = show.variable().get();
        String value = variables.value(name);
        return result(List.of(name.text().toLowerCase(Locale.ROOT)), List.of(Row.of(value)), work);
    }

    private static StatementResult result(List<String> names, List<Row> rows, WorkCounters work) {
        List<ResultColumn> columns = new ArrayList<>();
        names.forEach(name -> columns.add(new ResultColumn(name, SqlType.STRING)));
        work.addRowsReturned(rows.size());
        return new StatementResult(columns, rows, "SHOW", Optional.empty(), work);
    }
}
