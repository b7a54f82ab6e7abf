package io.biplane.runner;

import io.biplane.kernel.sim.Simulation;
import io.biplane.runner.sql.SqlSetUp;
import io.biplane.scenario.model.Scenario;
import io.biplane.scenario.model.SetUpSpec;
import io.biplane.testbed.client.SetUpFailed;
import io.biplane.testbed.cluster.SimClusters;
import io.biplane.testbed.wire.ClusterWire;

import org.jspecify.annotations.NullMarked;

import java.util.List;

/** Applies SQL files to an empty cluster that has no load, no faults and no recorders. */
@NullMarked
public final class MigrationCheck {
    private MigrationCheck() {}

    /**
     * @param scenario gives the cluster and the seed
     * @throws SetUpFailed if the cluster does not start, or a statement gets no answer
     */
    public static void run(Scenario scenario, List<SetUpSpec> files, SqlSetUp.Observer observer) {
        try (Simulation simulation = Simulation.builder()
                .seed(scenario.seed())
                .stopOnBugs(true)
                .codecs(ClusterWire.CODECS)
                .build()) {
            SimClusters clusters = SimClusters.create(simulation, Translation.clusters(scenario));
            clusters.boot();
            if (!clusters.runUntilReady(World.BOOT_PATIENCE_NANOS)) {
                throw new SetUpFailed("the cluster did not start");
            }
            SqlSetUp.run(files, clusters, observer);
        }
    }
}
