package io.biplane.sql.types.time;

import io.biplane.sql.error.DataErrors;
import io.biplane.sql.error.SqlException;
import io.biplane.sql.error.SqlState;
import io.biplane.sql.types.Null;
import io.biplane.sql.types.TimestampText;

import org.jspecify.annotations.NullMarked;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.IsoFields;
import java.util.Locale;

/** {@code experimental_strftime}, with the directives of POSIX in the C locale, and %f. */
@NullMarked
public final class Strftime {
    private Strftime() {}

    /** NULL for an infinite timestamp. */
    public static Object format(long micros, ZoneId zone, String pattern) {
        if (TimestampText.isInfinite(micros)) {
            return Null.NULL;
        }
        ZonedDateTime time = Timestamps.calendar(micros)
                .atZone(ZoneOffset.UTC)
                .withNano(Math.floorMod(micros, 1_000_000) * 1_000)
                .withZoneSameInstant(zone.equals(ZoneOffset.UTC) ? ZoneId.of("UTC") : zone);
        StringBuilder text = new StringBuilder();
        int at = 0;
        while (at < pattern.length()) {
            char c = pattern.charAt(at++);
            if (c == '%' && at < pattern.length()) {
                DataErrors.checkLength(
                        text.append(directive(pattern.charAt(at++), time)).length());
            } else {
                text.append(c);
            }
        }
        return text.toString();
    }

    private static String directive(char letter, ZonedDateTime time) {
        int weekday = time.getDayOfWeek().getValue();
        return switch (letter) {
            case 'a',
                    'A',
                    'b',
                    'B',
                    'C',
                    'd',
                    'D',
                    'F',
                    'h',
                    'H',
                    'I',
                    'j',
                    'm',
                    'M',
                    'r',
                    'R',
                    's',
                    'S',
                    'T',
                    'y',
                    'Y',
                    'z',
                    'Z' -> print("%t" + letter, time);
            case 'c' -> print("%ta %<tb %2$2d %1$tT %<tY", time, time.getDayOfMonth());
            case 'e' -> print("%2d", time.getDayOfMonth());
            case 'f' -> print("%06d", time.getNano() / 1_000);
            case 'g' -> print("%02d", time.get(IsoFields.WEEK_BASED_YEAR) % 100);
            case 'G' -> print("%d", time.get(IsoFields.WEEK_BASED_YEAR));
            case 'k' -> print("%2d", time.getHour());
            case 'l' -> print("%2d", (time.getHour() + 11) % 12 + 1);
            case 'p' -> print("%Tp", time);
            case 'u' -> print("%d", weekday);
            case 'w' -> print("%d", weekday % 7);
            case 'U' -> print("%02d", (time.getDayOfYear() + 6 - weekday % 7) / 7);
            case 'V' -> print("%02d", time.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR));
            case 'W' -> print("%02d", (time.getDayOfYear() + 7 - weekday) / 7);
            case 'x' -> print("%tD", time);
            case 'X' -> print("%tT", time);
            case 'n' -> "\n";
            case 't' -> "\t";
            case '%' -> "%";
            default ->
                throw new SqlException(
                        SqlState.INVALID_PARAMETER_VALUE, "invalid format directive: %" + letter);
        };
    }

    private static String print(String format, Object... values) {
        return String.format(Locale.US, format, values);
    }
}
