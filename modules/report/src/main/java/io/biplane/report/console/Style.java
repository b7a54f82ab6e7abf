package io.biplane.report.console;

import io.biplane.checker.history.Visible;
import io.biplane.runner.api.RunVerdict;
import io.biplane.testbed.result.Outcome;

import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * How text is marked.
 *
 * @param colour whether escape codes may be used
 * @param unicode whether the terminal shows more than ASCII
 */
public record Style(boolean colour, boolean unicode) {
    private static final String RESET = "\u001b[0m";

    private static final Pattern INK = Pattern.compile("\u001b\\[(?:[012]|3[123])m");

    /** Escape codes. */
    private enum Ink {
        GREEN("\u001b[32m"),
        RED("\u001b[31m"),
        YELLOW("\u001b[33m"),
        BOLD("\u001b[1m"),
        DIM("\u001b[2m");

        private final String code;

        Ink(String code) {
            this.code = code;
        }
    }

    private String ink(Ink ink, String text) {
        return colour ? ink.code + text + RESET : text;
    }

    /** Heading of a block: {@code █ CHECKS}. */
    public String heading(String text) {
        return "  " + (unicode ? "█ " : "# ") + ink(Ink.BOLD, text);
    }

    /** Sign of an outcome: ✓ held, ✗ broken, ? unknown. */
    public String sign(Outcome outcome) {
        return switch (outcome) {
            case HELD -> ink(Ink.GREEN, unicode ? "✓" : "ok  ");
            case BROKEN -> ink(Ink.RED, unicode ? "✗" : "FAIL");
            case UNKNOWN -> ink(Ink.YELLOW, unicode ? "?" : "??  ");
        };
    }

    /** Word of a verdict. */
    public String verdict(RunVerdict verdict) {
        Ink ink = switch (verdict) {
            case PASSED -> Ink.GREEN;
            case FAILED -> Ink.RED;
            case INCONCLUSIVE, INTERRUPTED -> Ink.YELLOW;
        };
        return ink(ink, verdict.name());
    }

    /** A problem's first line. */
    public String bad(String text) {
        return ink(Ink.RED, text);
    }

    /** What matters least. */
    public String dim(String text) {
        return ink(Ink.DIM, Visible.lines(text));
    }

    /** One line of output with all control characters spelled out, except this style's colours. */
    public String line(String styled) {
        return colour
                ? Arrays.stream(INK.splitWithDelimiters(styled, -1))
                        .map(part -> INK.matcher(part).matches() ? part : Visible.line(part))
                        .collect(Collectors.joining())
                : Visible.line(styled);
    }

    /**
     * The text without what a terminal would obey instead of showing it, and without signs that
     * ASCII has not. Line feeds stay.
     */
    public String plain(String text) {
        String visible = Visible.lines(text);
        return unicode
                ? visible
                : visible.replace("±", "+-")
                        .replace("–", "-")
                        .replace("…", "...")
                        .replace("µ", "u")
                        .replaceAll("[^\\n\\x20-\\x7e]", "?");
    }
}
