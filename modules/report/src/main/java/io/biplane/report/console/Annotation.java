package io.biplane.report.console;

import io.biplane.checker.history.Visible;
import io.biplane.scenario.source.Problem;
import io.biplane.scenario.source.SourcePosition;

/** Something that was found at a place of a scenario file, for a code host's review page. */
public record Annotation(SourcePosition position, String message) {
    /** A mistake in the file. */
    public static Annotation of(Problem problem) {
        return new Annotation(problem.position(), problem.message());
    }

    /** One line of GitHub's workflow commands: {@code ::error file=…,line=…,col=…::message}. */
    public String command() {
        return "::error file=" + property(position.file()) + ",line=" + position.line() + ",col="
                + position.column() + "::" + data(message);
    }

    /** One line that says the same to people. */
    @Override
    public String toString() {
        return position + ": " + message.replaceAll("\\s+", " ");
    }

    private static String data(String text) {
        return Visible.lines(text.replace("%", "%25").replace("\r", "%0D")).replace("\n", "%0A");
    }

    private static String property(String text) {
        return data(text).replace(":", "%3A").replace(",", "%2C");
    }
}
