package io.biplane.scenario.expect;

/** What a metric's value has to satisfy. */
public sealed interface Bound {
    /** How value and limit compare. */
    Comparison comparison();

    /** As written: {@code < 400ms}. */
    String text();

    /** Whether it asks for large values; what is no limit at all asks for small ones. */
    default boolean asksForMore() {
        return comparison() == Comparison.AT_LEAST || comparison() == Comparison.MORE;
    }

    /** What values are compared with; of {@link TimesBefore} they are ratios. */
    double limit();

    /** Whether it asks for one value, and this is less. */
    default boolean isShort(double value) {
        return comparison() == Comparison.EQUAL && value < limit();
    }

    /**
     * Against a number.
     *
     * @param limit in the unit of the metric: nanoseconds, a count, per second, percent
     */
    record Absolute(Comparison comparison, double limit, String text) implements Bound {}

    /**
     * Against {@code factor} times the same metric before the first step of the timeline: {@code <
     * 1.5x before}.
     */
    record TimesBefore(Comparison comparison, double factor, String text) implements Bound {
        @Override
        public double limit() {
            return factor;
        }
    }

    /** Comparisons. */
    enum Comparison {
        LESS("<"),
        AT_MOST("<="),
        EQUAL("="),
        AT_LEAST(">="),
        MORE(">");

        private final String sign;

        Comparison(String sign) {
            this.sign = sign;
        }

        /** As written. */
        public String sign() {
            return sign;
        }

        /** Whether {@code value} compares so to {@code limit}. */
        public boolean holds(double value, double limit) {
            return switch (this) {
                case LESS -> value < limit;
                case AT_MOST -> value <= limit;
                case EQUAL -> value == limit;
                case AT_LEAST -> value >= limit;
                case MORE -> value > limit;
            };
        }
    }
}
