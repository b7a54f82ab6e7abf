package io.biplane.junit.suite;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Properties;
import java.util.logging.Logger;

/**
 * The driver of {@code jdbc:biplane:} URLs. {@code jdbc:biplane:postgresql://db/shop} and
 * {@code jdbc:biplane:tc:postgresql:17:///shop} lead to the simulated cluster if the property
 * {@code biplane} is set, and otherwise to where they lead without {@code biplane:}.
 * {@code jdbc:biplane:///shop} needs the property.
 */
public final class BiplaneDriver implements Driver {
    private static final String PREFIX = "jdbc:biplane:";

    static {
        try {
            DriverManager.registerDriver(new BiplaneDriver());
        } catch (SQLException refused) {
            throw new ExceptionInInitializerError(refused);
        }
    }

    /** Any other URL is returned as it is. */
    static String unwrapped(String url) {
        return url.startsWith(PREFIX)
                ? (hasOtherDriver(url) ? "jdbc:" : "jdbc:postgresql:")
                        + url.substring(PREFIX.length())
                : url;
    }

    private static boolean hasOtherDriver(String url) {
        return url.matches(PREFIX + "[\\w-]+:.*");
    }

    @Override
    public @Nullable Connection connect(String url, Properties info) throws SQLException {
        if (!acceptsURL(url)) {
            return null;
        }
        if (Suite.current().isEmpty() && !hasOtherDriver(url)) {
            throw new SQLException(
                    "this jdbc:biplane: URL needs the simulated cluster: run the tests with -Dbiplane=on,"
                            + " or name another database for runs without it, as in"
                            + " jdbc:biplane:postgresql://localhost/shop",
                    "08001");
        }
        return DriverManager.getConnection(
                Suite.current().flatMap(suite -> suite.redirect(url)).orElse(unwrapped(url)), info);
    }

    @Override
    public boolean acceptsURL(String url) {
        return url.startsWith(PREFIX);
    }

    @Override
    public DriverPropertyInfo[] getPropertyInfo(String url, Properties info) {
        return new DriverPropertyInfo[0];
    }

    @Override
    public int getMajorVersion() {
        return 1;
    }

    @Override
    public int getMinorVersion() {
        return 0;
    }

    @Override
    public boolean jdbcCompliant() {
        return false;
    }

    @Override
    public Logger getParentLogger() throws SQLFeatureNotSupportedException {
        throw new SQLFeatureNotSupportedException();
    }
}
