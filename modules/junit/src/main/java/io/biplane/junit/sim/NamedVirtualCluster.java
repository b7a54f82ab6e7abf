package io.biplane.junit.sim;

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
        return clusters.of(name).activeVersion(clusters.addressOf(name)).toString();
    }
}
