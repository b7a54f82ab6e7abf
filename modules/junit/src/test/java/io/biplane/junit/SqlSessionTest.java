package io.biplane.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.biplane.junit.sim.Chaos;
import io.biplane.junit.sim.Fault;
import io.biplane.junit.sim.SimClock;
import io.biplane.junit.sim.Sql;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/** Bind parameters and open sessions of {@link Sql}. */
class SqlSessionTest {
    @TempDir
    Path folder;

    static class Sessions {
        @BiplaneTest(seeds = 1)
        void work(Sql sql, Chaos chaos, SimClock clock) {
            sql.execute(
                    "CREATE TABLE t (k INT8 PRIMARY KEY, s STRING, d DECIMAL, u UUID, day DATE, at TIMESTAMP, atz TIMESTAMPTZ, b BOOL)");
            Object[] row = {
                1L,
                "it's; --",
                new BigDecimal("9.99"),
                new UUID(1, 2),
                LocalDate.of(2024, 2, 29),
                LocalDateTime.parse("2024-02-29T10:00"),
                OffsetDateTime.parse("2024-02-29T10:00Z"),
                null
            };
            sql.execute("INSERT INTO t VALUES ($1, $2, $3, $4, $5, $6, $7, $8)", row);
            assertThat(sql.query("SELECT * FROM t WHERE k = $1", 1))
                    .containsExactly(Arrays.asList(row));
            assertThat(sql.refusal("INSERT INTO t (k) VALUES ($1)", 1)).isEqualTo("23505");
            assertThat(sql.refusal("INSERT INTO t (k) VALUES ($1)", 2, 3)).isEqualTo("42P02");

            try (Sql.Session one = sql.session();
                    Sql.Session other = sql.session()) {
                one.execute("BEGIN");
                one.query("SELECT s FROM t WHERE k = $1", 1);
                other.execute("UPDATE t SET s = $1", "other");
                assertThat(one.refusal("UPDATE t SET s = $1", "one")).isEqualTo("40001");
                one.execute("ROLLBACK");
                one.execute("BEGIN");
                one.execute("INSERT INTO t (k) VALUES ($1)", 2);
                assertThat(one.execute("COMMIT")).isEqualTo("COMMIT");
                other.execute("BEGIN");
                other.execute("INSERT INTO t (k) VALUES (3)");
            }
            assertThat(sql.query("SELECT k FROM t ORDER BY k"))
                    .containsExactly(List.of(1L), List.of(2L));

            try (Sql.Session session = sql.session()) {
                session.execute("BEGIN");
                session.execute("INSERT INTO t (k) VALUES (4)");
                Fault kill = chaos.kill("n1");
                kill.heal();
                clock.await(kill::isOver).within("30s");
                assertThatThrownBy(() -> session.execute("COMMIT")).hasMessageContaining("08006");
            }
            assertThat(sql.query("SELECT k FROM t WHERE k = $1", 4)).isEmpty();

            try (Sql.Session session = sql.session()) {
                session.execute("SET idle_in_transaction_session_timeout = '100ms'");
                session.execute("BEGIN");
                clock.run("200ms");
                assertThat(session.refusal("SELECT 1")).isEqualTo("25P03");
            }
        }

        @BiplaneTest(seeds = 1)
        void are_misused(Sql sql) {
            sql.session().query("SELECT 1");
            Sql.Session closed = sql.session();
            closed.close();
            closed.query("SELECT 2");
        }
    }

    @Test
    void parameters_are_bound_and_a_transaction_spans_calls() {
        Launched launched = Launched.run(Launched.method(Sessions.class, "work"), folder);
        assertThat(launched.messages()).isEmpty();
        assertThat(launched.lines()).hasSize(1);
    }

    @Test
    void a_session_that_is_closed_or_left_open_fails_the_test() {
        assertThat(Launched.run(
                                Launched.method(Sessions.class, "are_misused"),
                                folder,
                                "biplane.seed",
                                "1")
                        .messages())
                .singleElement()
                .asString()
                .contains(
                        "'SELECT 2' uses a session that is closed",
                        "the test leaves a session open");
    }
}
