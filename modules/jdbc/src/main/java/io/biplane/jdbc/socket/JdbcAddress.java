package io.biplane.jdbc.socket;

import org.postgresql.ds.PGSimpleDataSource;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

import javax.sql.DataSource;

/**
 * Where a connection goes. It names no run: a connection belongs to the run of the thread that
 * opens it.
 *
 * @param port a node, or a load balancer as {@link io.biplane.testbed.border.Border#balancerOf}
 *     names it
 * @param virtualCluster its name within its cluster
 */
public record JdbcAddress(String port, String virtualCluster) {
    /** A URL for pgjdbc. Its host name is never resolved. */
    public String url() {
        return "jdbc:postgresql://biplane.invalid:26257/defaultdb?user=root&sslmode=disable"
                + "&gssEncMode=disable&options=" + encoded("-ccluster=" + virtualCluster)
                + "&socketFactory=" + SimSocketFactory.class.getName()
                + (port.isEmpty() ? "" : "&socketFactoryArg=" + encoded(port));
    }

    /** pgjdbc's own data source, without a pool. */
    public DataSource dataSource() {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(url());
        return source;
    }

    private static String encoded(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }
}
