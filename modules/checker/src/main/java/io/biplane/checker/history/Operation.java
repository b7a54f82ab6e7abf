package io.biplane.checker.history;

/**
 * An invocation with what came of it.
 *
 * @param id position among the history's operations, by invocation, from 0
 * @param process who asked
 * @param f what was asked
 * @param input the invocation's value
 * @param output the completion's value; {@link Nil} while unknown
 * @param outcome {@code OK}, {@code FAIL} or {@code INFO}; an operation without completion is
 *     {@code INFO}
 * @param span when
 * @param partial what an {@code INFO} completion tells beyond the invocation, as how far it had
 *     come; else {@link Nil}
 */
public record Operation(
        int id,
        long process,
        String f,
        Object input,
        Object output,
        EventType outcome,
        Span span,
        Object partial) {
    /** Name of the read with which the history of a run's load ends. */
    public static final String FINAL_READ = "read-final";

    /**
     * From when to when an operation ran.
     *
     * @param invokeIndex index of the invocation among all events
     * @param returnIndex index of the completion; {@link #NEVER} if the outcome is unknown, since
     *     it may take effect at any later time
     * @param invokedAtNanos virtual time of the invocation
     * @param returnedAtNanos virtual time of the completion; {@link #NEVER} if there is none
     */
    public record Span(
            long invokeIndex, long returnIndex, long invokedAtNanos, long returnedAtNanos) {
        /** Later than every event. */
        public static final long NEVER = Long.MAX_VALUE;
    }

    /** Whether it certainly took effect. */
    public boolean isOk() {
        return outcome == EventType.OK;
    }

    /** Whether it may have taken effect: ok or info. */
    public boolean isPossible() {
        return outcome != EventType.FAIL;
    }

    /** Whether it is a {@code read}, be it the one behind a run. */
    public boolean isRead() {
        return f.equals("read") || f.equals(FINAL_READ);
    }

    /** Whether it is acknowledged with {@code false}, as a driver may tell of a refusal. */
    public boolean isOkButFalse() {
        return isOk() && Boolean.FALSE.equals(output) && !output.equals(input);
    }

    /** Whether it had returned before {@code other} was invoked. */
    public boolean isBefore(Operation other) {
        return span.returnIndex < other.span.invokeIndex;
    }

    /** The same invocation without any completion: nobody knows what came of it. */
    public Operation forgotten() {
        Span open = new Span(span.invokeIndex, Span.NEVER, span.invokedAtNanos, Span.NEVER);
        return new Operation(id, process, f, input, Nil.NIL, EventType.INFO, open, Nil.NIL);
    }

    /** One line for people: {@code process 3 read [7] -> [7, 12] (ok, 1.5ms to 2ms)}. */
    public String describe() {
        StringBuilder text =
                new StringBuilder("process ").append(process).append(' ').append(f);
        boolean asksPlainly = input instanceof Nil;
        if (!asksPlainly) {
            text.append(' ').append(Visible.brief(input));
        }
        if (isOk() && (asksPlainly || !output.equals(input))) {
            text.append(" -> ").append(Visible.brief(output));
        } else if (!(partial instanceof Nil)) {
            text.append(" -> ").append(Visible.brief(partial));
        }
        text.append(" (").append(outcome.word()).append(", ").append(time(span.invokedAtNanos));
        if (span.returnedAtNanos == Span.NEVER) {
            text.append(", never returned");
        } else {
            text.append(" to ").append(time(span.returnedAtNanos));
        }
        return Visible.line(text.append(')').toString());
    }

    private static String time(long nanos) {
        java.math.BigDecimal millis = java.math.BigDecimal.valueOf(nanos, 6).stripTrailingZeros();
        return millis.toPlainString() + "ms";
    }
}
