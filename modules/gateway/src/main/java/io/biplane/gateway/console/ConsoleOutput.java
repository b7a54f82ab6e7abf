package io.biplane.gateway.console;

/**
 * What the session's console says.
 *
 * @param line number of the line it answers, from 1; 0 for news nobody asked for
 * @param text may have several lines, without the last line's end
 * @param isLast whether the line is answered with it
 * @param isError whether it says that the line was not carried out
 */
public record ConsoleOutput(long line, String text, boolean isLast, boolean isError) {}
