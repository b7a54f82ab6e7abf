package io.biplane.sql.parse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PasswordLiteralsTest {
    private static Secrets.Replaced replace(String sql) {
        return PasswordLiterals.replace(sql, password -> "<" + password + ">");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            create user a password 'x'                  | create user a password '<x>'
            ALTER ROLE a WITH PASSWORD/**/'i''s' LOGIN  | ALTER ROLE a WITH PASSWORD/**/'<i''s>' LOGIN
            ALTER USER a PASSWORD e'\\x41;'             | ALTER USER a PASSWORD '<A;>'
            SELECT '😀'; ALTER USER a PASSWORD '😀'; END | SELECT '😀'; ALTER USER a PASSWORD '<😀>'; END
            CREATE USER password PASSWORD 'x'           | CREATE USER password PASSWORD '<x>'
            CREATE USER a ENCRYPTED PASSWORD 'x'        | CREATE USER a ENCRYPTED PASSWORD '<x>'
            EXPLAIN CREATE USER a PASSWORD 'x'          | EXPLAIN CREATE USER a PASSWORD '<x>'
            """)
    void a_password_is_replaced(String sql, String expected) {
        assertThat(replace(sql).sql()).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALTER USER a PASSWORD NULL",
                "CREATE USER password",
                "CREATE USER IF NOT EXISTS password WITH LOGIN",
                "CREATE USER a; SELECT password 'x'",
                "CREATE TABLE role (password STRING DEFAULT 'x')",
                "SELECT 'CREATE USER a PASSWORD ''x'''"
            })
    void other_text_is_unchanged(String sql) {
        assertThat(replace(sql)).isEqualTo(new Secrets.Replaced(sql, false));
    }

    @ParameterizedTest
    @ValueSource(strings = {"hush", "\"hush\"", "= 'hush'", "'hush", "$$a;hush", "e'hush\\u12'"})
    void a_malformed_password_is_removed_and_remains_an_error(String password) {
        String sql = replace("ALTER USER a PASSWORD " + password).sql();

        assertThat(sql).doesNotContain("hush");
        assertThatThrownBy(() -> SqlParser.parse(sql)).hasMessageContaining("single_quotes");
    }

    /** The gateway blanks the values bound to such a statement, so it must not be able to run. */
    @Test
    void a_placeholder_is_reported_and_does_not_parse() {
        String sql = "ALTER USER a PASSWORD $1";

        assertThat(replace(sql)).isEqualTo(new Secrets.Replaced(sql, true));
        assertThatThrownBy(() -> SqlParser.parse(sql)).hasMessageContaining("syntax error");
    }
}
