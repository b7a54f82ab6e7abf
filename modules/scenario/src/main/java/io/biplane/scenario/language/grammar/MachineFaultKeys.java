package io.biplane.scenario.language.grammar;

import static io.biplane.scenario.language.schema.SchemaKey.defaulted;
import static io.biplane.scenario.language.schema.SchemaKey.required;

import io.biplane.base.random.Latency;
import io.biplane.scenario.language.schema.Drawable;
import io.biplane.scenario.language.schema.ScalarType;
import io.biplane.scenario.language.schema.SchemaKey;
import io.biplane.scenario.language.types.Names;
import io.biplane.scenario.language.types.Quantities;
import io.biplane.scenario.timeline.MachineFault;
import io.biplane.scenario.timeline.Target;

import java.util.List;

/**
 * The verbs that harm disks, processors and clocks, and their keys; {@link VerbKeys} lists them.
 */
public final class MachineFaultKeys {
    private static final SchemaKey<List<Target>> NODE = VerbShape.NODE;

    public static final SchemaKey<Latency> SYNC =
            required("sync", new Drawable<>(Quantities.DELAY), "Time each sync takes.");
    public static final VerbShape SLOW_DISK =
            VerbShape.of(MachineFault.SlowDisk.FACTS, "Makes syncs slow.", NODE, SYNC);
    public static final VerbShape DISK_STALL = VerbShape.withShorthand(
            MachineFault.DiskStall.FACTS,
            "No sync completes until the fault is healed. After storage.max_sync_duration"
                    + " the node shuts itself down, and it restarts when the fault is over.",
            NODE);
    public static final VerbShape DISK_FULL = VerbShape.withShorthand(
            MachineFault.DiskFull.FACTS,
            "The disk is full. The node shuts itself down at the first write that does"
                    + " not fit, and restarts when the fault is over.",
            NODE);
    public static final VerbShape SYNC_ERROR = VerbShape.withShorthand(
            MachineFault.SyncError.FACTS,
            "Every sync fails. The node shuts itself down at the first one, and restarts"
                    + " when the fault is over.",
            NODE);
    public static final VerbShape LOST_SYNC = VerbShape.withShorthand(
            MachineFault.LostSync.FACTS,
            "Syncs succeed but persist nothing, so a power loss discards everything"
                    + " written since the fault began, acknowledged or not. A node that detects"
                    + " this shuts itself down.",
            NODE);
    public static final VerbShape TORN_TAIL = VerbShape.withShorthand(
            MachineFault.TornTail.FACTS,
            "A power loss keeps some of the unsynced writes, and the last of them may be"
                    + " torn. Each store keeps a different part, so the log may have a later write"
                    + " while the rows lack an earlier one.",
            NODE);
    public static final SchemaKey<MachineFault.DamageDisk.Store> STORE = required(
            "store",
            new Drawable<>(ScalarType.oneOf(
                    "store",
                    "store of a disk",
                    Names.wordsOf(MachineFault.DamageDisk.Store.values()))),
            "What is damaged: the Raft log, its snapshots, rows, or the node's own records.");
    public static final SchemaKey<MachineFault.DamageDisk.Damage> DAMAGE = defaulted(
            "by",
            new Drawable<>(ScalarType.oneOf(
                    "damage", "damage", Names.wordsOf(MachineFault.DamageDisk.Damage.values()))),
            "bit_rot",
            "The kind of damage: a flipped bit, another record written to the same place,"
                    + " or a read that returns the previous contents.");
    public static final VerbShape DAMAGE_DISK = VerbShape.of(
            MachineFault.DamageDisk.FACTS,
            "Silently corrupts a random record. The node detects it when it reads the"
                    + " record, and shuts itself down.",
            NODE,
            STORE,
            DAMAGE);
    public static final SchemaKey<Double> FACTOR = required(
            "factor", new Drawable<>(Quantities.FACTOR), "Factor by which all work is slower.");
    public static final VerbShape SLOW_CPU =
            VerbShape.of(MachineFault.SlowCpu.FACTS, "Makes processors slow.", NODE, FACTOR);
    public static final SchemaKey<Latency.Uniform> STOP_OF_THE_WORLD = required(
            "pause",
            new Drawable<>(Quantities.LATENCY),
            "Length of each garbage collection pause.");
    public static final SchemaKey<Latency.Uniform> INTERVAL =
            defaulted("interval", Quantities.LATENCY, "1s..5s", "Time between two pauses.");
    public static final SchemaKey<Double> SLOWER = defaulted(
            "factor",
            new Drawable<>(Quantities.FACTOR),
            "1.5",
            "Factor by which all work is slower between the pauses.");
    public static final VerbShape HEAP_PRESSURE = VerbShape.of(
            MachineFault.HeapPressure.FACTS,
            "Memory runs short: work is slower, and the process pauses repeatedly to collect garbage.",
            NODE,
            STOP_OF_THE_WORLD,
            INTERVAL,
            SLOWER);
    public static final SchemaKey<Long> BY =
            required("by", new Drawable<>(Quantities.SIGNED_DURATION), "How far the clock jumps.");
    public static final VerbShape CLOCK_JUMP = VerbShape.of(
            MachineFault.ClockJump.FACTS,
            "Moves a clock at once; healed by the opposite jump.",
            NODE,
            BY);
    public static final SchemaKey<Double> DRIFT = required(
            "drift",
            new Drawable<>(Quantities.PPM),
            "Rate by which the clock runs fast or slow, on top of its own drift.");
    public static final VerbShape CLOCK_SKEW = VerbShape.of(
            MachineFault.ClockSkew.FACTS,
            "Makes a clock run fast or slow; healing resets it to the correct time.",
            NODE,
            DRIFT);

    public static final SchemaKey<Integer> CORES = defaulted(
            "cores",
            new Drawable<>(Quantities.count("lost_cores", 1, 255)),
            "1",
            "Number of cores lost; at least one remains.");
    public static final VerbShape LOSE_CORES = VerbShape.withShorthand(
            MachineFault.LoseCores.FACTS,
            "Removes cores: each task is as fast as before, but fewer run in parallel.",
            NODE,
            CORES);

    private MachineFaultKeys() {}
}
