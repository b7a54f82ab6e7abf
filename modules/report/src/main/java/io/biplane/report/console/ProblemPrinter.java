package io.biplane.report.console;

import io.biplane.checker.history.Visible;
import io.biplane.scenario.source.Problem;

import java.util.List;
import java.util.function.Consumer;

/** Prints the mistakes of a scenario file. */
public final class ProblemPrinter {
    private ProblemPrinter() {}

    /** Every problem with its line, caret and remedy, then how many there are. */
    public static void print(List<Problem> problems, Style style, Consumer<String> out) {
        for (Problem problem : problems) {
            String text = problem.render();
            int end = (problem.position() + ": " + problem.message()).length();
            out.accept(style.bad(style.plain(Visible.line(text.substring(0, end)))));
            out.accept(style.plain(text.substring(end + 1)));
        }
        out.accept(problems.size() + (problems.size() == 1 ? " problem" : " problems"));
    }
}
