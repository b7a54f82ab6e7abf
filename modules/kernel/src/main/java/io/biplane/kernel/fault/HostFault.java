package io.biplane.kernel.fault;

import io.biplane.base.random.Latency;

/**
 * What is wrong with a machine while a fault is in force. Each kind says what several of it come to
 * when they overlap.
 */
public sealed interface HostFault {
    /** Bounds of {@link SlowCpu}, also for several together. */
    double FACTOR_MIN = 0.001;

    double FACTOR_MAX = 1e6;

    /**
     * From here on a clock would stand still or run backwards; several drifts together stay below.
     */
    long DRIFT_PPM_LIMIT = 1_000_000;

    /** How the machine's disk answers a process that writes and syncs. */
    enum DiskAnswer {
        AS_USUAL,
        /** Perhaps never. */
        LATE,
        REFUSED,
        /** With a success that is not true. */
        UNTRUE
    }

    /** Under this fault alone. */
    default DiskAnswer diskAnswer() {
        return switch (this) {
            case SlowDisk _, DiskStall _ -> DiskAnswer.LATE;
            case FailingSyncs _ -> DiskAnswer.REFUSED;
            case SmallDisk small ->
                small.capacityBytes() == 0 ? DiskAnswer.REFUSED : DiskAnswer.AS_USUAL;
            case LostSyncs _ -> DiskAnswer.UNTRUE;
            case TornTails _,
                    Pause _,
                    StalledActor _,
                    SlowCpu _,
                    LostCores _,
                    ClockDrift _,
                    ClockOffset _ -> DiskAnswer.AS_USUAL;
        };
    }

    /**
     * The process stands still, as one that got SIGSTOP: no task, no timer; packets wait at its
     * door. It goes on when no pause is left. Ends with the process.
     */
    record Pause() implements HostFault {}

    /**
     * One actor is stuck, as one whose thread waits for a lock that nobody gives back: it takes no
     * message, nor its parent's word to stop, and all wait in its mailbox. Its children go on. It
     * goes on when no stall of it is left. Ends with the process.
     *
     * @param path of the actor in its system: {@code /user/liveness}
     */
    record StalledActor(String path) implements HostFault {
        public StalledActor {
            if (!path.startsWith("/")) {
                throw new IllegalArgumentException("an actor's path begins with /, not " + path);
            }
        }
    }

    /**
     * All work takes {@code factor} times as long from the next task on. Several multiply. Slowed
     * work that is under way when the factor changes follows it within 100 ms, or within its
     * nominal time if that is longer.
     *
     * @param factor 0.001 … 1,000,000; 2 is half as fast
     */
    record SlowCpu(double factor) implements HostFault {
        public SlowCpu {
            if (!(factor >= FACTOR_MIN && factor <= FACTOR_MAX)) {
                throw new IllegalArgumentException("factor must be in 0.001 … 1e6, is " + factor);
            }
        }
    }

    /**
     * So many cores begin no task; what runs on them is finished. Several add up, and one core
     * always stays.
     *
     * @param count at least 1
     */
    record LostCores(int count) implements HostFault {
        public LostCores {
            if (count < 1) {
                throw new IllegalArgumentException("count must be at least 1, is " + count);
            }
        }
    }

    /**
     * A disk sync takes this long, or the disk's own latency if that is longer. Of several, each
     * sync takes the longest that is drawn.
     */
    record SlowDisk(Latency sync) implements HostFault {}

    /** No disk sync completes. Those that wait go to the device when no stall is left. */
    record DiskStall() implements HostFault {}

    /** Every disk sync fails. What it covers stays in the page cache, not durable. */
    record FailingSyncs() implements HostFault {}

    /** Every disk sync reports success and makes nothing durable: a lying device. */
    record LostSyncs() implements HostFault {}

    /** A loss of power keeps a random prefix of each volume's changes that were not synced. */
    record TornTails() implements HostFault {}

    /**
     * The disk holds no more than this. Of several, and of the disk's own capacity, the smallest
     * counts.
     *
     * @param capacityBytes at least 0; below what the disk holds it is full at once
     */
    record SmallDisk(long capacityBytes) implements HostFault {
        public SmallDisk {
            if (capacityBytes < 0) {
                throw new IllegalArgumentException(
                        "capacity must not be negative, is " + capacityBytes);
            }
        }
    }

    /**
     * The wall clock runs fast (positive) or slow, on top of its own drift. Several add up. When it
     * ends, the clock is set right by what it has gained or lost meanwhile.
     *
     * @param ppm parts per million, less than a million either way; thousandths count
     */
    record ClockDrift(double ppm) implements HostFault {
        public ClockDrift {
            if (Math.abs(ppm) >= DRIFT_PPM_LIMIT) {
                throw new IllegalArgumentException("drift must be below a million ppm, is " + ppm);
            }
        }
    }

    /** The wall clock is off by so much more, forwards or backwards. Several add up. */
    record ClockOffset(long nanos) implements HostFault {}
}
