package io.biplane.sql.session;

import io.biplane.sql.ast.Query.Name;
import io.biplane.sql.ast.Statement;
import io.biplane.sql.error.SqlError;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.parse.ParsedStatement;
import io.biplane.sql.parse.SqlParser;
import io.biplane.sql.parse.Unparser;
import io.biplane.sql.pgcatalog.SessionFacts;
import io.biplane.sql.types.SqlType;
import io.biplane.sql.typing.TypeNames;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** The prepared statements of one session, by name; the empty name is the unnamed statement. */
public final class PreparedStatements {
    /**
     * A statement that was parsed and not yet run. Its plan is in the tenant server's cache; here
     * is only what finds it.
     *
     * @param declared types of the first placeholders, as the client declared them
     */
    public record Prepared(
            String sql,
            ParsedStatement parsed,
            List<SqlType> declared,
            StatementDescription description) {
        /** A statement sent without preparation. */
        static Prepared direct(String sql, ParsedStatement parsed) {
            return new Prepared(sql, parsed, List.of(), StatementDescription.EMPTY);
        }

        Prepared with(StatementDescription newDescription) {
            return new Prepared(sql, parsed, declared, newDescription);
        }

        /** The types in which parameters are sent: as they are declared, or else inferred. */
        public List<SqlType> sentTypes() {
            List<SqlType> types = new ArrayList<>(description.parameterTypes());
            for (int i = 0; i < Math.min(types.size(), declared.size()); i++) {
                if (!declared.get(i).equals(SqlType.UNKNOWN)) {
                    types.set(i, declared.get(i).base());
                }
            }
            return types;
        }

        /** Whether it is ROLLBACK TO, which runs in an aborted transaction. */
        boolean isRollbackTo() {
            return parsed.statement() instanceof Statement.Savepoint savepoint
                    && savepoint.action() == Statement.SavepointAction.ROLL_BACK;
        }

        /** Whether it ends a transaction, and so runs in an aborted one, too. */
        boolean isTransactionEnd() {
            return parsed.statement() instanceof Statement.Commit
                    || parsed.statement() instanceof Statement.Rollback;
        }
    }

    private final LinkedHashMap<String, Prepared> byName = new LinkedHashMap<>();

    /** Texts that a protocol carries out itself, such as a COPY, by names that no other has. */
    private final TreeMap<String, String> reserved = new TreeMap<>();

    PreparedStatements() {}

    /** Refuses a name that is taken; the unnamed statement may be replaced. */
    void checkFree(Name name) {
        if (!name.text().isEmpty() && isTaken(name.text())) {
            throw new SqlException(
                    SqlState.DUPLICATE_PREPARED_STATEMENT,
                    "prepared statement \"" + name.text() + "\" already exists",
                    name.position());
        }
    }

    private boolean isTaken(String name) {
        return byName.containsKey(name) || reserved.containsKey(name);
    }

    void reserve(String name, String sql) {
        checkFree(new Name(name, 0));
        reserved.put(name, sql);
    }

    List<String> reservedNames() {
        return List.copyOf(reserved.keySet());
    }

    void add(String name, Prepared prepared) {
        byName.put(name, prepared);
    }

    Prepared find(String name, int position) {
        Prepared prepared = byName.get(name);
        if (prepared == null) {
            throw reserved.containsKey(name) ? notExecutable(position) : unknown(name, position);
        }
        return prepared;
    }

    Optional<Prepared> known(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** Those with a name, in its order. */
    List<SessionFacts.Prepared> described() {
        TreeMap<String, SessionFacts.Prepared> all = new TreeMap<>();
        reserved.forEach(
                (name, sql) -> all.put(name, new SessionFacts.Prepared(name, sql, List.of())));
        byName.forEach((name, statement) -> {
            if (!name.isEmpty()) {
                List<Long> types = statement.description().parameterTypes().stream()
                        .map(type -> (long) type.kind().oid())
                        .toList();
                all.put(name, new SessionFacts.Prepared(name, statement.sql(), types));
            }
        });
        return List.copyOf(all.values());
    }

    void remove(String name) {
        byName.remove(name);
        reserved.remove(name);
    }

    /** Runs DEALLOCATE; the command tag. */
    String deallocate(Statement.Deallocate statement) {
        if (statement.name().isEmpty()) {
            byName.clear();
            reserved.clear();
            return "DEALLOCATE ALL";
        }
        Name name = statement.name().get();
        if (!isTaken(name.text())) {
            throw unknown(name.text(), name.position());
        }
        remove(name.text());
        return "DEALLOCATE";
    }

    /** The statement within PREPARE, as if it had been sent alone in canonical text. */
    static Prepared inner(Statement.Prepare prepare) {
        List<SqlType> types = new ArrayList<>(prepare.types().size());
        prepare.types().forEach(type -> types.add(TypeNames.resolve(type)));
        String sql = Unparser.unparse(prepare.statement());
        return new Prepared(sql, SqlParser.parse(sql), types, StatementDescription.EMPTY);
    }

    private static SqlException notExecutable(int position) {
        return SqlError.unsupported(
                        "EXECUTE of a COPY or of an empty statement",
                        "Send the messages Bind and Execute.",
                        position)
                .toException();
    }

    private static SqlException unknown(String name, int position) {
        return new SqlException(
                SqlState.INVALID_STATEMENT_NAME,
                "prepared statement \"" + name + "\" does not exist",
                position);
    }
}
