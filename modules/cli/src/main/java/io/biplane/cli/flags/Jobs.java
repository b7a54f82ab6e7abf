package io.biplane.cli.flags;

import io.biplane.search.process.CommandFailure;

import java.util.Optional;

/** What {@code --jobs} comes to. */
public final class Jobs {
    private Jobs() {}

    /**
     * As many as are given, else the machine's processors.
     *
     * @throws CommandFailure when they are fewer than one
     */
    public static int of(Optional<Integer> given) {
        int jobs = given.orElseGet(() -> Runtime.getRuntime().availableProcessors());
        if (jobs < 1) {
            throw CommandFailure.usage("--jobs has to be 1 or more, is " + jobs);
        }
        return jobs;
    }
}
