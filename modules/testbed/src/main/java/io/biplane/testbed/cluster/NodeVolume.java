package io.biplane.testbed.cluster;

import io.biplane.kernel.record.RecordFile;
import io.biplane.storage.engine.Engine;
import io.biplane.storage.journal.PersistencePlugins;

/** What a node keeps on its simulated disk. */
public enum NodeVolume {
    /** Who the node is, what it promised, how often it started. */
    RECORDS(RecordFile.NAME, RecordFile.NAME),
    /** Raft logs. */
    LOG(PersistencePlugins.journalVolume(SimCluster.STORE), "logs"),
    /** Raft logs as they were when their beginnings were cut. */
    SNAPSHOTS(PersistencePlugins.snapshotVolume(SimCluster.STORE), "snapshots"),
    /** Rows of ranges. */
    ROWS(Engine.VOLUME, "rows");

    private final String volume;
    private final String store;

    NodeVolume(String volume, String store) {
        this.volume = volume;
        this.store = store;
    }

    /** What {@link io.biplane.kernel.host.DamagedStoreException#store} calls it. */
    public String store() {
        return store;
    }

    /** The volume's name on the disk. */
    public String volume() {
        return volume;
    }
}
