package library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.junit.BiplaneTest;
import io.biplane.junit.Nodes;
import io.biplane.junit.sim.SimClock;
import io.biplane.junit.sim.Sql;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.boot.sql.init.DatabaseInitializationSettings;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.DependsOn;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

import java.util.List;
import java.util.UUID;

import javax.sql.DataSource;

/** Small applications whose seeds start from a copy of the migrated stores, or must not. */
public final class Copies {
    private Copies() {}

    /** A migration, a write of the application, and a migration of another database. */
    static class Start {
        @Bean
        static DataSource pool(Environment environment) {
            return new DriverManagerDataSource("jdbc:postgresql://db/"
                    + environment.getProperty("database", "library") + "?user=clerk");
        }

        @Bean
        static DataSourceScriptDatabaseInitializer first(DataSource pool, Environment environment) {
            return new DataSourceScriptDatabaseInitializer(
                    pool, script(environment.getProperty("script", "db/shelves.sql")));
        }

        @Bean
        @DependsOn("first")
        static InitializingBean own(DataSource pool) {
            return () -> new JdbcTemplate(pool).execute("CREATE TABLE starts (k INT PRIMARY KEY)");
        }

        @Bean
        @DependsOn("own")
        static DataSourceScriptDatabaseInitializer second() {
            return new DataSourceScriptDatabaseInitializer(
                    new DriverManagerDataSource("jdbc:postgresql://db/branch"),
                    script("db/changelog/books.sql"));
        }

        static DatabaseInitializationSettings script(String location) {
            var settings = new DatabaseInitializationSettings();
            settings.setSchemaLocations(List.of(location));
            settings.setMode(DatabaseInitializationMode.ALWAYS);
            return settings;
        }
    }

    /** What a copy holds is older than the run. */
    static boolean isCopied(Sql sql, String table) {
        try {
            sql.query("SELECT * FROM " + table + " AS OF SYSTEM TIME '-5s'");
            return true;
        } catch (AssertionError refused) {
            assertThat(refused).hasMessageContaining("does not exist");
            return false;
        }
    }

    private static List<?> rangeOf(Sql sql, String table) {
        return sql.query("SELECT range_id FROM [SHOW RANGES FROM TABLE " + table + "]");
    }

    @SpringJUnitConfig(Start.class)
    public static class Copied {
        @BiplaneTest(seeds = 2)
        void test(Sql sql, SimClock clock, @Autowired DataSource pool) {
            assertThat(isCopied(sql, "shelves")).isTrue();
            assertThat(isCopied(sql, "starts")).isFalse();
            assertThat(isCopied(sql, "branch.books")).isFalse();
            assertThat(sql.query("SELECT * FROM starts, branch.books")).isEmpty();
            assertThat(sql.query("SELECT * FROM woods")).containsExactly(List.of("oak"));

            JdbcTemplate reader = new JdbcTemplate(
                    new DriverManagerDataSource("jdbc:postgresql://db/library?user=reader"));
            assertThat(reader.queryForList("SELECT id FROM shelves", Long.class))
                    .containsExactly(1L, 2L);
            assertThatThrownBy(() -> reader.execute("SELECT * FROM loans"))
                    .rootCause()
                    .hasMessageContaining("privilege");

            JdbcTemplate jdbc = new JdbcTemplate(pool);
            assertThat(jdbc.queryForObject("SHOW lock_timeout", String.class)).isEqualTo("7000");
            jdbc.update("INSERT INTO shelves (name) VALUES ('maps')");
            assertThatThrownBy(() -> jdbc.update("INSERT INTO shelves (name) VALUES ('poems')"))
                    .hasMessageContaining("by_name");
            jdbc.update("INSERT INTO loans VALUES ('second')");
            assertThat(sql.query("SELECT * FROM loans"))
                    .containsExactly(List.of("first"), List.of("second"));
            jdbc.execute("ALTER TABLE shelves ADD COLUMN floor INT DEFAULT 7");
            jdbc.execute("CREATE TABLE old (k INT PRIMARY KEY)");
            assertThat(sql.query("SELECT name, floor FROM shelves ORDER BY id"))
                    .containsExactly(
                            List.of("novels", 7L), List.of("poems", 7L), List.of("maps", 7L));
            for (String table : List.of("shelves", "loans", "starts")) {
                clock.await(() -> !rangeOf(sql, table).equals(rangeOf(sql, "old")))
                        .within("10s");
            }
        }
    }

    @SpringJUnitConfig(Start.class)
    @Nodes(1)
    abstract static class NotCopied {
        @BiplaneTest(seeds = 1)
        void test(Sql sql) {
            sql.query("SELECT * FROM shelves");
            assertThat(isCopied(sql, "shelves")).isFalse();
        }
    }

    @TestPropertySource(properties = "script=db/clock.sql")
    public static class ReadsTheClock extends NotCopied {}

    @TestPropertySource(properties = "script=db/session.sql")
    public static class SetsAVariable extends NotCopied {}

    @TestPropertySource(properties = "script=db/changefeed.sql")
    public static class LeavesAJob extends NotCopied {}

    @TestPropertySource(properties = "script=db/zone.sql")
    public static class HasAZone extends NotCopied {}

    @TestPropertySource(properties = "script=db/empty-shelves.sql")
    public static class InAnotherDatabaseEachTime extends NotCopied {
        @DynamicPropertySource
        static void name(DynamicPropertyRegistry properties) {
            properties.add("database", UUID::randomUUID);
        }
    }

    @TestPropertySource(properties = "spring.jpa.hibernate.ddl-auto=create-drop")
    public static class WithHibernatesSchema extends NotCopied {}

    @SpringJUnitConfig(classes = InJava.Migration.class, inheritLocations = false)
    public static class InJava extends NotCopied {
        static class Migration extends DataSourceScriptDatabaseInitializer {
            Migration(Environment environment) {
                super(Start.pool(environment), Start.script("db/shelves.sql"));
            }

            @Override
            public boolean initializeDatabase() {
                new JdbcTemplate(getDataSource()).execute("CREATE TABLE defaultdb.shelves (k INT)");
                return true;
            }
        }
    }
}
