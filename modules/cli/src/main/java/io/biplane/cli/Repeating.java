package io.biplane.cli;

import io.biplane.cli.start.WarmUp;
import io.biplane.cli.swarm.RepeatedRuns;
import io.biplane.search.process.Interruption;
import io.biplane.search.process.Timings;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Locale;

/** The other process of a swarm, which makes some of its runs again. */
public final class Repeating {
    private Repeating() {}

    /**
     * Makes them and ends the process.
     *
     * @param arguments file of what is asked, file of what was made, and how many runs at a time
     */
    public static void main(String[] arguments) throws IOException {
        Locale.setDefault(Locale.ROOT);
        new RepeatedRuns(Path.of(arguments[0]), Path.of(arguments[1]))
                .make(
                        Main.environment(
                                InputStream.nullInputStream(),
                                new Interruption(),
                                WarmUp.begin(new String[0]),
                                new Timings(System::nanoTime, () -> 0)),
                        Integer.parseInt(arguments[2]));
        System.exit(0);
    }
}
