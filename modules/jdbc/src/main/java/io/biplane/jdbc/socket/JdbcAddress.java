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
 * @param process connections leave from the machine of the process that {@link Sockets#add} has
 *     given this number, or for 0 from that of the thread that opens them
 * @param database within the virtual cluster
 */
public record JdbcAddress(String port, String virtualCluster, int process, String database) {
    /** Stands between the port and the process in the argument of the socket factory. */
    static final String FROM = "@";

    /**
     * The parameter that {@link Redirect} turns into one of pgjdbc's {@code options}. Those of the
     * URL would replace the application's own.
     */
    static final String VIRTUAL_CLUSTER = "virtualCluster";

    /** A URL for pgjdbc. Its host name is never resolved. */
    public String url() {
        String argument = port + (process == 0 ? "" : FROM + process);
        return "jdbc:postgresql://biplane.invalid:26257/" + encoded(database)
                + "?user=root&sslmode=disable"
                + "&gssEncMode=disable&" + VIRTUAL_CLUSTER + "=" + encoded(virtualCluster)
                + "&socketFactory=" + SimSocketFactory.class.getName()
                + (argument.isEmpty() ? "" : "&socketFactoryArg=" + encoded(argument));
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
