package library;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;

/** A driver that wraps pgjdbc. */
public class CountingDriver extends org.postgresql.Driver {
    static final AtomicInteger CONNECTS = new AtomicInteger();

    @Override
    public boolean acceptsURL(String url) {
        return url.startsWith("jdbc:counting:");
    }

    @Override
    public Connection connect(String url, Properties properties) throws SQLException {
        CONNECTS.incrementAndGet();
        return super.connect(url.replace("counting:", ""), properties);
    }
}
