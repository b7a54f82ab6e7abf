package io.biplane.sql.session;

import io.biplane.base.async.Promise;
import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.catalog.DatabaseDescriptor;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.variable.SessionDefaults;
import io.biplane.sql.variable.SessionVariables;

import org.jspecify.annotations.NullMarked;

import java.util.TreeSet;
import java.util.function.Function;

/**
 * Applies the {@link SessionDefaults} of a session's user. Those for one database wait for the
 * session's first call, by which the client has chosen its database.
 */
@NullMarked
final class LoginDefaults {
    private final SessionVariables variables;
    private final TreeSet<String> setByClient = new TreeSet<>();
    private SessionDefaults pending = SessionDefaults.NONE;

    LoginDefaults(SessionVariables variables) {
        this.variables = variables;
    }

    void begin(SessionDefaults defaults) {
        apply(defaults, SessionDefaults.ANY_DATABASE);
        if (defaults.entries().stream()
                .anyMatch(entry -> entry.databaseId() != SessionDefaults.ANY_DATABASE)) {
            pending = defaults;
        }
    }

    /** A start-up option overrides every default. */
    void onOption(String variable) {
        if (isPending()) {
            setByClient.add(variable);
        }
    }

    boolean isPending() {
        return !pending.entries().isEmpty();
    }

    Promise<?> finish(Function<Name, Promise<DatabaseDescriptor>> databases) {
        return databases
                .apply(new Name(variables.database(), 0))
                .map(DatabaseDescriptor::id)
                .recover(
                        SqlError.class,
                        error -> error.state() == SqlState.INVALID_CATALOG_NAME
                                ? Promise.ready(SessionDefaults.ANY_DATABASE)
                                : Promise.failed(error))
                .then(id -> {
                    apply(pending, id);
                    pending = SessionDefaults.NONE;
                });
    }

    private void apply(SessionDefaults defaults, long databaseId) {
        for (SessionDefaults.Entry entry : defaults.entries()) {
            if ((entry.databaseId() == SessionDefaults.ANY_DATABASE
                            || entry.databaseId() == databaseId)
                    && !setByClient.contains(entry.variable())) {
                variables.setDefault(new Name(entry.variable(), 0), entry.value());
            }
        }
    }
}
