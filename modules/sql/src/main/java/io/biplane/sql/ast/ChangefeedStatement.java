package io.biplane.sql.ast;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** A statement on changefeeds. Its handler checks the privileges, which are those of tables. */
@NullMarked
public sealed interface ChangefeedStatement extends RecoveryStatement {
    @Override
    default boolean isForAnyUser() {
        return true;
    }

    /** Whether a sink or an option's value is one such as {@code $1}, as no valid text is. */
    static boolean isPlaceholder(String text) {
        return text.matches("\\$[1-9][0-9]{0,3}");
    }

    /**
     * {@code CREATE CHANGEFEED}.
     *
     * @param tables the one that the query reads, if there is a query
     * @param sink empty for a feed that streams to the client
     * @param options by name; the value is empty if none was written
     */
    record Create(
            List<Query.TableName> tables,
            Optional<String> sink,
            SortedMap<String, String> options,
            Optional<Statement.Select> query)
            implements ChangefeedStatement {
        @Override
        public String tag() {
            return "CREATE CHANGEFEED";
        }

        @Override
        public boolean isChange() {
            return sink.isPresent();
        }
    }

    /** {@code SHOW CHANGEFEED JOB id}; without an id, {@code SHOW CHANGEFEED JOBS}. */
    record Show(Optional<Expr> id) implements ChangefeedStatement {
        @Override
        public String tag() {
            return "SHOW CHANGEFEED JOBS";
        }

        @Override
        public boolean isChange() {
            return false;
        }
    }
}
