package io.biplane.runner.live;

import org.jspecify.annotations.NullMarked;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A command to run against the cluster of a scenario.
 *
 * @param build of this process, for the recording
 * @param scenario empty for a cluster of one node
 * @param setUp SQL files and folders of migrations, in place of the scenario's
 * @param password of user {@code demo}, if the scenario is secure
 * @param command the program and its arguments; they are not recorded
 */
@NullMarked
public record ExecRequest(
        String build,
        Optional<Path> scenario,
        List<Path> setUp,
        long seed,
        String password,
        Path recording,
        List<String> command,
        Optional<EveryCommit> everyCommit) {
    public ExecRequest {
        command = List.copyOf(command);
        setUp = List.copyOf(setUp);
    }

    /**
     * How to strike the command's commits. Such runs are not recorded.
     *
     * @param point the only one to strike; empty for all
     * @param folder takes the report
     */
    public record EveryCommit(String point, long budgetNanos, Path folder) {}
}
