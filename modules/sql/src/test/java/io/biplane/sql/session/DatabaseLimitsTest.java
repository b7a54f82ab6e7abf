package io.biplane.sql.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.sql.error.SqlError;
import io.biplane.sql.fixture.MemoryKv;
import io.biplane.sql.fixture.TestServer;

import org.junit.jupiter.api.Test;

import java.util.Optional;

class DatabaseLimitsTest {
    private final TestServer server = TestServer.over(MemoryKv.immediate());
    private final SqlSession session = server.session();

    @Test
    void when_aVirtualClusterHas1000Databases_then_anotherIsRefusedUntilOneIsDropped() {
        for (int count = 3; count < 1_000; count++) {
            assertThat(code("CREATE DATABASE d" + count)).isEmpty();
        }

        assertThat(code("CREATE DATABASE another")).contains("54000");

        assertThat(code("DROP DATABASE postgres")).isEmpty();
        assertThat(code("CREATE DATABASE another")).isEmpty();
    }

    @Test
    void when_aNameIsVeryLongAndNotAscii_then_theDatabaseIsFoundUnderIt() {
        String name = "\u00e4".repeat(40_000);

        assertThat(code("CREATE DATABASE " + name)).isEmpty();
        assertThat(code("USE " + name)).isEmpty();
        assertThat(code("CREATE TABLE t (k INT8)")).isEmpty();
    }

    @Test
    void when_aTextOfATableIsTooLongToStore_then_nothingIsCreated() {
        String text = "x".repeat(70_000);

        assertThat(code("CREATE TABLE " + text + " (k INT8)")).contains("54000");
        assertThat(code("CREATE TABLE t (v STRING DEFAULT '" + text + "')")).contains("54000");

        assertThat(server.run(session, "SHOW TABLES").rows()).isEmpty();
    }

    private Optional<String> code(String sql) {
        return server.run(session, sql).error().map(SqlError::code);
    }
}
