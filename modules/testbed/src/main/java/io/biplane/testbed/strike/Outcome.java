package io.biplane.testbed.strike;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The verdict on one point, with its evidence.
 *
 * @param reason follows the verdict's title
 * @param story the fault, what the application did next, and the rows that differ
 */
public record Outcome(Point point, Verdict verdict, String reason, List<String> story) {
    /** A headline, and indented lines with the site and the story. */
    public String text() {
        return verdict.title() + ": " + reason
                + Stream.concat(point.site().writes().stream(), story.stream())
                        .map(line -> "\n  " + line)
                        .collect(Collectors.joining());
    }
}
