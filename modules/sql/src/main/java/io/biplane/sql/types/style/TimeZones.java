package io.biplane.sql.types.style;

import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Time zones as variable {@code TimeZone} names them: by region, by hours east of Greenwich, or as
 * POSIX does, where {@code GMT+3} and {@code +03:00} lie west. Source: PostgreSQL 15 manual §8.5.3.
 */
public final class TimeZones {
    private static final Pattern HOURS = Pattern.compile(
            "(GMT|UTC|<[-+:\\d]+>)?([+-]?)(\\d{1,2})(?::?(\\d{2}))?", Pattern.CASE_INSENSITIVE);

    private static final TreeMap<String, String> REGIONS =
            new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    static {
        for (String region : ZoneId.getAvailableZoneIds()) {
            REGIONS.put(region, region);
        }
    }

    /** Abbreviations, with their hours east. Source: PostgreSQL's {@code timezonesets/Default}. */
    private static final List<String> ABBREVIATIONS = List.of(
            "BST 1", "CDT -5", "CEST 2", "CET 1", "CST -6", "EDT -4", "EEST 3", "EET 2", "EST -5",
            "HST -10", "JST 9", "MDT -6", "MET 1", "MST -7", "PDT -7", "PST -8", "WET 0");

    private TimeZones() {}

    /**
     * The zone that an argument of a function names; 22023 if none. There an abbreviation is a
     * fixed offset, even if a region has the same name, and bare hours lie west.
     */
    public static ZoneId ofArgument(String name) {
        String start = name.toUpperCase(Locale.ROOT) + " ";
        return ABBREVIATIONS.stream()
                .filter(known -> known.startsWith(start))
                .findFirst()
                .<ZoneId>map(known ->
                        ZoneOffset.ofHours(Integer.parseInt(known.substring(start.length()))))
                .or(() -> find(name.matches("[-+]?\\d{1,2}") ? "UTC" + name : name))
                .filter(zone -> !name.matches("[-+]?\\d{3,}"))
                .orElseThrow(() -> new SqlException(
                        SqlState.INVALID_PARAMETER_VALUE,
                        "time zone \"" + name + "\" not recognized"));
    }

    /** The zone called {@code name}, however its letters are. */
    public static Optional<ZoneId> find(String name) {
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
    public static Optional<String> shown(String name) {
        Matcher hours = HOURS.matcher(name);
        return find(name).map(zone -> {
            if (zone.equals(ZoneOffset.UTC)) {
                return "UTC";
            }
            if (!hours.matches()) {
                return zone.getId();
            }
            return isPosix(hours) ? name.toUpperCase(Locale.ROOT) : nameOf((ZoneOffset) zone);
        });
    }

    /** The name of a fixed offset, such as {@code <-03>+03}. */
    public static String nameOf(ZoneOffset offset) {
        String east = offset.getId().replace(":00", "");
        return offset.equals(ZoneOffset.UTC)
                ? "UTC"
                : "<" + east + ">" + (east.startsWith("-") ? "+" : "-") + east.substring(1);
    }
}
