package io.biplane.report.page;

import org.jspecify.annotations.NullMarked;

import java.util.List;
import java.util.Map;

/** {@code junit.xml} as surefire writes it. Its template is escaped as a page is. */
@NullMarked
public final class JunitXml {
    private JunitXml() {}

    /** @param seconds virtual time, so that equal runs give equal files */
    public record Suite(
            String name, String seconds, Map<String, String> properties, List<Case> cases) {
        long count(Ending ending) {
            return cases.stream().filter(one -> one.ending == ending).count();
        }
    }

    /** The element inside a case; one that passed has none. */
    public enum Ending {
        PASSED,
        FAILURE,
        ERROR,
        SKIPPED
    }

    /**
     * A test case. Some consumers keep one case of each name.
     *
     * @param content of a failure. GitLab shows only that; other consumers show the message
     */
    public record Case(String group, String name, Ending ending, String message, String content) {}

    /**
     * The whole file.
     *
     * @param type of the failures. Surefire's reports count a failure without one as a success
     * @param output of each case that failed; may be empty
     */
    public static String of(List<Suite> suites, String type, String output) {
        return Html.of((out, tags) -> JteJunitGenerated.render(out, tags, suites, type, output));
    }
}
