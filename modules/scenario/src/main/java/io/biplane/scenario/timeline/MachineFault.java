package io.biplane.scenario.timeline;

import io.biplane.base.random.Latency;

import java.util.List;
import java.util.Locale;

/**
 * Faults of machines: processor, disk and clock. Each is a rule of its machine, which ends alone.
 */
public sealed interface MachineFault extends Verb
        permits MachineFault.OfProcessor, MachineFault.OfDisk, MachineFault.OfClock {
    /** Nodes on the machines that are meant. */
    List<Target> nodes();

    @Override
    default List<List<Target>> sides() {
        return List.of(nodes());
    }

    @Override
    default boolean outlivesProcess() {
        return !(this instanceof Pause || this instanceof StallActor);
    }

    @Override
    default String label(List<List<String>> names) {
        return labelled(names, ",");
    }

    /** Work takes longer, or stands still. */
    sealed interface OfProcessor extends MachineFault {}

    /** The disk is slow, refuses, or keeps something else than it was given. */
    sealed interface OfDisk extends MachineFault {}

    /** The wall clock is wrong. */
    sealed interface OfClock extends MachineFault {}

    /** {@code pause}: the process stands still (SIGSTOP); packets wait. */
    record Pause(List<Target> nodes) implements OfProcessor {
        public static final VerbFacts FACTS =
                new VerbFacts("pause", VerbFacts.Course.LASTS, true, VerbFacts.Effect.PAUSES);

        public Pause {
            nodes = List.copyOf(nodes);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }
    }

    /** {@code stall_actor}: one actor takes no message; all others go on. */
    record StallActor(List<Target> nodes, ActorName actor) implements OfProcessor {
        public static final VerbFacts FACTS =
                new VerbFacts("stall_actor", VerbFacts.Course.LASTS, true, VerbFacts.Effect.NONE);

        public StallActor {
            nodes = List.copyOf(nodes);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

        @Override
        public String label(List<List<String>> names) {
            return labelled(names, ",") + ": " + actor;
        }
    }

    /** {@code slow_disk}: each sync takes this long. */
    record SlowDisk(List<Target> nodes, Latency sync) implements OfDisk {
        public static final VerbFacts FACTS =
                new VerbFacts("slow_disk", VerbFacts.Course.LASTS, true, VerbFacts.Effect.NONE);

        public SlowDisk {
            nodes = List.copyOf(nodes);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

        @Override
        public String label(List<List<String>> names) {
            return labelled(names, ",") + " to " + Amounts.latency(sync);
        }
    }

    /** {@code disk_stall}: no sync completes. */
    record DiskStall(List<Target> nodes) implements OfDisk {
        public static final VerbFacts FACTS =
                new VerbFacts("disk_stall", VerbFacts.Course.LASTS, true, VerbFacts.Effect.NONE);

        public DiskStall {
            nodes = List.copyOf(nodes);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }
    }

    /** {@code disk_full}: nothing more fits on the disk. */
    record DiskFull(List<Target> nodes) implements OfDisk {
        public static final VerbFacts FACTS =
                new VerbFacts("disk_full", VerbFacts.Course.LASTS, true, VerbFacts.Effect.NONE);

        public DiskFull {
            nodes = List.copyOf(nodes);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }
    }

    /** {@code sync_error}: every sync fails. */
    record SyncError(List<Target> nodes) implements OfDisk {
        public static final VerbFacts FACTS =
                new VerbFacts("sync_error", VerbFacts.Course.LASTS, true, VerbFacts.Effect.NONE);

        public SyncError {
            nodes = List.copyOf(nodes);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }
    }

    /** {@code lost_sync}: syncs are answered and keep nothing. */
    record LostSync(List<Target> nodes) implements OfDisk {
        public static final VerbFacts FACTS =
                new VerbFacts("lost_sync", VerbFacts.Course.LASTS, true, VerbFacts.Effect.NONE);

        public LostSync {
            nodes = List.copyOf(nodes);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }
    }

    /** {@code torn_tail}: a loss of power leaves a part of what was not synced. */
    record TornTail(List<Target> nodes) implements OfDisk {
        public static final VerbFacts FACTS =
                new VerbFacts("torn_tail", VerbFacts.Course.LASTS, true, VerbFacts.Effect.NONE);

        public TornTail {
            nodes = List.copyOf(nodes);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }
    }

    /** {@code damage_disk}: the device changes a record, and tells nobody. */
    record DamageDisk(List<Target> nodes, Store store, Damage damage) implements OfDisk {
        public static final VerbFacts FACTS =
                new VerbFacts("damage_disk", VerbFacts.Course.MOMENT, true, VerbFacts.Effect.NONE);

        /** What a node keeps on its disk. */
        public enum Store {
            /** Who it is and what it promised. */
            RECORDS,
            /** Raft logs. */
            LOG,
            /** Beginnings of Raft logs, as they were when they were cut. */
            SNAPSHOTS,
            /** Rows of ranges. */
            ROWS
        }

        /** What happens to the record. */
        public enum Damage {
            /** A bit of it flips. */
            BIT_ROT,
            /** Another one was written to its place. */
            MISDIRECTED_WRITE,
            /** Its place reads as before it was written. */
            STALE_READ
        }

        public DamageDisk {
            nodes = List.copyOf(nodes);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

        @Override
        public String label(List<List<String>> names) {
            return labelled(names, ",") + " by " + word(damage) + " in " + word(store);
        }
    }

    /** {@code lose_cores}: so many cores of each machine do no work; one always does. */
    record LoseCores(List<Target> nodes, int cores) implements OfProcessor {
        public static final VerbFacts FACTS =
                new VerbFacts("lose_cores", VerbFacts.Course.LASTS, true, VerbFacts.Effect.NONE);

        public LoseCores {
            nodes = List.copyOf(nodes);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

        @Override
        public String label(List<List<String>> names) {
            return labelled(names, ",") + " by " + cores;
        }
    }

    /** {@code slow_cpu}: all work takes {@code factor} times as long. */
    record SlowCpu(List<Target> nodes, double factor) implements OfProcessor {
        public static final VerbFacts FACTS =
                new VerbFacts("slow_cpu", VerbFacts.Course.LASTS, true, VerbFacts.Effect.NONE);

        public SlowCpu {
            nodes = List.copyOf(nodes);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

        @Override
        public String label(List<List<String>> names) {
            return labelled(names, ",") + " by " + Amounts.number(factor) + "x";
        }
    }

    /**
     * {@code heap_pressure}: between pauses for garbage collections all work takes {@code factor}
     * times as long.
     */
    record HeapPressure(
            List<Target> nodes, Latency.Uniform pause, Latency.Uniform interval, double factor)
            implements OfProcessor {
        public static final VerbFacts FACTS =
                new VerbFacts("heap_pressure", VerbFacts.Course.LASTS, true, VerbFacts.Effect.NONE);

        public HeapPressure {
            nodes = List.copyOf(nodes);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

        @Override
        public String label(List<List<String>> names) {
            return labelled(names, ",") + " with pauses of " + Amounts.latency(pause);
        }
    }

    /**
     * {@code clock_jump}: the clock moves at once, by a signed amount; healed by the opposite jump.
     */
    record ClockJump(List<Target> nodes, long byNanos) implements OfClock {
        public static final VerbFacts FACTS =
                new VerbFacts("clock_jump", VerbFacts.Course.LASTS, true, VerbFacts.Effect.NONE);

        public ClockJump {
            nodes = List.copyOf(nodes);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

        @Override
        public String label(List<List<String>> names) {
            return labelled(names, ",") + " by " + Amounts.signed(byNanos);
        }
    }

    /** {@code clock_skew}: the clock runs fast (positive) or slow by parts in a million. */
    record ClockSkew(List<Target> nodes, double driftPpm) implements OfClock {
        public static final VerbFacts FACTS =
                new VerbFacts("clock_skew", VerbFacts.Course.LASTS, true, VerbFacts.Effect.NONE);

        public ClockSkew {
            nodes = List.copyOf(nodes);
        }

        @Override
        public VerbFacts facts() {
            return FACTS;
        }

        @Override
        public String label(List<List<String>> names) {
            return labelled(names, ",") + " by " + Amounts.number(driftPpm) + "ppm";
        }
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
