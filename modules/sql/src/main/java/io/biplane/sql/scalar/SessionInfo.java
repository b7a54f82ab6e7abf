package io.biplane.sql.scalar;

import io.biplane.base.random.SimRandom;
import io.biplane.sql.catalog.TableDescriptor;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.style.CatalogNames;
import io.biplane.sql.types.style.TextSettings;
import io.biplane.sql.types.style.TextStyle;

import java.util.List;
import java.util.Optional;

/**
 * What a statement asks of the session that runs it, beside its own rows: the session's variables,
 * its user, and the virtual cluster's catalog.
 */
public interface SessionInfo {
    /** Away from any session: constants, and the parts of plans that run at other instances. */
    SessionInfo NONE = new NoSession(TextStyle.DEFAULT);

    /** What constants are computed with in a session that has these settings. */
    static SessionInfo ofConstants(TextSettings settings) {
        return settings.equals(TextSettings.DEFAULT)
                ? NONE
                : new NoSession(new TextStyle(settings, CatalogNames.NONE));
    }

    /** Knows how text is written, and nothing else. */
    record NoSession(TextStyle style) implements SessionInfo {
        @Override
        public Object call(String function, Object[] arguments) {
            throw outside(function);
        }

        @Override
        public List<Object[]> rows(TableDescriptor table) {
            throw outside(table.name());
        }

        @Override
        public SimRandom random() {
            throw outside("a random value");
        }

        @Override
        public void sleep(long nanos) {
            throw outside("pg_sleep");
        }

        private static SqlException outside(String what) {
            return new SqlException(
                    SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, what + " needs a session");
        }
    }

    /** For work away from any session that computes column defaults, such as a backfill. */
    record Drawing(SimRandom random) implements SessionInfo {
        @Override
        public TextStyle style() {
            return NONE.style();
        }

        @Override
        public Object call(String function, Object[] arguments) {
            return NONE.call(function, arguments);
        }

        @Override
        public List<Object[]> rows(TableDescriptor table) {
            return NONE.rows(table);
        }

        @Override
        public void sleep(long nanos) {
            NONE.sleep(nanos);
        }
    }

    /** The stream that {@code random()} and {@code gen_random_uuid()} draw from. */
    SimRandom random();

    /** The server's clock as a TIMESTAMPTZ; {@code otherwise} away from a session. */
    default long clockMicros(long otherwise) {
        return otherwise;
    }

    /** The region of the session's node, if it has one. */
    default Optional<String> gatewayRegion() {
        return Optional.empty();
    }

    /** Whether a value of {@code gen_random_uuid()} is checked for uniqueness across regions. */
    default boolean checksRandomUuids() {
        return false;
    }

    /** Makes the statement wait so much longer once it has computed its rows. */
    void sleep(long nanos);

    /** How the session reads and writes text. */
    TextStyle style();

    /** The result of one of {@link SessionFunctions}; no argument is NULL. */
    Object call(String function, Object[] arguments);

    /** All rows of a system table. Nobody may change them. */
    List<Object[]> rows(TableDescriptor table);
}
