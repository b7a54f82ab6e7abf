package io.biplane.testbed.workload;

import java.time.Duration;
import java.util.List;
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
     */
    record Statement(String sql, List<Object> params, Function<List<List<Object>>, Step> then)
            implements Step {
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
}
