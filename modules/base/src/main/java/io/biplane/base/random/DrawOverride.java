package io.biplane.base.random;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.OptionalLong;

/**
 * A value in place of what the seed gives, for some draws of some streams. It prints as a scenario
 * file writes it: {@code tcp.n1-n2/17=1}, {@code network/40-60=90%}, {@code buggify=0},
 * {@code tcp.n1-n2@4.1s/0=1}.
 *
 * @param streams a stream's name, or its first words, which stand for all streams that begin so
 * @param fromNanos since the run's zero, not negative: draws count from the first at that time or
 *     later; empty: from the stream's first
 * @param first index of the first draw within each stream, from 0
 * @param last that of the last; {@code Long.MAX_VALUE} with {@code first} 0 means all
 */
public record DrawOverride(
        String streams, OptionalLong fromNanos, long first, long last, Value value) {
    /** What is taken for the drawn value. */
    public sealed interface Value {
        /**
         * The value of one draw; empty if that draw cannot have it.
         *
         * @param bound exclusive; 0 when any long may come
         */
        OptionalLong below(long bound);
    }

    /** The number itself. */
    public record Exact(long number) implements Value {
        @Override
        public OptionalLong below(long bound) {
            return bound == 0 || number >= 0 && number < bound
                    ? OptionalLong.of(number)
                    : OptionalLong.empty();
        }

        @Override
        public String toString() {
            return Long.toString(number);
        }
    }

    /** A place between the least value that can come (0) and the greatest (100). */
    public record Percent(int percent) implements Value {
        public Percent {
            if (percent < 0 || percent > 100) {
                throw new IllegalArgumentException("percent must be 0 to 100, is " + percent);
            }
        }

        @Override
        public OptionalLong below(long bound) {
            BigInteger least = BigInteger.valueOf(bound == 0 ? Long.MIN_VALUE : 0);
            BigInteger greatest = BigInteger.valueOf(bound == 0 ? Long.MAX_VALUE : bound - 1);
            BigInteger above = new BigDecimal(greatest.subtract(least))
                    .multiply(BigDecimal.valueOf(percent, 2))
                    .toBigInteger();
            return OptionalLong.of(least.add(above).longValueExact());
        }

        @Override
        public String toString() {
            return percent + "%";
        }
    }

    public DrawOverride {
        if (first < 0 || last < first) {
            throw new IllegalArgumentException("need 0 <= first <= last");
        }
    }

    /** One whose draws count from the first of each stream. */
    public DrawOverride(String streams, long first, long last, Value value) {
        this(streams, OptionalLong.empty(), first, last, value);
    }

    /** For all draws of some streams. */
    public static DrawOverride ofAll(String streams, Value value) {
        return new DrawOverride(streams, 0, Long.MAX_VALUE, value);
    }

    /** The one that repeats a decision. */
    public static DrawOverride of(Decision decision) {
        return new DrawOverride(
                decision.stream(), decision.index(), decision.index(), new Exact(decision.value()));
    }

    /** Whether a name is that of a stream, or its first words: {@code tcp} of {@code tcp.n1-n2}. */
    public static boolean isNameOf(String name, String stream) {
        return stream.startsWith(name)
                && (stream.length() == name.length() || stream.charAt(name.length()) == '.');
    }

    /** Whether it names no single draws. */
    public boolean isOfAll() {
        return first == 0 && last == Long.MAX_VALUE;
    }

    @Override
    public String toString() {
        String draws = isOfAll() ? "" : "/" + first + (last > first ? "-" + last : "");
        String from = fromNanos.isEmpty()
                ? ""
                : "@"
                        + BigDecimal.valueOf(fromNanos.getAsLong(), 9)
                                .stripTrailingZeros()
                                .toPlainString()
                        + "s";
        return streams + from + draws + "=" + value;
    }
}
