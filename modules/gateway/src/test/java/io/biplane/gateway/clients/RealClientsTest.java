package io.biplane.gateway.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

import io.biplane.gateway.clients.Library.Author;
import io.biplane.gateway.clients.Library.Book;
import io.biplane.gateway.clients.Library.Genre;
import io.biplane.gateway.live.Endpoints;
import io.biplane.gateway.live.LiveSession;
import io.biplane.gateway.live.Ports;
import io.biplane.gateway.live.Sessions;

import jakarta.persistence.OptimisticLockException;

import liquibase.Scope;
import liquibase.analytics.configuration.AnalyticsArgs;
import liquibase.command.CommandScope;
import liquibase.logging.core.NoOpLogService;
import liquibase.ui.LoggerUIService;

import org.flywaydb.core.Flyway;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.AvailableSettings;
import org.hibernate.cfg.Configuration;
import org.hibernate.dialect.CockroachDialect;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Flyway, Liquibase and Hibernate with their default settings, each in a database of one demo. */
@Timeout(300)
class RealClientsTest {
    private static LiveSession demo;
    private static Ports ports;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        ports = Ports.free(InetAddress.getLoopbackAddress(), 19_000, 3);
        demo = new LiveSession(
                Sessions.plan(1),
                Endpoints.plain(ports),
                folder.resolve("session"),
                Sessions.SILENT);
    }

    @AfterAll
    static void stop() {
        demo.close();
    }

    @Test
    void flyway_applies_each_migration_once() throws SQLException {
        String url = createDatabase("flyway");
        Flyway flyway = Flyway.configure()
                .dataSource(url, null, null)
                .locations("clients/flyway")
                .load();

        assertThat(flyway.migrate().migrationsExecuted).isEqualTo(2);
        assertThat(flyway.migrate().migrationsExecuted).isZero();
        flyway.validate();

        assertThat(run(url, "SELECT version FROM flyway_schema_history WHERE success ORDER BY 1"))
                .containsExactly("1", "2");
        run(url, "INSERT INTO stock VALUES ('tea', 1)");
        assertThat(run(url, "INSERT INTO orders (sku, status) VALUES ('tea', 'new') RETURNING id"))
                .hasSize(1);
        assertRefused(url, "INSERT INTO payments (order_id) VALUES (2)", "23503");
        assertRefused(url, "UPDATE stock SET qty = -1", "23514");
    }

    @Test
    void pgjdbc_reads_the_metadata() throws SQLException {
        String url = createDatabase("metadata");
        run(url, "CREATE TYPE mood AS ENUM ('calm')");
        run(url, "CREATE TABLE shelf (id INT PRIMARY KEY, mood mood UNIQUE)");
        run(url, "CREATE TABLE book (id INT PRIMARY KEY, shelf INT REFERENCES shelf)");
        try (Connection connection = DriverManager.getConnection(url)) {
            DatabaseMetaData meta = connection.getMetaData();
            assertThat(column(meta.getSchemas(null, "pub%"), "TABLE_SCHEM"))
                    .containsExactly("public");
            assertThat(column(
                            meta.getTables(null, "public", "%", new String[] {"TABLE"}),
                            "TABLE_NAME"))
                    .containsExactly("book", "shelf");
            assertThat(column(meta.getColumns(null, "public", "sh_lf", "m%"), "TYPE_NAME"))
                    .containsExactly("mood");
            assertThat(column(meta.getPrimaryKeys(null, "public", "book"), "COLUMN_NAME"))
                    .containsExactly("id");
            assertThat(column(meta.getImportedKeys(null, "public", "book"), "PKTABLE_NAME"))
                    .containsExactly("shelf");
            assertThat(column(meta.getExportedKeys(null, "public", "shelf"), "FKTABLE_NAME"))
                    .containsExactly("book");
            // As jOOQ's code generator asks: nothing narrows the nine tables of this query.
            assertThat(column(meta.getExportedKeys(null, null, null), "FKTABLE_NAME"))
                    .containsExactly("book");
            assertThat(column(
                            meta.getIndexInfo(null, "public", "shelf", true, false), "COLUMN_NAME"))
                    .containsExactlyInAnyOrder("id", "mood");
            assertThat(column(
                            meta.getBestRowIdentifier(null, "public", "book", 0, false),
                            "COLUMN_NAME"))
                    .containsExactly("id");
            assertThat(column(meta.getTypeInfo(), "TYPE_NAME")).contains("int8", "mood");
            assertThat(column(meta.getFunctions(null, "pg_catalog", "lowe_"), "FUNCTION_NAME"))
                    .contains("lower");
            assertThat(column(meta.getProcedures(null, "public", "%"), "PROCEDURE_NAME"))
                    .isEmpty();
            assertThat(column(meta.getUDTs(null, "public", "%", null), "type_name"))
                    .isEmpty();
        }
    }

    @Test
    void pgjdbc_reads_when_a_row_was_written() throws SQLException {
        String url = createDatabase("mvcc");
        run(url, "CREATE TABLE log (id INT PRIMARY KEY, n INT, INDEX (n))");
        run(url, "INSERT INTO log VALUES (1, 0), (2, 0), (3, 0)");
        String between = run(url, "SELECT cluster_logical_timestamp()").getFirst();
        run(url, "UPDATE log SET n = 1 WHERE id = 2");

        assertThat(run(
                        url,
                        "SELECT id FROM log WHERE n = 1 AND crdb_internal_mvcc_timestamp > "
                                + between))
                .containsExactly("2");
        run(url, "UPDATE log SET n = 5 WHERE crdb_internal_mvcc_timestamp > " + between);
        run(url, "DELETE FROM log WHERE id > 1 AND crdb_internal_mvcc_timestamp < " + between);
        assertThat(
                        run(
                                url,
                                "SELECT id || ':' || n FROM log ORDER BY crdb_internal_mvcc_timestamp DESC"))
                .containsExactly("2:5", "1:0");

        // The transaction's own locks do not block it, and its own write is the newest.
        run(
                url,
                "BEGIN ISOLATION LEVEL READ COMMITTED; SET LOCAL statement_timeout = '10s'; SELECT * FROM log FOR UPDATE;"
                        + " UPDATE log SET n = 7 WHERE id = 1; DELETE FROM log WHERE true ORDER BY crdb_internal_mvcc_timestamp LIMIT 1; COMMIT");
        assertThat(run(url, "SELECT id || ':' || n FROM log")).containsExactly("1:7");
    }

    private static List<String> column(ResultSet rows, String name) throws SQLException {
        List<String> values = new ArrayList<>();
        while (rows.next()) {
            values.add(rows.getString(name));
        }
        return values;
    }

    @Test
    void liquibase_adds_a_column_and_a_foreign_key_and_rolls_them_back() throws Exception {
        String url = createDatabase("liquibase");

        liquibase(url, new CommandScope("update"));
        liquibase(url, new CommandScope("update"));

        assertThat(run(url, "SELECT id FROM databasechangelog ORDER BY orderexecuted"))
                .containsExactly("tables", "status", "foreign-key");
        assertThat(run(url, "SELECT status FROM orders")).containsExactly("new");
        assertRefused(url, "INSERT INTO orders VALUES (2, 99)", "23503");
        run(url, "DELETE FROM customers");
        assertThat(run(url, "SELECT id FROM orders")).isEmpty();

        liquibase(url, new CommandScope("rollbackCount").addArgumentValue("count", 2));

        run(url, "INSERT INTO orders VALUES (2, 99)");
        assertRefused(url, "SELECT status FROM orders", "42703");
    }

    /** Runs the command without console output, and without analytics, which use the Internet. */
    private static void liquibase(String url, CommandScope command) throws Exception {
        Scope.child(
                Map.<String, Object>of(
                        AnalyticsArgs.ENABLED.getKey(),
                        false,
                        Scope.Attr.logService.name(),
                        new NoOpLogService(),
                        Scope.Attr.ui.name(),
                        new LoggerUIService()),
                () -> {
                    assertThat(AnalyticsArgs.ENABLED.getCurrentValue()).isFalse();
                    command.addArgumentValue("url", url)
                            .addArgumentValue("changelogFile", "clients/changelog.yaml")
                            .setOutput(OutputStream.nullOutputStream())
                            .execute();
                });
    }

    @Test
    void hibernate_creates_validates_uses_and_drops_its_schema() throws Exception {
        String url = createDatabase("hibernate");
        try (SessionFactory sessions = new Configuration()
                .addAnnotatedClasses(Author.class, Book.class)
                .setProperty(AvailableSettings.JAKARTA_JDBC_URL, url)
                .setProperty(AvailableSettings.HBM2DDL_AUTO, "create-drop")
                // By default a failed schema statement is only logged.
                .setProperty(AvailableSettings.HBM2DDL_HALT_ON_ERROR, true)
                .buildSessionFactory()) {
            assertThat(sessions.unwrap(SessionFactoryImplementor.class)
                            .getJdbcServices()
                            .getDialect())
                    .isInstanceOf(CockroachDialect.class);
            sessions.getSchemaManager().validate();

            Author written = new Author();
            written.name = "Ada";
            written.write("Notes", Genre.ESSAY);
            written.write("Engines", Genre.NOVEL);
            sessions.inTransaction(session -> session.persist(written));
            Author read = sessions.fromSession(session -> session.createSelectionQuery(
                            "from Author a join fetch a.books", Author.class)
                    .getSingleResult());
            assertThat(read.id).isEqualTo(1);
            assertThat(read.books)
                    .extracting(book -> book.id)
                    .containsExactlyInAnyOrder(written.books.get(0).id, written.books.get(1).id);
            assertThat(read.books)
                    .extracting(book -> tuple(book.title, book.genre, book.published))
                    .containsExactlyInAnyOrder(
                            tuple("Notes", Genre.ESSAY, Book.PUBLISHED),
                            tuple("Engines", Genre.NOVEL, Book.PUBLISHED));
            assertRefused(url, "DELETE FROM author", "23503");

            try (Session slow = sessions.openSession()) {
                Author stale = slow.find(Author.class, read.id);
                sessions.inTransaction(fast -> fast.find(Author.class, read.id).name = "Lovelace");
                slow.beginTransaction();
                stale.name = "Byron";
                assertThatExceptionOfType(OptimisticLockException.class).isThrownBy(slow::flush);
                slow.getTransaction().rollback();
            }
            assertThat(run(url, "SELECT name || version FROM author")).containsExactly("Lovelace1");

            sessions.inTransaction(session -> session.remove(session.find(Author.class, read.id)));
            assertThat(run(url, "SELECT id FROM book")).isEmpty();
        }
        assertRefused(url, "TABLE author", "42P01");
        assertRefused(url, "TABLE author_seq", "42P01");
    }

    /** Returns its URL, through the load balancer. */
    private static String createDatabase(String name) throws SQLException {
        String url = "jdbc:postgresql://127.0.0.1:%d/%s?user=root&options=-ccluster%%3Ddemoapp"
                .formatted(ports.balanced(), name);
        run(url, "CREATE DATABASE " + name);
        return url;
    }

    /** Returns the first column of the result, if there is one. */
    private static List<String> run(String url, String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            if (statement.execute(sql)) {
                ResultSet rows = statement.getResultSet();
                while (rows.next()) {
                    values.add(rows.getString(1));
                }
            }
        }
        return values;
    }

    private static void assertRefused(String url, String sql, String state) {
        assertThatExceptionOfType(SQLException.class)
                .isThrownBy(() -> run(url, sql))
                .extracting(SQLException::getSQLState)
                .isEqualTo(state);
    }
}
