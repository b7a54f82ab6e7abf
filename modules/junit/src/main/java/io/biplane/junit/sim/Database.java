package io.biplane.junit.sim;

import org.jspecify.annotations.NullMarked;

import javax.sql.DataSource;

/**
 * A JDBC address of the simulated cluster, for code that builds its own pool. Connections go
 * through the load balancer to the test's virtual cluster, as {@code root}.
 */
@NullMarked
public interface Database {
    /** A URL for pgjdbc. Append more of its parameters with {@code &}. */
    String url();

    /** pgjdbc's data source for {@link #url}, without a pool. */
    DataSource dataSource();

    /**
     * The same virtual cluster on one node, without the load balancer.
     *
     * @param node a name, or a role that is resolved now: {@code n2},
     *     {@code leaseholder(main.orders)}
     */
    Database node(String node);

    /** Another virtual cluster, through the load balancer of its cluster: {@code system}. */
    Database virtualCluster(String name);
}
