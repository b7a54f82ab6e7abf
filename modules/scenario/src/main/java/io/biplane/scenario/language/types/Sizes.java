package io.biplane.scenario.language.types;

import io.biplane.base.codec.DeclaredLength;
import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.schema.ScalarType;

import java.math.BigDecimal;
import java.math.MathContext;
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

    private static final Pattern AMOUNT_PATTERN =
            Pattern.compile("([0-9]{1,7}(?:\\.[0-9]{1,3})?) ?(?:([kKMGT])(i?))?B");

    private static final List<String> DECIMAL_UNITS = List.of("B", "kB", "MB", "GB", "TB");

    /** About 600,000 preloaded rows. */
    public static final long DATA_BYTES_MAX = 10_000_000_000_000L;

    /** Preloaded bytes. */
    public static final ScalarType<Long> DATA = ScalarType.text(
            "data-size",
            "a size from 1MB to 10TB, such as 500GB or 2TiB",
            "500GB",
            AMOUNT_PATTERN.pattern(),
            (text, _) -> amount(text, 1_000_000L, DATA_BYTES_MAX, "1MB to 10TB", "500GB or 2TB"));

    /** Bytes of one value. It names its write, which takes 16 bytes. */
    public static final ScalarType<Integer> VALUE = ScalarType.text(
            "bytes",
            "a size from 16B to 16MiB, such as 64B, 4KiB or 1MB",
            "64B",
            AMOUNT_PATTERN.pattern(),
            (text, _) -> (int)
                    amount(text, 16, DeclaredLength.BYTES_MAX, "16B to 16MiB", "64B, 4KiB or 1MB"));

    private Sizes() {}

    /** With three digits and a decimal unit, such as {@code 31.3 GB}. */
    public static String print(double bytes) {
        double amount = bytes;
        int unit = 0;
        for (; amount >= 999.5 && unit < DECIMAL_UNITS.size() - 1; unit++) {
            amount /= 1000;
        }
        return BigDecimal.valueOf(amount)
                        .round(new MathContext(3))
                        .stripTrailingZeros()
                        .toPlainString()
                + " " + DECIMAL_UNITS.get(unit);
    }

    private static long amount(String text, long min, long max, String range, String examples)
            throws BadValue {
        Matcher parts = AMOUNT_PATTERN.matcher(text);
        if (!parts.matches()) {
            throw BadValue.shape(
                    "'" + text + "' is not a size with its unit",
                    "write a size from " + range + ", like " + examples);
        }
        long bytes = Math.round(scaled(parts));
        if (bytes < min || bytes > max) {
            throw BadValue.meaning("'" + text + "' is not a size from " + range);
        }
        return bytes;
    }

    /** The number in the first group, times the prefix in the next two. */
    private static double scaled(Matcher parts) {
        int power =
                parts.group(2) == null ? 0 : "KMGT".indexOf(parts.group(2).replace('k', 'K')) + 1;
        return Double.parseDouble(parts.group(1))
                * StrictMath.pow("i".equals(parts.group(3)) ? 1024 : 1000, power);
    }

    /** The prefixes k, M and G are powers of 1000, and with an i powers of 1024. */
    private static long bytesPerSecond(String text) throws BadValue {
        Matcher parts = BANDWIDTH_PATTERN.matcher(text);
        if (!parts.matches()) {
            throw BadValue.shape(
                    "'" + text + "' is no bandwidth above 0",
                    "write it like 125MiB/s, 25kB/s or 20Mbit/s");
        }
        double amount = scaled(parts);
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
