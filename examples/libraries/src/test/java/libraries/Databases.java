package libraries;

import com.zaxxer.hikari.HikariDataSource;
import io.biplane.junit.sim.Database;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.datasource.init.ScriptUtils;

/** The schemas and pools of the tests. */
final class Databases {
    private Databases() {}

    /** Runs a script from the class path in one transaction, in which a new table's indexes need no backfill. */
    static void createSchema(Database db, String script) {
        try (var connection = db.dataSource().getConnection(); var statement = connection.createStatement()) {
            statement.execute("SET autocommit_before_ddl = off");
            connection.setAutoCommit(false);
            ScriptUtils.executeSqlScript(connection, new ClassPathResource(script));
            connection.commit();
        } catch (SQLException failed) {
            throw new IllegalStateException(failed);
        }
    }

    /** An instance's pool. Call this in its factory. */
    static DataSource pool(Database db) {
        var pool = new HikariDataSource();
        pool.setJdbcUrl(db.url() + "&socketTimeout=10");
        pool.setMinimumIdle(1);
        pool.setMaximumPoolSize(4);
        return pool;
    }
}
