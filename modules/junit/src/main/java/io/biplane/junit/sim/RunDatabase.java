package io.biplane.junit.sim;

import io.biplane.jdbc.socket.JdbcAddress;
import io.biplane.testbed.border.Border;
import io.biplane.testbed.cluster.SimClusters;

import org.jspecify.annotations.NullMarked;

import java.util.Optional;

import javax.sql.DataSource;

/**
 * An address in the thread's run.
 *
 * @param named the virtual cluster; empty for the test's
 * @param gateway the node; empty for the load balancer
 * @param process as in {@link JdbcAddress}
 */
@NullMarked
record RunDatabase(Optional<String> named, Optional<String> gateway, int process)
        implements Database {
    static final RunDatabase MAIN = new RunDatabase(Optional.empty(), Optional.empty(), 0);

    RunDatabase from(int other) {
        return new RunDatabase(named, gateway, other);
    }

    @Override
    public String url() {
        return address().url();
    }

    @Override
    public DataSource dataSource() {
        return address().dataSource();
    }

    @Override
    public Database node(String node) {
        return new RunDatabase(named, Optional.of(new RunCluster().node(node).name()), process);
    }

    @Override
    public Database virtualCluster(String name) {
        return new RunDatabase(
                Optional.of(new RunCluster().virtualCluster(name).name()),
                Optional.empty(),
                process);
    }

    private JdbcAddress address() {
        RunningTest test = RunningTest.here();
        SimClusters clusters = test.run().clusters();
        String name = named.orElseGet(test::mainVirtualCluster);
        return new JdbcAddress(
                gateway.orElseGet(() -> Border.balancerOf(clusters.of(name))),
                clusters.addressOf(name),
                process,
                test.databaseOf(name));
    }
}
