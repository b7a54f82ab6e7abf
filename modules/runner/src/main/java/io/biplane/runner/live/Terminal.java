package io.biplane.runner.live;

import java.io.InputStream;
import java.io.PrintStream;
import java.util.function.BooleanSupplier;

/**
 * Where a person sits.
 *
 * @param in what is typed or piped in
 * @param out answers
 * @param err banners, hints, troubles
 * @param isInteractive whether somebody types
 * @param interrupted whether the user wants to end; any thread
 */
public record Terminal(
        InputStream in,
        PrintStream out,
        PrintStream err,
        boolean isInteractive,
        BooleanSupplier interrupted) {}
