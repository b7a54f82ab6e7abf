package io.biplane.scenario.language.grammar;

import static io.biplane.scenario.language.schema.SchemaKey.defaulted;
import static io.biplane.scenario.language.schema.SchemaKey.optional;

import io.biplane.scenario.language.schema.ListShape;
import io.biplane.scenario.language.schema.SchemaKey;
import io.biplane.scenario.language.schema.SectionShape;
import io.biplane.scenario.language.types.Names;
import io.biplane.scenario.language.types.Quantities;

import java.util.List;

/** Keys of what faults may do to the cluster. */
public final class BudgetKeys {
    public static final SchemaKey<Boolean> RECOVERABLE = defaulted(
            "recoverable",
            Names.BOOLEAN,
            "false",
            "Whether a fault that nothing heals (wipe, damage_disk) waits while it would take the "
                    + "quorum from a range, by where the replicas are then. Copies on nodes that are "
                    + "down or cut off do not count. It also waits while a range is about to get more replicas. A decommission waits while it could move half of a range's copies to disks that are damaged or lose syncs.");
    public static final SchemaKey<Integer> MAX_UNAVAILABLE = optional(
            "max_unavailable",
            Quantities.count("node-count", 1, 300),
            "Most nodes of a cluster that may be down, paused, cut off or without a disk at a "
                    + "time; a step that would make it more waits, a restart or upgrade before each node. "
                    + "One that is still starting counts.");
    public static final SchemaKey<Boolean> SAFETY_ONLY = defaulted(
            "safety_only",
            Names.BOOLEAN,
            "false",
            "Whether only 'always' is judged: faults may take all service away. Bounds, 'sometimes' "
                    + "and what steps demand are left out.");
    public static final SchemaKey<List<List<Long>>> QUIET = optional(
            "quiet",
            ListShape.of(ListShape.of(Quantities.DURATION, 2), 1),
            "Windows without faults: [[20s, 40s]]. At the beginning of each everything is healed "
                    + "and dead or drained nodes are started; the faults and restarts that 'every' has due in it are left out, any other "
                    + "fault waits. By its end every range needs a leader, a leaseholder and all its "
                    + "replicas, and every load is served, or the run fails.");

    /** What faults may do. */
    public static final SectionShape BUDGET = SectionShape.of(
            "budget",
            "What the faults of the timeline may do to the cluster, and when. A step that has to "
                    + "wait says so, and why; 'heal' without a step ends its wait, and it does not "
                    + "happen.",
            RECOVERABLE,
            MAX_UNAVAILABLE,
            SAFETY_ONLY,
            QUIET);

    private BudgetKeys() {}
}
