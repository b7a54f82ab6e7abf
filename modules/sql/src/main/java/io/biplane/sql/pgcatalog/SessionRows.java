package io.biplane.sql.pgcatalog;

import io.biplane.sql.types.TimestampText;
import io.biplane.sql.types.time.Interval;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.zone.ZoneRules;
import java.util.Locale;
import java.util.TreeSet;

/** Rows about the session that asks, and about the moment at which it does. */
final class SessionRows {
    private static final DateTimeFormatter ABBREVIATION =
            DateTimeFormatter.ofPattern("zzz", Locale.ENGLISH);

    private SessionRows() {}

    static void preparedStatements(SystemCatalog catalog, RowWriter out) {
        out.columns("name", "statement", "parameter_types");
        for (SessionFacts.Prepared prepared : catalog.facts().preparedStatements()) {
            out.row(prepared.name(), prepared.sql(), prepared.types());
        }
    }

    static void cursors(SystemCatalog catalog, RowWriter out) {
        out.columns(
                "name", "statement", "is_holdable", "is_binary", "is_scrollable", "creation_time");
        for (SessionFacts.Cursor cursor : catalog.facts().openCursors()) {
            out.row(
                    cursor.name(),
                    cursor.sql(),
                    cursor.isHeld(),
                    false,
                    false,
                    cursor.createdMicros() - TimestampText.EPOCH_MICROS);
        }
    }

    static void timeZones(SystemCatalog catalog, RowWriter out) {
        out.columns("name", "abbrev", "utc_offset", "is_dst");
        Instant now = Instant.ofEpochMilli(catalog.facts().nowMicros() / 1_000);
        for (String name : new TreeSet<>(ZoneId.getAvailableZoneIds())) {
            ZoneId zone = ZoneId.of(name);
            ZoneRules rules = zone.getRules();
            out.row(
                    name,
                    ABBREVIATION.format(now.atZone(zone)),
                    new Interval(0, 0, rules.getOffset(now).getTotalSeconds() * 1_000_000L),
                    rules.isDaylightSavings(now));
        }
    }
}
