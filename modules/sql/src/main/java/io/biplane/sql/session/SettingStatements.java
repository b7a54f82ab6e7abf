package io.biplane.sql.session;

import io.biplane.sql.ast.Isolation;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.exec.TxnPriority;
import io.biplane.sql.exec.WorkCounters;
import io.biplane.sql.privilege.Principal;
import io.biplane.sql.scalar.SessionInfo;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.variable.SessionVariables;
import io.biplane.sql.variable.SessionVariables.Scope;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Runs SET, RESET and SHOW in all their forms, and ends SET LOCAL with its transaction. Source:
 * PostgreSQL 15 manual, pages SET and SET TRANSACTION.
 */
final class SettingStatements {
    private final SessionVariables variables;
    private final TransactionScope transaction;
    private final SessionEnvironment environment;

    /** Of the session's own user, as of its last SET ROLE. */
    private boolean isUserAdmin;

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

    /** The placeholders of a SET are text, unless the client has declared them. */
    static List<SqlType> parameterTypes(PreparedStatements.Prepared set) {
        return parameterTypes(set, SqlType.STRING);
    }

    static List<SqlType> parameterTypes(PreparedStatements.Prepared prepared, SqlType undeclared) {
        List<SqlType> declared = prepared.declared();
        return IntStream.range(0, Math.max(prepared.parsed().placeholderCount(), declared.size()))
                .mapToObj(i -> i < declared.size() && declared.get(i).kind() != Kind.UNKNOWN
                        ? declared.get(i)
                        : undeclared)
                .toList();
    }

    static Statement.SetVariable withValue(
            Statement.SetFromParameter set,
            PreparedStatements.Prepared prepared,
            List<?> parameters) {
        List<SqlType> types = parameterTypes(prepared);
        Object value =
                ParameterValues.convert(parameters, types, SessionInfo.NONE)[set.number() - 1];
        if (value == Null.NULL) {
            throw new SqlException(
                    SqlState.INVALID_PARAMETER_VALUE,
                    "parameter \"" + set.variable().text() + "\" cannot be set to NULL",
                    set.variable().position());
        }
        return new Statement.SetVariable(
                set.variable(),
                Optional.of(types.get(set.number() - 1).kind().toText(value)),
                set.isLocal());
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

    /** The statement, if it is SET ROLE or RESET ROLE. */
    static Optional<Statement.SetVariable> ofRole(Statement statement) {
        return statement instanceof Statement.SetVariable set
                        && set.variable().text().equalsIgnoreCase(SessionVariables.ROLE)
                ? Optional.of(set)
                : Optional.empty();
    }

    /** SET ROLE. Admins may take any role but root, and others those that they belong to. */
    StatementResult setRole(
            Statement.SetVariable set, Map<String, Principal> users, WorkCounters work) {
        String own = variables.value("session_user");
        String role = set.value().orElse(SessionVariables.NO_ROLE).toLowerCase(Locale.ROOT);
        if (role.equals(SessionVariables.NO_ROLE)) {
            resetRole(set.isLocal());
            return StatementResult.done(
                    set.value().isEmpty() && !set.isLocal() ? "RESET" : "SET", work);
        }
        Principal user =
                Optional.ofNullable(users.get(own)).orElseThrow(() -> Principal.unknown(own));
        Principal target =
                Optional.ofNullable(users.get(role)).orElseThrow(() -> Principal.unknown(role));
        if (role.equals(Principal.ROOT.name())
                ? !own.equals(role)
                : !user.isAdmin() && !user.inherits(role)) {
            throw new SqlException(
                    SqlState.INSUFFICIENT_PRIVILEGE,
                    "permission denied to set role \"" + role + "\"",
                    set.variable().position());
        }
        isUserAdmin = user.isAdmin();
        variables.setRole(role, target.isAdmin(), scope(set.isLocal()));
        return StatementResult.done("SET", work);
    }

    void resetRole(boolean isLocal) {
        if (!variables.value(SessionVariables.ROLE).equals(SessionVariables.NO_ROLE)) {
            variables.setRole(SessionVariables.NO_ROLE, isUserAdmin, scope(isLocal));
        }
    }

    /** As {@code set_config} does. */
    void setAmidStatement(Name variable, String value, boolean isLocal) {
        set(variable, value, scope(isLocal));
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
        variables.transactionIs(status());
        if (transaction.open().isPresent()) {
            variables.transactionRunsAt(transaction.isolation(), transaction.priority());
        } else {
            variables.transactionRunsAt(defaultIsolation(), variables.priority());
        }
    }

    private static Scope scope(boolean isLocal) {
        return isLocal ? Scope.TRANSACTION : Scope.SESSION;
    }

    /** To be called behind each statement of the session. */
    void statementEnded() {
        if (transaction.open().isPresent()) {
            variables.transactionIsReadOnly(transaction.open().get().isReadOnly());
            return;
        }
        if (transaction.state() == SessionState.IDLE) {
            variables.transactionEnded();
        }
        variables.transactionIsReadOnly(variables.isReadOnly());
    }

    static StatementResult show(
            Statement.ShowVariable show, SessionVariables variables, WorkCounters work) {
        if (show.variable().isEmpty()) {
            List<Row> rows = new ArrayList<>();
            variables.described().forEach(one -> rows.add(Row.of(one.name(), one.value())));
            return result(List.of("variable", "value"), rows, work);
        }
        Name name = show.variable().get();
        String value = variables.value(name);
        return result(List.of(name.text().toLowerCase(Locale.ROOT)), List.of(Row.of(value)), work);
    }

    StatementResult show(Statement.ShowStatus show, WorkCounters work) {
        if (show == Statement.ShowStatus.TRANSACTION) {
            return result(List.of("TRANSACTION STATUS"), List.of(Row.of(status())), work);
        }
        List<Object[]> rows = new ArrayList<>();
        transaction
                .savepoints()
                .forEach(saved -> rows.add(new Object[] {saved.name(), rows.isEmpty()}));
        return StatementResult.rows(
                List.of(
                        new ResultColumn("savepoint_name", SqlType.STRING),
                        new ResultColumn("is_initial_savepoint", SqlType.BOOL)),
                rows,
                "SHOW",
                work);
    }

    private String status() {
        return switch (transaction.state()) {
            case IDLE, CLOSED -> "NoTxn";
            case ABORTED -> "Aborted";
            case IN_TRANSACTION ->
                transaction.isOfBatch()
                        ? "NoTxn"
                        : transaction.isCommitted() ? "CommitWait" : "Open";
        };
    }

    private static StatementResult result(List<String> names, List<Row> rows, WorkCounters work) {
        List<ResultColumn> columns = new ArrayList<>();
        names.forEach(name -> columns.add(new ResultColumn(name, SqlType.STRING)));
        work.addRowsReturned(rows.size());
        return new StatementResult(columns, rows, "SHOW", Optional.empty(), work);
    }
}
