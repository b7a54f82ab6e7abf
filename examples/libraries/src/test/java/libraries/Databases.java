package libraries;

import com.zaxxer.hikari.HikariDataSource;
import io.biplane.junit.sim.Database;
import javax.sql.DataSource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

/** The schemas and pools of the tests. */
final class Databases {
    private Databases() {}

    /** Runs a script from the class path. */
    static void createSchema(Database db, String script) {
        new ResourceDatabasePopulator(new ClassPathResource(script)).execute(db.dataSource());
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
