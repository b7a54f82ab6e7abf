package io.biplane.sqlserver.pgwire;

import io.biplane.base.async.Promise;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.protocol.SessionCall;
import io.biplane.sql.session.PreparedStatements;
import io.biplane.sql.session.ResultColumn;
import io.biplane.sql.types.Kind;
import io.biplane.sql.types.Null;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Writes rows of a COPY by INSERTs of many at a time. */
final class CopyRows {
    /** Our choice: a statement's fixed cost is then small beside its rows'. */
    private static final int PARAMETERS_MAX = 512;

    private final ClientSession session;
    private final String table;
    private final List<ResultColumn> columns;
    private long count;

    /** @param table as written */
    CopyRows(ClientSession session, String table, List<ResultColumn> columns) {
        this.session = session;
        this.table = table;
        this.columns = columns;
    }

    long count() {
        return count;
    }

    int rowsPerStatement() {
        return Math.max(1, PARAMETERS_MAX / Math.max(1, columns.size()));
    }

    /** Values of the columns' types; fails with 22P04 and what the types refuse. */
    List<Object> values(List<Optional<String>> row, CopyReader reader) {
        if (row.size() > columns.size()) {
            throw reader.wrong("extra data after last expected column");
        }
        List<Object> values = new ArrayList<>(row.size());
        for (int i = 0; i < columns.size(); i++) {
            if (i >= row.size()) {
                throw reader.wrong("missing data for column \"" + columns.get(i).name() + "\"");
            }
            values.add(value(columns.get(i).type().kind(), row.get(i), reader));
        }
        return values;
    }

    private Object value(Kind kind, Optional<String> text, CopyReader reader) {
        try {
            return text.map(written -> kind.parse(written, session.style())).orElse(Null.NULL);
        } catch (SqlException wrong) {
            throw reader.at(wrong.error()).toException();
        }
    }

    /** Inserts rows; what went wrong, if something did. */
    Promise<Optional<SqlError>> insert(List<List<Object>> rows) {
        if (rows.isEmpty()) {
            return Promise.ready(Optional.empty());
        }
        return session.call(new SessionCall.Prepare("", statement(rows.size()), List.of()))
                .flatMap(reply -> reply.result().error().isPresent()
                        ? Promise.ready(reply.result().error())
                        : run(reply.prepared().orElseThrow(), rows));
    }

    private Promise<Optional<SqlError>> run(
            PreparedStatements.Prepared statement, List<List<Object>> rows) {
        List<Object> values = new ArrayList<>();
        rows.forEach(values::addAll);
        return session.call(new SessionCall.RunPrepared(statement, values)).map(reply -> {
            Optional<SqlError> error = reply.result().error();
            count += error.isPresent() ? 0 : rows.size();
            return error;
        });
    }

    private String statement(int rowCount) {
        StringBuilder text = new StringBuilder("INSERT INTO ").append(table).append(" (");
        text.append(columns.stream()
                .map(column -> '"' + column.name().replace("\"", "\"\"") + '"')
                .collect(Collectors.joining(", ")));
        text.append(") VALUES ");
        int parameter = 0;
        for (int row = 0; row < rowCount; row++) {
            text.append(row == 0 ? "(" : ", (");
            for (int i = 0; i < columns.size(); i++) {
                parameter++;
                text.append(i == 0 ? "$" : ", $").append(parameter);
            }
            text.append(')');
        }
        return text.toString();
    }

    /** The client gave up. */
    static SqlException canceled(String reason) {
        return new SqlException(SqlState.QUERY_CANCELED, "COPY from stdin failed: " + reason);
    }
}
