package io.biplane.sql.variable;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.jspecify.annotations.NullMarked;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The initial values of session variables that {@code ALTER ROLE … SET} has stored.
 *
 * @param entries a later one overrides an earlier one
 */
@NullMarked
public record SessionDefaults(List<Entry> entries) {
    public static final long ANY_DATABASE = 0;
    public static final SessionDefaults NONE = new SessionDefaults(List.of());

    public record Entry(long databaseId, String variable, String value) {}

    /** @param variable empty to remove all entries for that database */
    public SessionDefaults without(long databaseId, Optional<String> variable) {
        return new SessionDefaults(entries.stream()
                .filter(entry -> entry.databaseId() != databaseId
                        || !variable.orElse(entry.variable()).equals(entry.variable()))
                .toList());
    }

    /** An entry for one database overrides those for any. */
    public SessionDefaults with(Entry entry) {
        return new SessionDefaults(Stream.concat(entries.stream(), Stream.of(entry))
                .sorted(Comparator.comparingLong(Entry::databaseId))
                .toList());
    }

    public SessionDefaults overriddenBy(SessionDefaults other) {
        return new SessionDefaults(
                Stream.concat(entries.stream(), other.entries.stream()).toList());
    }

    /** For a restore, which gives databases new ids. Entries of other databases are dropped. */
    public SessionDefaults renumbered(Map<Long, Long> ids) {
        SessionDefaults kept = NONE;
        for (Entry entry : entries) {
            Long id = entry.databaseId() == ANY_DATABASE
                    ? Long.valueOf(ANY_DATABASE)
                    : ids.get(entry.databaseId());
            if (id != null) {
                kept = kept.with(new Entry(id, entry.variable(), entry.value()));
            }
        }
        return kept;
    }

    /** The inverse of {@link #parse}. */
    public String stored() {
        return entries.stream()
                .map(entry -> entry.databaseId() + ":" + entry.variable() + ":"
                        + URLEncoder.encode(entry.value(), UTF_8))
                .collect(Collectors.joining(" "));
    }

    public static SessionDefaults parse(String stored) {
        return stored.isEmpty()
                ? NONE
                : new SessionDefaults(Stream.of(stored.split(" "))
                        .map(entry -> entry.split(":", 3))
                        .map(parts -> new Entry(
                                Long.parseLong(parts[0]),
                                parts[1],
                                URLDecoder.decode(parts[2], UTF_8)))
                        .toList());
    }
}
