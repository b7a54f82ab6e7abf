package shop;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;

/** A HikariCP pool that counts each thread's attempts. The services borrow one connection per attempt. */
class CountingPool extends HikariDataSource {
    private final ThreadLocal<Integer> borrowed = ThreadLocal.withInitial(() -> 0);

    @Override
    public Connection getConnection() throws SQLException {
        borrowed.set(borrowed.get() + 1);
        return super.getConnection();
    }

    /** The number of connections that the calling thread has asked for. */
    int borrowed() {
        return borrowed.get();
    }
}
