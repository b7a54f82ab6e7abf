package io.biplane.kernel.disk;

import io.biplane.base.random.SimRandom;
import io.biplane.kernel.host.Disk;

import java.util.function.Supplier;

/**
 * Where the simulated forms of a disk's stores keep what outlives the process: objects in place of
 * files. Whoever changes a volume reports the change together with the way back. A killed process
 * keeps what it wrote (the page cache stays). A power loss runs the way back of every change that
 * no completed sync covers, newest first. A torn tail may spare a prefix of each volume's: a volume
 * keeps the order of its own changes, as a file with a log does, and two volumes keep none between
 * them.
 *
 * <p>For the stores alone: everybody else has bytes ({@link Disk#records}) or one of the stores.
 */
public interface SimulatedVolumes {
    /** The volume of that name; made by {@code create} when the disk does not have it yet. */
    <V> V volume(String name, Supplier<V> create);

    /**
     * Reports a change just made to a volume.
     *
     * @param volume its name
     * @param growthBytes by how much the change made the volume larger; negative when smaller
     * @param writtenBytes what the next sync has to move because of it; not negative
     * @param undo takes the change back; run at power loss unless a sync completed after this call
     */
    void written(String volume, long growthBytes, long writtenBytes, Undo undo);

    /** As the other, of a change that writes what it grows by. */
    default void written(String volume, long growthBytes, Undo undo) {
        written(volume, growthBytes, Math.max(0, growthBytes), undo);
    }

    /** The way back of one change. */
    @FunctionalInterface
    interface Undo {
        /** Takes it back. */
        void run();

        /**
         * Leaves as much of it as a device does that loses power while it writes: for a change that
         * is whole or absent, nothing.
         */
        default void tear(SimRandom random) {
            run();
        }
    }

    /**
     * The volumes of a simulated machine's disk.
     *
     * @throws IllegalArgumentException when it is a real one's, which has files
     */
    static SimulatedVolumes of(Disk disk) {
        if (disk instanceof SimulatedVolumes volumes) {
            return volumes;
        }
        throw new IllegalArgumentException(
                disk + " is no simulated machine's disk: open the store's form in files there");
    }

    /** Whether a loss of power would take something of a volume back now. */
    default boolean hasUnsynced(String volume) {
        return false;
    }
}
