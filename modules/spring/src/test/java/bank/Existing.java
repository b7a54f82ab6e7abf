package bank;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.junit.containers.BiplaneContainer;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceInitializationAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.boot.testcontainers.service.connection.ServiceConnectionAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.TestPropertySource;
import org.springframework.transaction.annotation.Transactional;
import org.testcontainers.postgresql.PostgreSQLContainer;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.stream.Stream;

/** Ordinary tests, as a team has them. {@link #main} stands for its build. */
public final class Existing {
    private Existing() {}

    /** Runs the nested classes with these names, and prints each result. */
    public static void main(String[] names) {
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(Stream.of(names)
                                        .map(name -> DiscoverySelectors.selectClass(
                                                "bank.Existing$" + name))
                                        .toList())
                                .build(),
                        new TestExecutionListener() {
                            @Override
                            public void executionFinished(
                                    TestIdentifier test, TestExecutionResult result) {
                                if (test.isTest() || result.getThrowable().isPresent()) {
                                    System.out.println("build: " + result.getStatus() + " "
                                            + test.getDisplayName());
                                    result.getThrowable()
                                            .ifPresent(
                                                    thrown -> thrown.printStackTrace(System.out));
                                }
                            }
                        });
    }

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({
        DataSourceAutoConfiguration.class,
        DataSourceInitializationAutoConfiguration.class,
        DataSourceTransactionManagerAutoConfiguration.class,
        JdbcTemplateAutoConfiguration.class,
        ServiceConnectionAutoConfiguration.class
    })
    static class Bank {}

    @Retention(RetentionPolicy.RUNTIME)
    @SpringBootTest(
            classes = Bank.class,
            webEnvironment = SpringBootTest.WebEnvironment.NONE,
            properties = {"spring.config.name=bank", "spring.main.banner-mode=off"})
    @interface BankTest {}

    abstract static class WithDatabase {
        @Autowired
        JdbcTemplate jdbc;

        String value(String query) {
            return jdbc.queryForObject(query, String.class);
        }

        void withRetry(String sql) {
            try {
                jdbc.update(sql);
            } catch (DataAccessException any) {
                jdbc.update(sql);
            }
        }
    }

    @BankTest
    @TestPropertySource(
            properties = {
                "spring.datasource.url=${BANK_URL:jdbc:postgresql://db.invalid/Bank?ApplicationName=till&sslmode=require}",
                "spring.datasource.username=Teller",
                "spring.datasource.hikari.maximum-pool-size=2",
                "spring.sql.init.mode=always",
                "spring.sql.init.schema-locations=classpath:bank/schema.sql"
            })
    abstract static class ByProperties extends WithDatabase {}

    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class Payments extends ByProperties {
        private static int runs;

        @BeforeEach
        void fixture() {
            jdbc.update("INSERT INTO receipts VALUES ('fixture') ON CONFLICT DO NOTHING");
        }

        @Test
        void a_runs_once() {
            withRetry("INSERT INTO receipts VALUES ('once', 'paid') ON CONFLICT DO NOTHING");
            assertThat(++runs).isOne();
        }

        @Test
        void b_retries_safely() {
            withRetry("INSERT INTO receipts VALUES ('r1', 'paid') ON CONFLICT DO NOTHING");
        }

        @Test
        void c_retries_blindly() {
            withRetry("INSERT INTO payments (account, request) VALUES ('ann', 'r1')");
        }

        @Test
        @Transactional
        void d_rolls_back() {
            jdbc.update("DELETE FROM payments");
        }
    }

    static class Afterwards extends ByProperties {
        @Test
        void has_the_rows_that_the_last_class_left() {
            assertThat(
                            value(
                                    "SELECT concat_ws(' ', current_database(), current_user, current_setting('application_name'))"))
                    .isEqualTo("Bank teller till");
            assertThat(value("SELECT count(*) FROM payments")).isEqualTo("1");
            assertThat(value("SELECT count(*) FROM receipts WHERE note = 'paid'"))
                    .isEqualTo("2");
            assertThat(Double.parseDouble(value("SELECT extract(epoch FROM now())"))
                            - System.currentTimeMillis() / 1e3)
                    .isBetween(-5.0, 5.0);
        }
    }

    @BankTest
    @Import(ContainerBean.Containers.class)
    static class ContainerBean extends WithDatabase {
        @TestConfiguration
        static class Containers {
            @Bean
            @ServiceConnection
            PostgreSQLContainer postgres() {
                return new PostgreSQLContainer("postgres:17").withDatabaseName("Bank");
            }
        }

        @Test
        void is_empty() {
            assertThat(value("SELECT current_database() || count(*) FROM [SHOW TABLES]"))
                    .isEqualTo("Bank0");
        }
    }

    @BankTest
    @TestPropertySource(
            properties = {
                "spring.docker.compose.skip.in-tests=false",
                "spring.docker.compose.file=src/test/resources/bank/compose.yaml"
            })
    static class Composed extends WithDatabase {
        @Test
        void starts_only_the_other_service(@Autowired Environment environment) {
            assertThat(value("SELECT current_database() || ' ' || current_user"))
                    .isEqualTo("composed teller");
            assertThat(environment.getProperty("spring.docker.compose.start.arguments"))
                    .isEqualTo("--scale=db=0");
        }
    }

    @BankTest
    @TestPropertySource(
            properties = {
                "spring.datasource.url=jdbc:tc:postgresql:17:///Bank?TC_INITSCRIPT=bank/schema.sql",
                "spring.datasource.driver-class-name=org.testcontainers.jdbc.ContainerDatabaseDriver"
            })
    static class ContainerUrl extends WithDatabase {
        @Test
        void has_only_the_rows_of_its_script() {
            assertThat(value("SELECT (SELECT name FROM accounts) || count(*) FROM payments"))
                    .isEqualTo("ann0");
        }
    }

    static class OwnContainer {
        private static final PostgreSQLContainer POSTGRES = new BiplaneContainer("postgres:17")
                .withUsername("admin")
                .withInitScript("bank/schema.sql");

        @BeforeAll
        static void start() {
            POSTGRES.start();
        }

        @AfterAll
        static void stop() {
            POSTGRES.stop();
        }

        @Test
        void retries_for_ever() throws SQLException {
            try (Connection connection = POSTGRES.createConnection("");
                    Statement statement = connection.createStatement()) {
                statement.execute("TRUNCATE receipts");
                connection.setAutoCommit(false);
                while (!inserts(statement)) {
                    // It forgets the rollback.
                }
                connection.commit();
            }
        }

        private static boolean inserts(Statement statement) throws SQLException {
            try {
                return statement.executeUpdate("INSERT INTO accounts (name) VALUES ('bob')") == 1;
            } catch (SQLException retryable) {
                if (!retryable.getSQLState().matches("40001|25P02")) {
                    throw retryable;
                }
                return false;
            }
        }
    }

    static class OwnUrl {
        @Test
        void reads_the_shared_virtual_cluster() throws SQLException {
            try (Connection connection = DriverManager.getConnection("jdbc:biplane:///Bank")) {
                assertThat(connection
                                .createStatement()
                                .executeQuery("SELECT * FROM payments")
                                .next())
                        .isTrue();
            }
        }
    }

    static class NoDatabase {
        @Test
        void adds() {
            assertThat(1 + 1).isEqualTo(2);
        }
    }
}
