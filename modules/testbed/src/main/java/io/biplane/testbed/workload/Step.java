package io.biplane.testbed.workload;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** What a client does next within an operation. */
public sealed interface Step {
    /**
     * One statement, and what follows from its rows.
     *
     * @param sql with {@code $n} placeholders
     * @param params values of the placeholders: {@code Long}, {@code String} or {@code Boolean}; an
     *     {@code Integer} is taken as a {@code Long}
     * @param then the next step by the rows returned, in which NULL is null and a timestamp is
     *     microseconds since 2000, when the statement succeeded; it must draw nothing and change
     *     nothing, as an interrupted operation may begin again
     * @param script present if it decides the next step in place of {@code then}
     */
    record Statement(
            String sql,
            List<Object> params,
            Function<List<List<Object>>, Step> then,
            Optional<ScriptState> script)
            implements Step {
        /** A prepared statement. */
        public Statement(String sql, List<Object> params, Function<List<List<Object>>, Step> then) {
            this(sql, params, then, Optional.empty());
        }

        /** A statement of a script. An empty one is not sent, and succeeds at once. */
        public static Statement ofScript(String sql, ScriptState state) {
            return new Statement(sql, List.of(), Result::new, Optional.of(state));
        }

        public Statement {
            Object[] wide = params.toArray();
            for (int i = 0; i < wide.length; i++) {
                wide[i] = wide(wide[i]);
            }
            params = List.of(wide);
        }

        private static Object wide(Object param) {
            if (param instanceof Integer number) {
                return (long) number;
            }
            if (param instanceof Long || param instanceof String || param instanceof Boolean) {
                return param;
            }
            throw new IllegalArgumentException("a parameter is a Long, String or Boolean, not "
                    + (param == null ? "null" : "a " + param.getClass().getSimpleName()));
        }
    }

    /**
     * The client thinks, and goes on then; its transaction stays open.
     *
     * @param time how long, in virtual time
     */
    record Think(Duration time, Statement next) implements Step {}

    /**
     * The operation has succeeded.
     *
     * @param value what the history has of it: {@code Long}, {@code String}, {@code Boolean}, null,
     *     {@code List} or {@code Map} by {@code String} of these
     */
    record Result(Object value) implements Step {}

    /**
     * A script has failed, and has rolled back what it could.
     *
     * @param error with its SQLSTATE first
     */
    record Failure(String error, boolean mayHaveTakenEffect) implements Step {}
}
