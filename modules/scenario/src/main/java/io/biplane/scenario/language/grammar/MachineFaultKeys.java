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
            "No sync completes until healed. After storage.max_sync_duration the node ends"
                    + " itself, and comes back when the fault is over.",
            NODE);
    public static final VerbShape DISK_FULL = VerbShape.withShorthand(
            MachineFault.DiskFull.FACTS,
            "Nothing more fits on the disk. The node ends itself when a write finds no room, and "
                    + "comes back when the fault is over.",
            NODE);
    public static final VerbShape SYNC_ERROR = VerbShape.withShorthand(
            MachineFault.SyncError.FACTS,
            "Every sync fails. The node ends itself at the first one, and comes back when the "
                    + "fault is over.",
            NODE);
    public static final VerbShape LOST_SYNC = VerbShape.withShorthand(
            MachineFault.LostSync.FACTS,
            "Syncs are answered and keep nothing: a loss of power takes back all that was written"
                    + " since, acknowledged or not. A node that learns of it ends itself.",
            NODE);
    public static final VerbShape TORN_TAIL = VerbShape.withShorthand(
            MachineFault.TornTail.FACTS,
            "A loss of power leaves a part of the writes that were not synced, the last of them "
                    + "perhaps torn. Each store keeps a part of its own: the log may have a later "
                    + "write and the rows lack an earlier one.",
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
            "A bit flips, another record was written to the place, or the place reads as before it "
                    + "was written.");
    public static final VerbShape DAMAGE_DISK = VerbShape.of(
            MachineFault.DamageDisk.FACTS,
            "The device changes a record at random and tells nobody. The node finds it when it "
                    + "reads the record, and ends.",
            NODE,
            STORE,
            DAMAGE);
    public static final SchemaKey<Double> FACTOR = required(
            "factor", new Drawable<>(Quantities.FACTOR), "How many times as long all work takes.");
    public static final VerbShape SLOW_CPU =
            VerbShape.of(MachineFault.SlowCpu.FACTS, "Makes processors slow.", NODE, FACTOR);
    public static final SchemaKey<Latency.Uniform> STOP_OF_THE_WORLD = required(
            "pause",
            new Drawable<>(Quantities.LATENCY),
            "How long the process stands still for a collection.");
    public static final SchemaKey<Latency.Uniform> INTERVAL = defaulted(
            "interval", Quantities.LATENCY, "1s..5s", "How long it runs between two of them.");
    public static final SchemaKey<Double> SLOWER = defaulted(
            "factor",
            new Drawable<>(Quantities.FACTOR),
            "1.5",
            "How many times as long all work takes between them.");
    public static final VerbShape HEAP_PRESSURE = VerbShape.of(
            MachineFault.HeapPressure.FACTS,
            "Memory runs short: work takes longer, and again and again the process stands still "
                    + "to collect garbage.",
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
            "Makes a clock run fast or slow; healed by setting it right.",
            NODE,
            DRIFT);

    public static final SchemaKey<Integer> CORES = defaulted(
            "cores",
            new Drawable<>(Quantities.count("lost_cores", 1, 255)),
            "1",
            "How many cores are lost; one always stays.");
    public static final VerbShape LOSE_CORES = VerbShape.withShorthand(
            MachineFault.LoseCores.FACTS,
            "Takes cores away: each task is as fast as before, and fewer run at once.",
            NODE,
            CORES);

    private MachineFaultKeys() {}
}
