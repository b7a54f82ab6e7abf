package io.biplane.sql.variable;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Time zones as variable {@code TimeZone} names them: by region, by hours east of Greenwich, or as
 * POSIX does, where {@code GMT+3} and {@code +03:00} lie west. Source: PostgreSQL 15 manual §8.5.3.
 */
final class TimeZones {
    private static final Pattern HOURS = Pattern.compile(
            "(GMT|UTC|<[-+:\\d]+>)?([+-]?)(\\d{1,2})(?::?(\\d{2}))?", Pattern.CASE_INSENSITIVE);

    private static final TreeMap<String, String> REGIONS =
            new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    static {
        for (String region : ZoneId.getAvailableZoneIds()) {
            REGIONS.put(region, region);
        }
    }

    private TimeZones() {}

    /** The zone called {@code name}, however its letters are. */
    static Optional<ZoneId> find(String name) {
        if (name.matches("(?i)utc|gmt|z|etc/utc|zulu")) {
            return Optional.of(ZoneOffset.UTC);
        }
        Matcher hours = HOURS.matcher(name);
        if (hours.matches()) {
            return offset(hours);
        }
        return Optional.ofNullable(REGIONS.get(name)).map(ZoneId::of);
    }

    private static Optional<ZoneId> offset(Matcher hours) {
        int minutes = Integer.parseInt(hours.group(3)) * 60
                + (hours.group(4) == null ? 0 : Integer.parseInt(hours.group(4)));
        boolean isWest = hours.group(2).equals("-") != isPosix(hours);
        try {
            return Optional.of(ZoneOffset.ofTotalSeconds((isWest ? -minutes : minutes) * 60));
        } catch (DateTimeException tooFar) {
            return Optional.empty();
        }
    }

    private static boolean isPosix(Matcher hours) {
        return hours.group(1) != null || hours.group().contains(":");
    }

    /** What SHOW shows of the zone called {@code name}; {@link #find} finds it by that, too. */
    static Optional<String> shown(String name) {
        Matcher hours = HOURS.matcher(name);
        return find(name).map(zone -> {
            if (zone.equals(ZoneOffset.UTC)) {
                return "UTC";
            }
            if (!hours.matches()) {
                return zone.getId();
            }
            String east = zone.getId().replace(":00", "");
            return isPosix(hours)
                    ? name.toUpperCase(Locale.ROOT)
                    : "<" + east + ">" + (east.startsWith("-") ? "+" : "-") + east.substring(1);
        });
    }
}
