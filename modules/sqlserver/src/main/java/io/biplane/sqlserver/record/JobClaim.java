package io.biplane.sqlserver.record;

import io.biplane.base.id.NodeId;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

/**
 * Which SQL server may work on a job. The claim lasts as long as that server's row in
 * {@code system.sql_instances}.
 *
 * @param coordinator the server's node; empty if any server may take the job
 * @param run counts the attempts, and so fences earlier ones; 0 until the creator's server starts
 *     the first
 */
@NullMarked
public record JobClaim(Optional<NodeId> coordinator, long run) {
    public JobClaim next(NodeId node) {
        return new JobClaim(Optional.of(node), run + 1);
    }

    public JobClaim released() {
        return new JobClaim(Optional.empty(), run);
    }
}
