package io.biplane.sql.protocol;

import io.biplane.sql.error.Notice;
import io.biplane.sql.session.SessionState;
import io.biplane.sql.types.style.TextStyle;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a wire protocol tells its client beside a result.
 *
 * @param state where the session stands now
 * @param reported variables that clients are told of, by the names they are told
 * @param notices since the last time, in order
 * @param style how values are written and read as text
 * @param reservedNames what {@link SessionCall.Reserve} has taken and nothing has given back
 * @param allowsActivePortals whether statements may run while a portal is suspended
 * @param resultsBufferBytes how much of a batch's results is held back
 */
public record SessionView(
        SessionState state,
        SortedMap<String, String> reported,
        List<Notice> notices,
        TextStyle style,
        List<String> reservedNames,
        boolean allowsActivePortals,
        long resultsBufferBytes) {
    /**
     * A variable under the name that clients are told. Source: PostgreSQL 15 manual §55.2.7;
     * {@code crdb_version} is CockroachDB's.
     */
    private record Reported(String name, String variable) {
        Reported(String name) {
            this(name, name.toLowerCase(Locale.ROOT));
        }
    }

    private static final List<Reported> REPORTED = List.of(
            new Reported("application_name"),
            new Reported("client_encoding"),
            new Reported("crdb_version"),
            new Reported("DateStyle"),
            new Reported("integer_datetimes"),
            new Reported("IntervalStyle"),
            new Reported("is_superuser"),
            new Reported("server_encoding"),
            new Reported("server_version"),
            new Reported("session_authorization"),
            new Reported("standard_conforming_strings"),
            new Reported("TimeZone"));

    public SessionView {
        notices = List.copyOf(notices);
        reservedNames = List.copyOf(reservedNames);
    }

    /** What is reported of {@code variables}; {@code before} itself if that is still so. */
    static SortedMap<String, String> reported(
            SortedMap<String, String> variables, SortedMap<String, String> before) {
        boolean isSame = !before.isEmpty();
        for (Reported one : REPORTED) {
            isSame &= Objects.equals(variables.get(one.variable()), before.get(one.name()));
        }
        if (isSame) {
            return before;
        }
        TreeMap<String, String> reported = new TreeMap<>();
        for (Reported one : REPORTED) {
            String value = variables.get(one.variable());
            if (value != null) {
                reported.put(one.name(), value);
            }
        }
        return Collections.unmodifiableSortedMap(reported);
    }
}
