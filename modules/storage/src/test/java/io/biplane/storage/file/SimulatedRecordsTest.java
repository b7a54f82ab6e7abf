package io.biplane.storage.file;

import io.biplane.base.random.SimRandom;
import io.biplane.kernel.host.Disk.SyncOutcome;
import io.biplane.kernel.host.Records;
import io.biplane.testkit.FakeDisk;

/** Records on a simulated disk. */
class SimulatedRecordsTest extends RecordsContract {
    @Override
    Machine machine() {
        FakeDisk disk = new FakeDisk();
        return new Machine() {
            @Override
            public Records records() {
                return disk.records();
            }

            @Override
            public void sync() {
                disk.sync(outcome -> {});
                disk.completeSync(SyncOutcome.SYNCED);
            }

            @Override
            public void restart() {
                disk.kill();
            }

            @Override
            public void losePower(SimRandom random) {
                disk.powerOffTearing(random);
            }
        };
    }
}
