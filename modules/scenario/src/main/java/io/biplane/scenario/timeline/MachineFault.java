package io.biplane.scenario.timeline;

import io.biplane.base.random.Latency;
import io.biplane.scenario.timeline.VerbFacts.Cost;
import io.biplane.scenario.timeline.VerbFacts.Course;
import io.biplane.scenario.timeline.VerbFacts.Effect;
import io.biplane.scenario.timeline.VerbFacts.Role;
import io.biplane.scenario.timeline.VerbFacts.Trait;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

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
        return !facts().endsWithProcess();
    }

    /** Whether a node may end itself over it. */
    default boolean mayEndProcess() {
        return switch (this) {
            case OfDisk _, OfClock _ -> true;
            case OfProcessor _ -> false;
        };
    }

    /** Work takes longer, or stands still. */
    sealed interface OfProcessor extends MachineFault {}

    /** The disk is slow, refuses, or keeps something else than it was given. */
    sealed interface OfDisk extends MachineFault {
        /** How it shows. */
        Symptom symptom();
    }

    /** How a fault of a disk shows, which decides what it conflicts with and when it is judged. */
    enum Symptom {
        /** Answers come late. */
        DELAY,
        /** No answer comes. */
        STALL,
        /** Requests fail, and the node ends itself. */
        REFUSAL,
        /** Answers are lies, which a loss of power shows. */
        LOST_WRITES,
        /** Nothing changes before a loss of power. */
        TORN_WRITES,
        /** Nothing changes before a record is read. */
        BAD_RECORD;

        /** Whether it needs a process, and cannot be told from another such fault of its disk. */
        public boolean changesAnswers() {
            return this != TORN_WRITES && this != BAD_RECORD;
        }

        /** Whether it does nothing unless its machine loses power. */
        public boolean needsPowerLoss() {
            return this == LOST_WRITES || this == TORN_WRITES;
        }

        /** Whether a verb is a fault of a disk that shows in this way. */
        public boolean isOf(Verb verb) {
            return verb instanceof OfDisk fault && fault.symptom() == this;
        }
    }

    /** The wall clock is wrong. */
    sealed interface OfClock extends MachineFault {
        /** How far it moves the clock at once. */
        long byNanos();

        /** How much faster it lets the clock run. */
        double driftPpm();
    }

    /** {@code pause}: the process stands still (SIGSTOP); packets wait. */
    @Declared(
            word = "pause",
            role = Role.FAULT,
            course = Course.LASTS,
            effect = Effect.PAUSES,
            cost = Cost.NODES,
            traits = Trait.HANGS_PROCESS,
            doc = "SIGSTOP: the process is suspended, and packets for it wait.")
    record Pause(List<Target> nodes) implements OfProcessor {}

    /** {@code stall_actor}: one actor takes no message; all others go on. */
    @Declared(
            word = "stall_actor",
            role = Role.FAULT,
            course = Course.LASTS,
            cost = Cost.NONE,
            traits = Trait.HANGS_PROCESS,
            doc = "One actor of a node's process stops processing its mailbox until the fault"
                    + " is healed. All other actors continue.")
    record StallActor(
            List<Target> nodes,

            @Key(
                    name = "actor",
                    form = Form.ACTOR,
                    isDrawn = true,
                    doc =
                            "Path of the actor in the node's process, or replica(main.kv) for a range's"
                                    + " replica there.")
            ActorName actor)
            implements OfProcessor {
        @Override
        public String label(List<List<String>> names) {
            return labelled(names, ",") + ": " + actor;
        }
    }

    /** {@code slow_disk}: each sync takes this long. */
    @Declared(
            word = "slow_disk",
            role = Role.FAULT,
            course = Course.LASTS,
            cost = Cost.NONE,
            doc = "Makes syncs slow.")
    record SlowDisk(
            List<Target> nodes,

            @Key(name = "sync", form = Form.DELAY, isDrawn = true, doc = "Time each sync takes.")
            Latency sync)
            implements OfDisk {
        @Override
        public String label(List<List<String>> names) {
            return labelled(names, ",") + " to " + Amounts.latency(sync);
        }

        @Override
        public Symptom symptom() {
            return Symptom.DELAY;
        }
    }

    /** {@code disk_stall}: no sync completes. */
    @Declared(
            word = "disk_stall",
            role = Role.FAULT,
            course = Course.LASTS,
            cost = Cost.NODES,
            doc = "No sync completes until the fault is healed. After storage.max_sync_duration"
                    + " the node shuts itself down, and it restarts when the fault is over.")
    record DiskStall(List<Target> nodes) implements OfDisk {
        @Override
        public Symptom symptom() {
            return Symptom.STALL;
        }
    }

    /** {@code disk_full}: nothing more fits on the disk. */
    @Declared(
            word = "disk_full",
            role = Role.FAULT,
            course = Course.LASTS,
            cost = Cost.NODES,
            doc = "The disk is full. The node shuts itself down at the first write that does"
                    + " not fit, and restarts when the fault is over.")
    record DiskFull(List<Target> nodes) implements OfDisk {
        @Override
        public Symptom symptom() {
            return Symptom.REFUSAL;
        }
    }

    /** {@code sync_error}: every sync fails. */
    @Declared(
            word = "sync_error",
            role = Role.FAULT,
            course = Course.LASTS,
            cost = Cost.NODES,
            doc = "Every sync fails. The node shuts itself down at the first one, and restarts"
                    + " when the fault is over.")
    record SyncError(List<Target> nodes) implements OfDisk {
        @Override
        public Symptom symptom() {
            return Symptom.REFUSAL;
        }
    }

    /** {@code lost_sync}: syncs are answered and keep nothing. */
    @Declared(
            word = "lost_sync",
            role = Role.FAULT,
            course = Course.LASTS,
            cost = Cost.NODES_FOR_GOOD,
            doc = "Syncs succeed but persist nothing, so a power loss discards everything"
                    + " written since the fault began, acknowledged or not. A node that detects"
                    + " this shuts itself down.")
    record LostSync(List<Target> nodes) implements OfDisk {
        @Override
        public Symptom symptom() {
            return Symptom.LOST_WRITES;
        }
    }

    /** {@code torn_tail}: a loss of power leaves a part of what was not synced. */
    @Declared(
            word = "torn_tail",
            role = Role.FAULT,
            course = Course.LASTS,
            cost = Cost.NONE,
            doc = "A power loss keeps some of the unsynced writes, and the last of them may be"
                    + " torn. Each store keeps a different part, so the log may have a later write"
                    + " while the rows lack an earlier one.")
    record TornTail(List<Target> nodes) implements OfDisk {
        @Override
        public Symptom symptom() {
            return Symptom.TORN_WRITES;
        }
    }

    /** {@code damage_disk}: the device changes a record, and tells nobody. */
    @Declared(
            word = "damage_disk",
            role = Role.FAULT,
            course = Course.MOMENT,
            cost = Cost.NODES_FOR_GOOD,
            doc = "Silently corrupts a random record. The node detects it when it reads the"
                    + " record, and shuts itself down.")
    record DamageDisk(
            List<Target> nodes,

            @Key(
                    name = "store",
                    form = Form.STORE,
                    isDrawn = true,
                    doc =
                            "What is damaged: the Raft log, its snapshots, rows, or the node's own records.")
            Store store,

            @Key(
                    name = "by",
                    form = Form.DAMAGE,
                    isDrawn = true,
                    otherwise = "bit_rot",
                    doc =
                            "The kind of damage: a flipped bit, another record written to the same place,"
                                    + " or a read that returns the previous contents.")
            Damage damage)
            implements OfDisk {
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

        @Override
        public String label(List<List<String>> names) {
            return labelled(names, ",") + " by " + word(damage) + " in " + word(store);
        }

        @Override
        public Symptom symptom() {
            return Symptom.BAD_RECORD;
        }
    }

    /** {@code lose_cores}: so many cores of each machine do no work; one always does. */
    @Declared(
            word = "lose_cores",
            role = Role.FAULT,
            course = Course.LASTS,
            cost = Cost.NONE,
            doc = "Removes cores: each task is as fast as before, but fewer run in parallel.")
    record LoseCores(
            List<Target> nodes,

            @Key(
                    name = "cores",
                    form = Form.CORES,
                    isDrawn = true,
                    otherwise = "1",
                    doc = "Number of cores lost; at least one remains.")
            int cores)
            implements OfProcessor {
        @Override
        public String label(List<List<String>> names) {
            return labelled(names, ",") + " by " + cores;
        }
    }

    /** {@code slow_cpu}: all work takes {@code factor} times as long. */
    @Declared(
            word = "slow_cpu",
            role = Role.FAULT,
            course = Course.LASTS,
            cost = Cost.NONE,
            doc = "Makes processors slow.")
    record SlowCpu(
            List<Target> nodes,

            @Key(
                    name = "factor",
                    form = Form.FACTOR,
                    isDrawn = true,
                    doc = "Factor by which all work is slower.")
            double factor)
            implements OfProcessor {
        @Override
        public String label(List<List<String>> names) {
            return labelled(names, ",") + " by " + Amounts.number(factor) + "x";
        }

        @Override
        public Optional<String> weakness() {
            return factor == 1 ? Optional.of("its 'factor' is 1") : Optional.empty();
        }
    }

    /**
     * {@code heap_pressure}: between pauses for garbage collections all work takes {@code factor}
     * times as long.
     */
    @Declared(
            word = "heap_pressure",
            role = Role.FAULT,
            course = Course.LASTS,
            cost = Cost.NONE,
            doc =
                    "Memory runs short: work is slower, and the process pauses repeatedly to collect garbage.")
    record HeapPressure(
            List<Target> nodes,

            @Key(
                    name = "pause",
                    form = Form.LATENCY,
                    isDrawn = true,
                    doc = "Length of each garbage collection pause.")
            Latency.Uniform pause,

            @Key(
                    name = "interval",
                    form = Form.LATENCY,
                    otherwise = "1s..5s",
                    doc = "Time between two pauses.")
            Latency.Uniform interval,

            @Key(
                    name = "factor",
                    form = Form.FACTOR,
                    isDrawn = true,
                    otherwise = "1.5",
                    doc = "Factor by which all work is slower between the pauses.")
            double factor)
            implements OfProcessor {
        @Override
        public String label(List<List<String>> names) {
            return labelled(names, ",") + " with pauses of " + Amounts.latency(pause);
        }
    }

    /**
     * {@code clock_jump}: the clock moves at once, by a signed amount; healed by the opposite jump.
     */
    @Declared(
            word = "clock_jump",
            role = Role.FAULT,
            course = Course.LASTS,
            cost = Cost.NONE,
            doc = "Moves a clock at once; healed by the opposite jump.")
    record ClockJump(
            List<Target> nodes,

            @Key(
                    name = "by",
                    form = Form.SIGNED_DURATION,
                    isDrawn = true,
                    doc = "How far the clock jumps.")
            long byNanos)
            implements OfClock {
        @Override
        public double driftPpm() {
            return 0;
        }

        @Override
        public String label(List<List<String>> names) {
            return labelled(names, ",") + " by " + Amounts.signed(byNanos);
        }

        @Override
        public Optional<String> weakness() {
            return byNanos == 0 ? Optional.of("its 'by' is 0s") : Optional.empty();
        }
    }

    /** {@code clock_skew}: the clock runs fast (positive) or slow by parts in a million. */
    @Declared(
            word = "clock_skew",
            role = Role.FAULT,
            course = Course.LASTS,
            cost = Cost.NONE,
            doc = "Makes a clock run fast or slow; healing resets it to the correct time.")
    record ClockSkew(
            List<Target> nodes,

            @Key(
                    name = "drift",
                    form = Form.PPM,
                    isDrawn = true,
                    doc = "Rate by which the clock runs fast or slow, on top of its own drift.")
            double driftPpm)
            implements OfClock {
        @Override
        public long byNanos() {
            return 0;
        }

        @Override
        public String label(List<List<String>> names) {
            return labelled(names, ",") + " by " + Amounts.number(driftPpm) + "ppm";
        }

        @Override
        public Optional<String> weakness() {
            return Math.abs(driftPpm) < 0.001
                    ? Optional.of("its 'drift' is below 0.001ppm")
                    : Optional.empty();
        }
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
