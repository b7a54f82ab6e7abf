package io.biplane.testbed.client;

import io.biplane.sql.parse.Unparser;
import io.biplane.sql.session.StatementResult;
import io.biplane.testbed.workload.ScriptState;
import io.biplane.testbed.workload.Step;

import org.jspecify.annotations.NullMarked;

/**
 * Selects a load's database ahead of an operation. If that fails, so does the operation.
 *
 * @param onSuccess notes that the session has the database
 */
@NullMarked
public record UseDatabase(Step.Statement first, Runnable onSuccess) implements ScriptState {
    /** The statement that selects a database. */
    public static String sql(String database) {
        return "SET database = " + Unparser.name(database);
    }

    @Override
    public Step after(StatementResult result, boolean hasTime) {
        if (result.error().isPresent()) {
            return new Step.Failure(
                    result.error().get().code() + " " + result.error().get().message(), false);
        }
        onSuccess.run();
        return first;
    }

    @Override
    public boolean hadNoEffect(boolean neverBegan) {
        return true;
    }

    @Override
    public int retries() {
        return 0;
    }
}
