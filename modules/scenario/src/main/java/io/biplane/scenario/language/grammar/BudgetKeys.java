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
            "Whether a permanent fault (wipe, damage_disk) waits while it would cost a"
                    + " range its quorum, given the current placement. Replicas on nodes that are"
                    + " down or cut off do not count. The fault also waits while a range is about"
                    + " to gain replicas. A decommission waits while it could move half of a"
                    + " range's replicas to disks that are damaged or lose syncs.");
    public static final SchemaKey<Integer> MAX_UNAVAILABLE = optional(
            "max_unavailable",
            Quantities.count("node-count", 1, 300),
            "Maximum number of nodes per cluster that are down, paused, cut off, still"
                    + " starting or without a disk at the same time. A step that would exceed it"
                    + " waits; a restart or an upgrade waits before each node.");
    public static final SchemaKey<Boolean> SAFETY_ONLY = defaulted(
            "safety_only",
            Names.BOOLEAN,
            "false",
            "Whether only 'always' is checked, so that faults may stop all service."
                    + " Bounds, 'sometimes' and the expectations of steps are skipped.");
    public static final SchemaKey<List<List<Long>>> QUIET = optional(
            "quiet",
            ListShape.of(ListShape.of(Quantities.DURATION, 2), 1),
            "Windows without faults: [[20s, 40s]]. At the start of each, all faults are"
                    + " healed and dead or drained nodes are started. Faults and restarts that"
                    + " 'every' schedules in the window are skipped, and other faults wait. By its"
                    + " end every range must have a leader, a leaseholder and all its replicas, and"
                    + " every load must be served, or the run fails.");

    /** What faults may do. */
    public static final SectionShape BUDGET = SectionShape.of(
            "budget",
            "Limits on what the timeline's faults may do, and when. A step that has to"
                    + " wait reports why. A 'heal' without a step cancels waiting steps.",
            RECOVERABLE,
            MAX_UNAVAILABLE,
            SAFETY_ONLY,
            QUIET);

    private BudgetKeys() {}
}
