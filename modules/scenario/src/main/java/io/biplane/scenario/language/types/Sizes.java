package io.biplane.scenario.language.types;

import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.schema.ScalarType;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What disks and memories hold and move. */
public final class Sizes {
    private static final String NUMBER_AND_UNIT = "([1-9][0-9]{0,5})(B|KiB|MiB|GiB)";
    private static final long COUNT_MAX = 999_999;
    private static final List<String> UNITS = List.of("B", "KiB", "MiB", "GiB");
    private static final Pattern SIZE_PATTERN = Pattern.compile(NUMBER_AND_UNIT);

    private static final Pattern BANDWIDTH_PATTERN = Pattern.compile(
            "([1-9][0-9]{0,5}(?:\\.[0-9]{1,3})?|0\\.[0-9]{0,2}[1-9]) ?(?:([kKMG])(i?))?(B/s|bit/s|bps)");

    /** Bytes of a memory, at least 1. */
    public static final ScalarType<Long> SIZE = ScalarType.text(
            "size",
            "a size above 0, such as 128MiB",
            "128MiB",
            NUMBER_AND_UNIT,
            (text, mark) -> bytes(text, "'" + text + "' is no size above 0", "128MiB"));

    /** Bytes a second, at least 1. */
    public static final ScalarType<Long> BANDWIDTH = ScalarType.text(
                    "bandwidth",
                    "a bandwidth above 0, such as 125MiB/s, 25kB/s or 20Mbit/s",
                    "125MiB/s",
                    BANDWIDTH_PATTERN.pattern(),
                    (text, mark) -> bytesPerSecond(text))
            .drawnBy((from, to, random) -> {
                Quantities.checkOrder(from, to);
                return size(random.between(from, to)) + "/s";
            });

    private Sizes() {}

    /** The prefixes k, M and G are powers of 1000, and with an i powers of 1024. */
    private static long bytesPerSecond(String text) throws BadValue {
        Matcher parts = BANDWIDTH_PATTERN.matcher(text);
        if (!parts.matches()) {
            throw BadValue.shape(
                    "'" + text + "' is no bandwidth above 0",
                    "write it like 125MiB/s, 25kB/s or 20Mbit/s");
        }
        int power =
                parts.group(2) == null ? 0 : "KMG".indexOf(parts.group(2).replace('k', 'K')) + 1;
        double amount = Double.parseDouble(parts.group(1))
                * StrictMath.pow("i".equals(parts.group(3)) ? 1024 : 1000, power);
        return Math.max(1, Math.round(parts.group(4).equals("B/s") ? amount : amount / Byte.SIZE));
    }

    /** In the smallest unit in which it has no more than six digits. */
    private static String size(long bytes) {
        long count = bytes;
        int unit = 0;
        for (; count > COUNT_MAX; unit++) {
            count >>= 10;
        }
        return count + UNITS.get(unit);
    }

    private static long bytes(String text, String refusal, String example) throws BadValue {
        Matcher matcher = SIZE_PATTERN.matcher(text);
        if (!matcher.matches()) {
            throw BadValue.shape(refusal, "write it like " + example);
        }
        int shift = switch (matcher.group(2)) {
            case "KiB" -> 10;
            case "MiB" -> 20;
            case "GiB" -> 30;
            default -> 0;
        };
        return Long.parseLong(matcher.group(1)) << shift;
    }
}
