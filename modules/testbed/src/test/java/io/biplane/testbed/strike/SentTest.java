package io.biplane.testbed.strike;

import static org.assertj.core.api.Assertions.assertThat;

import io.biplane.sql.parse.SqlParser;

import org.junit.jupiter.api.Test;

/** Which statements belong to one site. */
class SentTest {
    private static String shape(String sql) {
        return Sent.shapeOf(SqlParser.fingerprint(sql));
    }

    @Test
    void values_comments_and_the_lengths_of_lists_make_no_difference() {
        assertThat(shape("/* trace 7 */ update t SET a = -1, b = true WHERE k IN (1, 'x', $3)"))
                .isEqualTo(shape("UPDATE t SET a = $1, b = NULL WHERE k IN ($2)"));
        assertThat(shape("INSERT INTO t VALUES " + "(1, now(), 'a'::UUID), ".repeat(5_000)
                        + "(2, now(), 'b'::UUID)"))
                .isEqualTo(shape("INSERT INTO t VALUES ($1, now(), $2::UUID)"));
    }

    @Test
    void operators_and_names_do() {
        assertThat(shape("UPDATE t SET a = a - 1"))
                .isNotEqualTo(shape("UPDATE t SET a = a + 1"))
                .isNotEqualTo(shape("UPDATE t SET b = a - 1"));
    }
}
