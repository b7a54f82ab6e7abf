package io.biplane.junit.sim;

import io.biplane.junit.instance.TestMistake;
import io.biplane.testbed.cluster.SimCluster;

/**
 * A virtual cluster of the thread's run.
 *
 * @param name as the scenario has it
 */
record NamedVirtualCluster(String name) implements VirtualCluster {
    @Override
    public Sql sql() {
        return new RunSql(name);
    }

    @Override
    public String version() {
        var clusters = RunningTest.here().run().clusters();
        SimCluster cluster = clusters.of(name);
        String address = clusters.addressOf(name);
        boolean isOfTheFile = address.equals("system")
                || cluster.config().virtualClusters().stream()
                        .anyMatch(one -> one.name().equals(address));
        if (isOfTheFile || cluster.versionOrder().active(address).isPresent()) {
            return cluster.activeVersion(address).toString();
        }
        throw new TestMistake("no server has read the version of '" + name
                + "' yet: start its service, and let time pass");
    }
}
