package io.biplane.report.console;

import java.io.PrintStream;
import java.util.Optional;

/**
 * Lines of results that stay, and below them one of progress that moves, where there is a terminal.
 * Used by one thread at a time.
 */
final class Lines {
    private static final String WIPE = "\r\u001b[2K";

    private final Style style;
    private final PrintStream out;
    private final Optional<PrintStream> terminal;
    private boolean isProgressShown;

    Lines(PrintStream out, Optional<PrintStream> terminal, Style style) {
        this.style = style;
        this.out = out;
        this.terminal = terminal;
    }

    /** Takes the place of the last line of progress; nothing without a terminal. */
    void progress(String text) {
        draw(text);
        isProgressShown = true;
    }

    /** Wipes the line of progress first. A user's value in the text cannot begin another line. */
    void print(String text) {
        if (isProgressShown) {
            draw("");
            isProgressShown = false;
        }
        out.print(style.line(text) + "\n");
        out.flush();
    }

    private void draw(String text) {
        terminal.ifPresent(screen -> {
            screen.print(WIPE + style.line(text));
            screen.flush();
        });
    }
}
