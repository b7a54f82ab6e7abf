package io.biplane.runner.live;

import org.jspecify.annotations.NullMarked;

import java.nio.file.Path;
import java.util.List;

/**
 * A command to run against the cluster of a scenario.
 *
 * @param build of this process, for the recording
 * @param password of user {@code demo}, if the scenario is secure
 * @param command the program and its arguments; they are not recorded
 */
@NullMarked
public record ExecRequest(
        String build,
        Path scenario,
        long seed,
        String password,
        Path recording,
        List<String> command) {
    public ExecRequest {
        command = List.copyOf(command);
    }
}
