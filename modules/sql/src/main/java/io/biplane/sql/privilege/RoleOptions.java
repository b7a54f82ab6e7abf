package io.biplane.sql.privilege;

import io.biplane.sql.types.Kind;
import io.biplane.sql.types.TimestampText;

import org.jspecify.annotations.NullMarked;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The options of a user or role, other than its password and LOGIN. Its members do not inherit
 * them. Source: CockroachDB "CREATE ROLE".
 *
 * @param values by name; the value is empty except for {@link #VALID_UNTIL}
 */
@NullMarked
public record RoleOptions(SortedMap<String, String> values) {
    public static final RoleOptions NONE = new RoleOptions(new TreeMap<>());

    /** The time after which the password is rejected. */
    public static final String VALID_UNTIL = "VALID UNTIL";

    public static final String NO_SQL_LOGIN = "NOSQLLOGIN";

    /**
     * Those that NO before the name removes. Each acts as the system privilege of its name. The
     * first two concern row-level security and the older way to allow changefeeds, which are not
     * supported.
     */
    public static final List<String> FLAGS = List.of(
            "BYPASSRLS",
            "CONTROLCHANGEFEED",
            "CANCELQUERY",
            "CONTROLJOB",
            "CREATEDB",
            "CREATELOGIN",
            "CREATEROLE",
            "MODIFYCLUSTERSETTING",
            "REPLICATION",
            "VIEWACTIVITY",
            "VIEWCLUSTERSETTING");

    public RoleOptions {
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
    }

    /** Reads the {@link #words}, joined by commas. */
    public static RoleOptions parse(String stored) {
        TreeMap<String, String> values = new TreeMap<>();
        for (String word : stored.split(",", -1)) {
            if (!word.isEmpty()) {
                String[] parts = word.split("=", 2);
                values.put(parts[0], parts.length > 1 ? parts[1] : "");
            }
        }
        return new RoleOptions(values);
    }

    /** As SHOW USERS prints them. */
    public List<String> words() {
        return values.entrySet().stream()
                .map(one -> one.getKey() + (one.getValue().isEmpty() ? "" : "=" + one.getValue()))
                .toList();
    }

    /** @param changes an absent value removes its option */
    public RoleOptions after(Map<String, Optional<String>> changes) {
        TreeMap<String, String> next = new TreeMap<>(values);
        changes.forEach((name, value) ->
                value.ifPresentOrElse(set -> next.put(name, set), () -> next.remove(name)));
        return new RoleOptions(next);
    }

    public PrivilegeSet privileges() {
        return PrivilegeSet.of(FLAGS.stream().filter(values::containsKey).toList(), false);
    }

    /** Whether a correct password lets the user in. */
    public boolean allowsLogin(long wallNanos) {
        return !values.containsKey(NO_SQL_LOGIN) && !isPasswordExpired(wallNanos);
    }

    /** @param wallNanos since 1970 */
    public boolean isPasswordExpired(long wallNanos) {
        String until = values.get(VALID_UNTIL);
        return until != null
                && (Long) Kind.TIMESTAMPTZ.parse(until)
                        < wallNanos / 1_000 - TimestampText.EPOCH_MICROS;
    }
}
