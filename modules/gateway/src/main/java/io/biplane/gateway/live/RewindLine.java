package io.biplane.gateway.live;

import io.biplane.scenario.language.schema.BadValue;
import io.biplane.scenario.language.types.DurationText;

import org.jspecify.annotations.NullMarked;

import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A {@code \time rewind} line. The session handles it, and it never enters the simulation.
 *
 * @param number of the line
 * @param target the words after {@code rewind}
 */
@NullMarked
public record RewindLine(long number, String target) {
    private static final Pattern LINE =
            Pattern.compile("\\s*\\\\time\\s+rewind(\\s.*)?", Pattern.DOTALL);

    private static final Pattern ABSOLUTE = Pattern.compile("to\\s+(.*)");

    /** Whether it is {@code \time rewind cancel}, which stops the running rewind. */
    public boolean cancels() {
        return target.equals("cancel");
    }

    /** Empty if the line is another command. */
    public static Optional<RewindLine> parse(long number, String line) {
        Matcher matcher = LINE.matcher(line);
        return matcher.matches()
                ? Optional.of(new RewindLine(
                        number, Objects.requireNonNullElse(matcher.group(1), "").strip()))
                : Optional.empty();
    }

    /**
     * The moment to go back to. Both times count from the session's zero.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    long targetNanos(long nowNanos) {
        Matcher absolute = ABSOLUTE.matcher(target);
        long nanos;
        try {
            nanos = absolute.matches()
                    ? DurationText.parse(absolute.group(1))
                    : nowNanos - DurationText.parse(target);
        } catch (BadValue wrong) {
            throw new IllegalArgumentException(
                    (target.isEmpty()
                                    ? "the target is missing"
                                    : "'" + target + "' is not a target")
                            + "; \\time rewind 30s goes back by a duration, and"
                            + " \\time rewind to 1m30s to a time",
                    wrong);
        }
        if (nanos < 0) {
            throw new IllegalArgumentException("the session has run for only " + seconds(nowNanos)
                    + "; \\time rewind to 0s goes back to its start");
        }
        if (nanos >= nowNanos) {
            throw new IllegalArgumentException(seconds(nanos) + " is not in the past; the time is "
                    + seconds(nowNanos) + ", and \\time run 30s goes forward");
        }
        return nanos;
    }

    static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%.3fs", nanos / 1e9);
    }
}
