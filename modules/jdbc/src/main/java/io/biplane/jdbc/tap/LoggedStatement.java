package io.biplane.jdbc.tap;

import java.util.Locale;

/** A statement that the application sent, and its result once that is known. */
public final class LoggedStatement {
    private final StatementText text;
    private final long sentNanos;
    private long endedNanos;
    private String result = "";

    LoggedStatement(StatementText text, long sentNanos) {
        this.text = text;
        this.sentNanos = sentNanos;
    }

    StatementText text() {
        return text;
    }

    /** Empty while it is under way. */
    String result() {
        return result;
    }

    void end(String outcome, long nowNanos) {
        result = outcome;
        endedNanos = nowNanos;
    }

    /** {@code 1.204s DELETE FROM t WHERE k = $1 [7] -> DELETE 1 (2.1 ms)}, with padding. */
    public String line() {
        String sent = String.format(Locale.ROOT, "%9.3fs  %s -> ", sentNanos / 1e9, text);
        return result.isEmpty()
                ? sent + "no reply yet"
                : sent
                        + String.format(
                                Locale.ROOT,
                                "%s (%.1f ms)",
                                result,
                                (endedNanos - sentNanos) / 1e6);
    }
}
